import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { expect, it } from 'vitest';
import { EXIT } from '../src/exit-code.js';
import { holdfast, scratchDirectory } from './harness/cli.js';
import { DATABASES } from './harness/databases.js';
import { jobsOf, makeJobLog } from './harness/job-log.js';

function copyOf(directory: string): string {
  const copy = join(scratchDirectory(), 'copy');
  cpSync(directory, copy, { recursive: true });
  return copy;
}

async function nextLease(directory: string) {
  const store = await openLogStore({ directory });
  try {
    await store.enqueue([{ queue: 'new', name: 'send', payload: '{}' }]);
    return (await store.claim({ queues: ['new'], limit: 1, leaseMs: 60_000, worker: 'worker' }))[0]!;
  } finally {
    await store.close();
  }
}

it.each(['killed', 'closed'] as const)('keeps a plain copy of a %s log from reusing ids and tokens', async (end) => {
  const { directory } = await makeJobLog(end);
  const copy = copyOf(directory);
  expect((await holdfast(['skip-ids', copy])).code).toBe(EXIT.ok);
  expect(await jobsOf(copy)).toEqual(await jobsOf(directory));
  const [lost, next] = [await nextLease(directory), await nextLease(copy)];
  expect(next.id).not.toBe(lost.id);
  expect(next.token > lost.token).toBe(true);
  expect((await holdfast(['verify', copy])).code).toBe(EXIT.ok);
});

it('is not needed for the ids of a snapshot, even if it is restored twice', async () => {
  const { directory } = await makeJobLog('closed');
  const backup = join(scratchDirectory(), 'backup');
  await holdfast(['snapshot', directory, backup]);
  const leases = [await nextLease(directory), await nextLease(copyOf(backup)), await nextLease(copyOf(backup))];
  expect(new Set(leases.map(({ id }) => id)).size).toBe(3);
});

it('keeps tokens increasing when it is run on a snapshot before each further restore', async () => {
  const { directory } = await makeJobLog('closed');
  const backup = join(scratchDirectory(), 'backup');
  await holdfast(['snapshot', directory, backup]);
  const tokens: string[] = [];
  for (let restores = 0; restores < 3; restores++) {
    const copy = copyOf(backup);
    tokens.push((await nextLease(copy)).token, (await nextLease(copy)).token);
    expect((await holdfast(['skip-ids', backup])).code).toBe(EXIT.ok);
  }
  expect(tokens).toEqual([...new Set(tokens)].sort());
});

it('does not claim to have changed nothing if the role could advance only some sequences', async (context) => {
  const { kind, variable, local, query, open, drop, reader } = DATABASES[0]!;
  const url = process.env[variable] ?? local;
  const isReachable = process.env[variable] !== undefined || (await query(url, 'select 1').catch(() => false));
  context.skip(!isReachable, `${kind} is not reachable at ${local}, and ${variable} is not set`);
  const schema = `hf_cli_skip_${process.pid}_${Date.now().toString(36)}`;
  const store = await open(url, schema);
  context.onTestFinished(async () => void (await query(url, `${drop(schema)}; ${reader(schema).remove}`)));
  await query(url, `create role ${schema} login password '${schema}'`);
  await store.enqueue(Array(3).fill({ queue: 'mail', name: 'send', payload: '{}' }));
  await store.ack(await store.claim({ queues: ['mail'], limit: 3, leaseMs: 60_000, worker: 'worker' }));
  await store.close();
  await query(
    url,
    `grant usage on schema ${schema} to ${schema}; grant usage on all sequences in schema ${schema} to ${schema};
    grant select, insert, update, delete on all tables in schema ${schema} to ${schema};
    alter sequence ${schema}.end_number restart`,
  );
  const restricted = Object.assign(new URL(url), { username: schema, password: schema }).href;
  const { code, err } = await holdfast(['skip-ids', restricted, '--schema', schema]);
  expect([code, err]).toEqual([EXIT.unreadable, expect.stringMatching(/behind its rows.*No job was changed/s)]);
});

it('rejects a directory without a log, and an open log', async () => {
  const directory = scratchDirectory();
  expect((await holdfast(['skip-ids', directory])).code).toBe(EXIT.unreadable);
  expect(readdirSync(directory)).toEqual([]);
  const store = await openLogStore({ directory });
  const { code } = await holdfast(['skip-ids', directory]).finally(() => store.close());
  expect(code).toBe(EXIT.rejected);
});
