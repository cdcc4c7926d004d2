import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { scratchDirectory } from '../harness/cli.js';
import { DATABASES, move } from './move-harness.js';

it.for(DATABASES)('moves each kind of dedupe key through $kind', async ({ schemaFor }, context) => {
  const schema = schemaFor(context);
  const [source, directory] = ['source', 'target'].map((name) => join(scratchDirectory(), name));
  const jobs = ['completed', 'waiting'].flatMap((queue) =>
    [{ until: 'deleted' }, { windowMs: 3_600_000 }, { forMs: 3_600_000 }].map((terms, index) => {
      return { queue, name: 'send', payload: '', dedupe: { key: String(index), ...terms } };
    }),
  );
  const before = await openLogStore({ directory: source });
  await before.enqueue(jobs);
  await before.ack(await before.claim({ queues: ['completed'], limit: 3, leaseMs: 60_000, worker: 'one' }));
  await before.close();
  for (const words of [
    [source, schema.url],
    [schema.url, directory],
  ]) {
    expect(await move([...words, '--schema', schema.name])).toMatchObject({ code: 0 });
  }

  const after = await openLogStore({ directory, retention: { completed: { count: 0 } } });
  onTestFinished(() => after.close());
  const outcomes = (await after.enqueue(jobs)).map(({ outcome }) => outcome);
  expect(outcomes).toEqual(['created', ...Array(5).fill('duplicate')]);
});

it.for(DATABASES)('moves the correction of a job that was running through $kind', async ({ schemaFor }, context) => {
  const schema = schemaFor(context);
  const [open, source, directory] = ['open', 'source', 'target'].map((name) => join(scratchDirectory(), name));
  const job = { queue: 'mail', name: 'send', payload: 'wrong', dedupe: { key: 'k', onConflict: 'replace' } } as const;
  const correction = { payload: 'right', priority: 2, group: 'g', cost: 3, headers: { a: 'b' }, timeoutMs: 5000 };
  const before = await openLogStore({ directory: open });
  onTestFinished(() => before.close());
  await before.enqueue([job]);
  await before.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' });
  const [{ id }] = await before.enqueue([{ ...job, ...correction, expiresInMs: 3_600_000 }]);
  // A copy of an open log is what a killed process leaves.
  cpSync(open, source, { recursive: true });
  for (const words of [
    [source, schema.url],
    [schema.url, directory],
  ]) {
    expect(await move([...words, '--schema', schema.name])).toMatchObject({ code: 0 });
  }

  const after = await openLogStore({ directory });
  onTestFinished(() => after.close());
  expect(await after.job(id)).toMatchObject({ ...correction, state: 'ready', attempts: 0 });
});
