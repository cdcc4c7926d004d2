import { InvalidArgumentError, StoreFailedError, UnrecoverableError } from '@holdfast/contract';
import { identityOf } from '@holdfast/contract/internal';
import { FaultInjector } from '@holdfast/testing';
import { describe, expect, it, vi } from 'vitest';
import { fail } from '../../../test/steps/step-fixture.js';
import { follow, nextBatch, RETRIES, streamFixture, words } from '../../../test/streams/stream-fixture.js';
import { eraseDeletedData } from '../../producer/erase-deleted-data.js';
import { Queue } from '../../producer/queue.js';
import { readLatestValues } from '../storage/read-stream.js';
import { deleteStreamsOfMissingJobs } from '../storage/stream-cleanup.js';
import { STREAMS_NAMESPACE, streamKeys } from '../storage/stream-records.js';

describe('a stream ends', () => {
  it('with the state of its job', async () => {
    const f = streamFixture(({ stream }, _, { payload }) => {
      stream('line');
      if (payload === 'dies') throw new UnrecoverableError('The build failed.');
      return f.slowly(60_000)();
    });
    expect(await f.finish(await f.start({}, 'dies'))).toMatchObject({ values: ['line'], end: 'dead' });
    const id = await f.start();
    const live = f.follow(id);
    await live.has(1);
    await f.queue.cancel([id]);
    expect(await live.ended).toMatchObject({ values: ['line'], end: 'cancelled' });
  });

  it('as missing if its job is removed, unknown or in another queue', async () => {
    const f = streamFixture(({ stream }) => stream('secret'));
    const [done, waiting] = [await f.start(), await f.start({ delayMs: 60_000 })];
    const live = f.follow(waiting);
    await nextBatch();
    await f.queue.remove([waiting]);
    const other = new Queue('other', { store: f.store });
    for (const { ended } of [live, f.follow('unknown'), follow(other, done)])
      expect(await ended).toMatchObject({ values: [], end: 'missing' });
  });

  it('as incomplete if a page is lost', async () => {
    const f = streamFixture(({ stream }) => words('word', 5000).forEach(stream));
    const id = await f.start();
    const key = (await f.streamKeys()).at(-1)!;
    await f.store.commit({ writes: [{ namespace: STREAMS_NAMESPACE, key, value: null }] });
    expect(await f.finish(id)).toMatchObject({ end: 'completed', incomplete: true });
  });
});

it('resets for a cursor that it does not know, and rejects one that is not a string', async () => {
  const f = streamFixture(({ stream }) => stream('value'));
  const id = await f.start();
  const { cursor } = await f.finish(id);
  for (const after of ['1', 'nonsense', `${cursor}0`, cursor.replace('.1.', '.2.'), 'x'.repeat(5000)])
    expect(await f.follow(id, after).ended).toMatchObject({ values: ['value'], resets: 1 });
  await expect(f.follow(id, ['a'] as never).ended).rejects.toThrow(InvalidArgumentError);
});

it('waits through an outage, and makes no call after its reader has left', async () => {
  const f = streamFixture(({ stream }) => Promise.all([stream('value'), f.slowly(60_000)()]));
  const id = await f.start();
  const faults = new FaultInjector(f.store);
  faults.fail(['entries', 'job'], new StoreFailedError('rejected', 'Connection refused.'), { times: 2 });
  for await (const { values } of new Queue('work', { store: faults.store }).stream(id)) if (values.length > 0) break;
  const reads = vi.spyOn(f.store, 'entries');
  await new Promise((resolve) => setTimeout(resolve, 300));
  expect(reads.mock.calls.filter(([query]) => 'keys' in query && query.namespace === STREAMS_NAMESPACE)).toEqual([]);
});

describe('a job that replaces another', () => {
  it.each(['streams', 'completes', 'dies'])('and %s shows none of its values', async (ending) => {
    const f = streamFixture(async ({ step, stream }, run) => {
      if (run === 1) await Promise.all([words('old', 3000).forEach(stream), step.sleep('approval', 60_000)]);
      if (ending === 'streams') stream('new');
      if (ending === 'dies') fail();
    });
    const dedupe = { key: 'draft', onConflict: 'debounce' } as const;
    const id = await f.start({ dedupe, delayMs: 1 });
    await f.advance(1);
    const live = f.follow(id);
    await live.has(3000);
    expect(await f.start({ dedupe, delayMs: 1 }, 'new text')).toBe(id);
    const values = ending === 'streams' ? ['new'] : [];
    expect((await f.finish(id)).values).toEqual(values);
    expect(await live.ended).toMatchObject({ values, resets: 1 });
    await eraseDeletedData(f.store);
    expect(await f.streamKeys()).toEqual(ending === 'streams' ? [streamKeys.head(id)] : []);
  });
});

it('is deleted after its job, and not before', async () => {
  const f = streamFixture(({ stream }) => words('word', 3000).forEach(stream));
  const [kept, removed] = [await f.start(), await f.start()];
  await f.queue.remove([removed]);
  await f.advance(60_000);
  await f.advance(60_000);
  const identity = identityOf((await f.store.job(kept))!);
  expect((await f.streamKeys()).filter((key) => !key.includes(identity))).toEqual([streamKeys.head(kept)]);
  expect((await f.streamKeys()).filter((key) => key.includes(removed))).toEqual([]);
  expect((await f.finish(kept)).values).toEqual(words('word', 3000));
});

it('is deleted without a read of its own if it has no pages', async () => {
  const f = streamFixture(({ stream }, _, job) => words('word', job.payload).forEach(stream));
  const lengths = Array.from({ length: 100 }, (_, index) => ([20, 50, 51].includes(index) ? 3000 : 1));
  const jobs = await f.queue.enqueueMany(lengths.map((payload) => ({ name: 'main', payload })));
  for (const { id } of jobs) await f.finish(id);
  await f.queue.remove(jobs.toSpliced(50, 1).map(({ id }) => id));
  const reads = vi.spyOn(f.store, 'entries');
  await deleteStreamsOfMissingJobs(f.store);
  expect(reads.mock.calls.length).toBeLessThan(10);
  expect((await f.streamKeys()).filter((key) => !key.includes(jobs[50].id))).toEqual([]);
  expect((await f.finish(jobs[50].id)).values).toEqual(words('word', 3000));
});

it('gives operators its newest values, without those that the last run has left behind', async () => {
  const f = streamFixture(({ stream }, run) => run === 1 && [words('word', 5000).forEach(stream), fail()]);
  const id = await f.start(RETRIES);
  const latest = async (bytesMax: number) => readLatestValues(f.store, (await f.store.job(id))!, bytesMax);
  const values = words('word', 5000).map((word) => JSON.stringify(word));
  expect(await latest(36_000)).toEqual({ count: 5000, values: values.slice(-3000), incomplete: false });
  expect(await latest(0)).toEqual({ count: 5000, values: [], incomplete: false });
  await f.finish(id);
  expect(await latest(36_000)).toEqual({ count: 0, values: [], incomplete: false });
});
