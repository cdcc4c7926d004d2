import { getEventListeners, setMaxListeners } from 'node:events';
import { StoreClosedError, StoreFailedError } from '@holdfast/contract';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { describe, expect, it, vi } from 'vitest';
import { Queue } from './queue.js';
import { Flows } from './start-flows.js';

function setUp() {
  const retention = { completed: { count: 0 } };
  const store = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(7), retention });
  const queue = new Queue('mail', { store });
  const claim = () => store.claim({ queues: ['mail'], limit: 100, leaseMs: 60_000, worker: 'w' });
  function watch(id: string, options = {}) {
    const updates = queue.watch(id, options)[Symbol.asyncIterator]();
    return async () => (await updates.next()).value;
  }
  return { store, queue, claim, watch };
}

it('continues through a retry and an outage, and reports an end that nobody was reading for', async () => {
  const { store, queue, claim, watch } = setUp();
  const down = new StoreFailedError('rejected', 'Down.');
  const waitForEnd = vi.spyOn(store, 'waitForEnd').mockRejectedValue(down);
  vi.spyOn(store, 'jobStates').mockRejectedValueOnce(down);
  const next = watch((await queue.enqueue('send', null)).id);
  expect(await next()).toEqual({ state: 'ready' });
  const [first] = await claim();
  await store.note([{ ...first, progress: '0.5' }]);
  expect(await next()).toEqual({ state: 'leased', progress: 0.5 });
  waitForEnd.mockRestore();
  // biome-ignore lint/suspicious/noThenProperty: the contract's name for this field
  await store.fail([{ ...first, error: { class: 'Error', message: 'Failed.' }, then: { retryInMs: 0 } }]);
  expect(await next()).toEqual({ state: 'ready', progress: 0.5 });
  const [second] = await claim();
  expect(await next()).toEqual({ state: 'leased' });
  await store.ack([{ ...second, result: '7' }]);
  expect([await next(), await next()]).toEqual([{ state: 'completed', result: 7 }, undefined]);
});

it('yields once for a job that has ended, is unknown or is in another queue', async () => {
  const { store, queue, watch } = setUp();
  const [own, other] = await store.enqueue(['mail', 'print'].map((queue) => ({ queue, name: 'x', payload: '1' })));
  await queue.cancel([own.id]);
  for (const [id, state] of [
    [own.id, 'cancelled'],
    [other.id, 'missing'],
    ['unknown', 'missing'],
  ]) {
    const next = watch(id);
    expect([await next(), await next()]).toEqual([{ state }, undefined]);
  }
});

it('shares its reads between all watchers, and stops with the signal or the store', async () => {
  const { store, queue, claim, watch } = setUp();
  const stop = new AbortController();
  setMaxListeners(100, stop.signal);
  const jobs = await queue.enqueueMany(Array(50).fill({ name: 'send', payload: null }));
  const [last, ...others] = jobs.map(({ id }, index) => watch(id, index > 0 ? { signal: stop.signal } : {}));
  await Promise.all([last, ...others].map((next) => next()));
  await claim();
  const reads = ['jobStates', 'leases', 'job'].map((method) => vi.spyOn(store, method));
  await Promise.all([last, ...others].map((next) => next()));
  expect(reads.map(({ mock }) => mock.calls.length)).toEqual([1, 1, 0]);
  const pending = Promise.allSettled(others.map((next) => next()));
  stop.abort('gone');
  expect(await pending).toEqual(Array(49).fill({ status: 'rejected', reason: 'gone' }));
  await store.close();
  await expect(last()).rejects.toThrow(StoreClosedError);
});

it('ends its wait in the store when the loop is left', async () => {
  const { store, queue } = setUp();
  const waitForEnd = vi.spyOn(store, 'waitForEnd');
  for await (const _update of queue.watch((await queue.enqueue('send', null)).id)) break;
  expect(waitForEnd.mock.calls[0][2].aborted).toBe(true);
});

describe.each(['job', 'flow'])('a watch of a %s that is waiting', (kind) => {
  const DONE = { done: true, value: undefined };

  async function start() {
    const { store, queue } = setUp();
    const flows = new Flows({ store });
    const { id, jobs } = await flows.enqueue({ only: queue.draft('send', null) });
    const { signal } = new AbortController();
    const updates = kind === 'job' ? queue.watch(jobs.only, { signal }) : flows.watch(id, { signal });
    return { store, signal, updates };
  }

  it('for a change ends at return()', async () => {
    const { signal, updates } = await start();
    await updates.next();
    const pending = [updates.next(), updates.next()];
    await settled();
    expect(await Promise.all([...pending, updates.return(), updates.next()])).toEqual(Array(4).fill(DONE));
    expect(getEventListeners(signal, 'abort')).toEqual([]);
  });

  it('for its first read ends at return()', async () => {
    const { store, updates } = await start();
    for (const read of ['job', 'entries']) vi.spyOn(store, read).mockReturnValue(new Promise(() => {}));
    expect(await Promise.all([updates.next(), updates.return()])).toEqual([DONE, DONE]);
  });

  it('ends at throw(), which a destroyed Readable calls', async () => {
    const { updates } = await start();
    await updates.next();
    const pending = updates.next();
    await expect(updates.throw('destroyed')).rejects.toBe('destroyed');
    expect(await pending).toEqual(DONE);
  });
});
