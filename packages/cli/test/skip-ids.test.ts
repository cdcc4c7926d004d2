import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { expect, it } from 'vitest';
import { EXIT } from '../src/exit-code.js';
import { holdfast, scratchDirectory } from './harness/cli.js';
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

it('rejects a directory without a log, and an open log', async () => {
  const directory = scratchDirectory();
  expect((await holdfast(['skip-ids', directory])).code).toBe(EXIT.unreadable);
  expect(readdirSync(directory)).toEqual([]);
  const store = await openLogStore({ directory });
  const { code } = await holdfast(['skip-ids', directory]).finally(() => store.close());
  expect(code).toBe(EXIT.rejected);
});
