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
