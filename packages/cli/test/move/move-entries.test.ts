import type { JobStore } from '@holdfast/contract';
import type { MovedEntry, StoreContents } from '@holdfast/contract/moving';
import { type Job, openLogStore, Queue, type StepContext, type StreamContext, startWorker } from '@holdfast/core';
import { describe, expect, it, vi } from 'vitest';
import { compareStores } from '../../src/move/compare.js';
import { holdfast, scratchDirectory } from '../harness/cli.js';
import { createSampleEntries, entriesOf } from '../harness/sample-entries.js';
import { DATABASES, move } from './move-harness.js';

async function using<Result>(opening: Promise<JobStore>, work: (store: JobStore) => Promise<Result>) {
  const store = await opening;
  return work(store).finally(() => store.close());
}

describe.each(DATABASES)('$kind', (database) => {
  it('takes the entries of a log, and gives them back', async (context) => {
    const schema = database.schemaFor(context);
    const [directory, back] = [scratchDirectory(), scratchDirectory()];
    await using(openLogStore({ directory }), createSampleEntries);
    const expected = await using(openLogStore({ directory }), entriesOf);

    const there = await move([directory, schema.url, '--schema', schema.name]);
    expect(there).toMatchObject({ err: '', out: expect.stringContaining('3 jobs and 8 entries') });
    expect(await using(schema.open(), entriesOf)).toEqual(expected);
    await schema.forgetWorkers();
    const words = [schema.url, back, '--schema', schema.name, '--json'];
    expect(JSON.parse((await move(words)).out)).toMatchObject({ entries: 8, wasThere: false });
    expect(JSON.parse((await move(words)).out)).toMatchObject({ entries: 8, wasThere: true });
    expect(await using(openLogStore({ directory: back }), entriesOf)).toEqual(expected);

    const change = { writes: [{ namespace: 'app', key: 'rewritten', value: 'third' }] };
    await using(openLogStore({ directory: back }), (store) => store.commit(change));
    expect(await move(words)).toMatchObject({ code: 5, err: expect.stringContaining('the entry "rewritten" in app') });
  });

  it('is not an empty target if it has an entry, and sets no feature bit once that is deleted', async (context) => {
    const schema = database.schemaFor(context);
    const [directory, target] = [scratchDirectory(), scratchDirectory()];
    await using(openLogStore({ directory }), createSampleEntries);
    const write = async (value: string | null) => {
      await using(schema.open(), (store) => store.commit({ writes: [{ namespace: 'app', key: 'k', value }] }));
      await schema.forgetWorkers();
    };
    await write('mine');
    expect(await move([directory, schema.url, '--schema', schema.name])).toMatchObject({ code: 5, out: '' });
    expect(await using(schema.open(), entriesOf)).toMatchObject([{ key: 'k', value: 'mine' }]);
    await write(null);
    expect(await move([schema.url, target, '--schema', schema.name])).toMatchObject({ code: 0 });
    expect((await holdfast(['dump', target])).out.match(/"incompatibleFeatures":\d+/g)).toEqual([
      '"incompatibleFeatures":64',
    ]);
  });
});

it.for(DATABASES)('steps, waits and unread messages survive a move to $kind and back', async (database, context) => {
  const schema = database.schemaFor(context);
  const [directory, back] = [scratchDirectory(), scratchDirectory()];
  const charge = vi.fn(() => 'x'.repeat(5000));
  const handler = async (_: Job, { step }: StepContext) => {
    await step.run('charge', charge);
    for (const name of ['there', 'back', 'early']) await step.receive(name, { messages: [name], timeoutMs: 3_600_000 });
  };
  const { id } = await using(openLogStore({ directory }), (store) =>
    new Queue('orders', { store }).enqueue('order', { z: 'é', a: 1 }, { dedupe: { key: 'k' } }),
  );
  const sendAndWork = (message: string, steps: number, state: string) => async (store: JobStore) => {
    const queue = new Queue('orders', { store });
    await queue.send(id, message);
    const worker = startWorker({ store, queue: 'orders', handler });
    const progress = async () => [(await queue.steps(id))?.length, (await queue.job(id))?.state];
    await vi
      .waitFor(async () => expect(await progress()).toEqual([steps, state]), 20_000)
      .finally(() => worker.close());
  };

  await using(openLogStore({ directory }), sendAndWork('early', 2, 'scheduled'));
  expect(await move([directory, schema.url, '--schema', schema.name])).toMatchObject({ code: 0 });
  await using(schema.open(), sendAndWork('there', 3, 'scheduled'));
  await schema.forgetWorkers();
  expect(await move([schema.url, back, '--schema', schema.name])).toMatchObject({ code: 0 });
  await using(openLogStore({ directory: back }), sendAndWork('back', 4, 'completed'));
  expect(charge).toHaveBeenCalledOnce();
});

