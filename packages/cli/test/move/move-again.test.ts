import { join } from 'node:path';
import type { JobStore } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { describe, expect, it } from 'vitest';
import { holdfast, scratchDirectory } from '../harness/cli.js';
import { DATABASES, move, unseal } from './move-harness.js';

const HOUR_MS = 3_600_000;

async function logAfter(sample: (store: JobStore) => Promise<unknown>): Promise<string> {
  const directory = join(scratchDirectory(), 'log');
  const store = await openLogStore({ directory });
  await sample(store);
  await store.close();
  return directory;
}

const claim = (store: JobStore) => store.claim({ queues: ['q'], limit: 1, leaseMs: 60_000, worker: 'w' });

describe.each(DATABASES)('repeating a move from a log to $kind', ({ schemaFor }) => {
  it('reports an empty log as already moved', async (context) => {
    const schema = schemaFor(context);
    const words = [await logAfter(async () => {}), schema.url, '--schema', schema.name];
    expect(await move(words)).toMatchObject({ code: 0 });
    expect(await move(words)).toMatchObject({ code: 0, out: expect.stringContaining('already') });
  });

  it('reports the log as already moved after a dedupe window has expired', async (context) => {
    const schema = schemaFor(context);
    const directory = await logAfter(async (store) => {
      await store.enqueue([{ queue: 'q', name: 'n', payload: '', dedupe: { key: 'k', forMs: 60_000 } }]);
      await store.ack(await claim(store));
    });
    const words = [directory, schema.url, '--schema', schema.name, '--keep', '0'];
    expect(await move(words)).toMatchObject({ code: 0 });
    const later = await holdfast(['move', ...words], { now: () => Date.now() + 3 * HOUR_MS });
    expect(later).toMatchObject({ code: 0, err: '' });
  });

  it('is rejected if the source has assigned more ids, even though their jobs are gone', async (context) => {
    const schema = schemaFor(context);
    const comeAndGo = async (store: JobStore) => {
      const [job] = await store.enqueue([{ queue: 'q', name: 'n', payload: '' }]);
      await store.remove({ ids: [job!.id] }, { actor: 'a' });
    };
    const directory = await logAfter(comeAndGo);
    const words = [directory, schema.url, '--schema', schema.name];
    expect(await move(words)).toMatchObject({ code: 0 });
    await unseal(directory);
    const store = await openLogStore({ directory });
    await comeAndGo(store);
    await store.close();
    expect(await move(words)).toMatchObject({ code: 5, err: expect.stringContaining('would assign again') });
  });

  it('does not suggest dropping the schema when a concurrent move finished first', async (context) => {
    const schema = schemaFor(context);
    const directory = await logAfter((store) => store.enqueue([{ queue: 'q', name: 'n', payload: '' }]));
    const words = [directory, schema.url, '--schema', schema.name];
    const both = await Promise.all([move(words), move(words)]);
    expect(both.map(({ code }) => code)).toContain(0);
    for (const { err } of both) expect(err).not.toContain('drop');
  });

  it("warns when it truncates a job's history", async (context) => {
    const schema = schemaFor(context);
    const directory = await logAfter(async (store) => {
      await store.enqueue([{ queue: 'q', name: 'n', payload: '' }]);
      for (let attempt = 0; attempt < 60; attempt++) await store.release(await claim(store));
    });
    const { out } = await move([directory, schema.url, '--schema', schema.name]);
    expect(out).toContain('The oldest attempts of 1 job were omitted');
  });
});