it.for(DATABASES)('a half-done stream and its cursor survive a move to $kind and back', async (database, context) => {
  const schema = database.schemaFor(context);
  const [directory, back] = [scratchDirectory(), scratchDirectory()];
  const valuesOf = (part: string) => Array.from({ length: 200 }, (_, index) => `${part} é ${index}`.padEnd(100));
  const handler = async (_: Job, { step, stream }: StreamContext) => {
    for (const part of ['first', 'there', 'back']) {
      await step.receive(`before ${part}`, { messages: [part], timeoutMs: 3_600_000 });
      await step.run(part, () => valuesOf(part).map((value) => stream(value)).length);
    }
  };
  const { id } = await using(openLogStore({ directory }), (store) => new Queue('answers', { store }).enqueue('x', 1));
  let after: string | undefined;
  const sendAndRead = (part: string, state: string) => async (store: JobStore) => {
    const queue = new Queue('answers', { store });
    await queue.send(id, part);
    const worker = startWorker({ store, queue: queue.name, handler });
    const read: unknown[] = [];
    for await (const { values, reset, cursor, incomplete } of queue.stream(id, { after })) {
      expect([reset, incomplete]).toEqual([false, undefined]);
      after = cursor;
      if (read.push(...values) >= 200) break;
    }
    await vi.waitFor(async () => expect(await queue.job(id)).toMatchObject({ state })).finally(() => worker.close());
    expect(read).toEqual(valuesOf(part));
  };

  await using(openLogStore({ directory }), sendAndRead('first', 'scheduled'));
  expect(await move([directory, schema.url, '--schema', schema.name])).toMatchObject({ code: 0 });
  await using(schema.open(), sendAndRead('there', 'scheduled'));
  await schema.forgetWorkers();
  expect(await move([schema.url, back, '--schema', schema.name])).toMatchObject({ code: 0 });
  await using(openLogStore({ directory: back }), async (store) => {
    await sendAndRead('back', 'completed')(store);
    const all: unknown[] = [];
    for await (const { values } of new Queue('answers', { store }).stream(id)) all.push(...values);
    expect(all).toEqual(['first', 'there', 'back'].flatMap(valuesOf));
  });
});

describe('comparing a copy', () => {
  const entry: MovedEntry = { namespace: 'app', key: 'k', value: 'v', dueAtMs: 1, jobIds: ['abcde-1'] };
  const holding = (entries: readonly MovedEntry[]): StoreContents => ({
    identity: { storeId: '0'.repeat(32), nextNumber: 2, nextToken: 1, nextEnd: 1, rankFloorMs: 0 },
    counts: async () => new Map(),
    queues: async () => [],
    async *jobs() {},
    async *keys() {},
    async *requests() {},
    async *entries() {
      yield entries;
    },
    async *limitUsage() {},
    requireUnchanged: async () => {},
  });

  it.each([
    ['a missing entry', []],
    ['an extra entry', [entry, { ...entry, key: 'l' }]],
    ['another namespace', [{ ...entry, namespace: 'App' }]],
    ['another value', [{ ...entry, value: '' }]],
    ['another due time', [{ ...entry, dueAtMs: 2 }]],
    ['other jobs', [{ ...entry, jobIds: [] }]],
  ])('detects %s', async (_, copied) => {
    await expect(compareStores(holding([entry]), holding(copied), 0, () => {})).rejects.toThrow(
      /entry,? "[kl]" in app/,
    );
  });
});
