import { type JobStore, StoreFailedError, StoreFullError } from '@holdfast/contract';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it, vi } from 'vitest';
import { startWorker } from '../start-worker.js';
import { readHistory } from './read-history.js';
import { SeriesRecorder } from './series-recorder.js';
import { HOUR_MS, MINUTE_MS } from './slots.js';
import { localHistoryOf, startHistory } from './start-history.js';

function setUp() {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const startMs = clock.now();
  return {
    clock,
    store,
    recorder: (id: string) => new SeriesRecorder({ store, clock, id, maxAgeMs: 48 * HOUR_MS }),
    read: (query = {}) => readHistory({ store, local: localHistoryOf(store) }, { fromMs: startMs, ...query }, clock),
  };
}

async function runJob(store: JobStore, recorder: SeriesRecorder, { queue = 'mail', name = 'send' } = {}) {
  await store.enqueue([{ queue, name, payload: '{}' }]);
  const leased = await store.claim({ queues: [queue], limit: 1, leaseMs: 1000, worker: 'w' });
  recorder.addAttempt(leased[0], { kind: 'completed' }, 250);
  await store.ack(leased);
}

it('counts everything once, with concurrent recorders, lost responses and a full disk', async () => {
  const { store, clock, recorder, read } = setUp();
  const recorders = ['a', 'b', 'c'].map(recorder);
  const commit = store.commit.bind(store);
  let commits = 0;
  const failing = vi.spyOn(store, 'commit').mockImplementation(async (change) => {
    expect(change.essential).toBeUndefined();
    const number = ++commits;
    if (number % 5 === 0) throw new StoreFullError('/data');
    const result = await commit(change);
    if (number % 3 === 0) throw new StoreFailedError('unknown', 'The response was lost.');
    return result;
  });
  for (let round = 0; round < 50; round++) {
    for (const each of recorders) await runJob(store, each);
    await Promise.allSettled(recorders.map((each) => each.flush(false)));
    await clock.advance(17_000);
  }
  failing.mockRestore();
  await Promise.all(recorders.map((each) => each.flush(true)));
  const totals = { enqueued: 150, completed: 150, run: { count: 150, maxMs: 250 } };
  for (const query of [{}, { queue: 'mail' }, { fromMs: 0 }]) expect((await read(query)).totals).toMatchObject(totals);
  const recent = await read({ fromMs: clock.now() - 10 * MINUTE_MS });
  expect(recent.stepMs).toBe(10_000);
  expect(recent.points.reduce((sum, point) => sum + point.completed, 0)).toBe(recent.totals.completed);
});

it('shows idle minutes as zero and unrecorded ones as no data, and rarely writes while idle', async () => {
  const { store, clock, read } = setUp();
  const commit = vi.spyOn(store, 'commit');
  const history = startHistory({ store, clock });
  await clock.advance(29 * MINUTE_MS);
  await history.close();
  await clock.advance(31 * MINUTE_MS);
  const { points } = await read({ queue: 'mail' });
  expect(points.map((point) => point?.completed ?? '-').join('')).toBe(`${'0'.repeat(30)}${'-'.repeat(30)}0`);
  expect(commit.mock.calls.filter(([{ writes }]) => writes[0].key === 'cursor')).toHaveLength(4);
});

it('keeps hours after the minutes have expired, and nothing after maxAgeMs', async () => {
  const { store, clock, recorder, read } = setUp();
  const own = recorder('a');
  await runJob(store, own);
  for (const [hours, completed, entries] of [
    [0, 1, 2],
    [26, 1, 1],
    [24, 0, 0],
  ]) {
    await clock.advance(hours * HOUR_MS);
    await own.flush(true);
    expect((await read({ queue: 'mail' })).totals.completed).toBe(completed);
    const page = await store.entries({ namespace: 'holdfast.history', prefix: '', limit: 100 });
    expect(page.entries.filter(({ key }) => key.endsWith('/mail'))).toHaveLength(entries);
  }
});

it('bounds the queues and names, but not the totals', async () => {
  const { store, recorder, read } = setUp();
  const own = recorder('a');
  for (let index = 0; index < 30; index++) await runJob(store, own, { name: `name ${index}` });
  for (let index = 0; index < 210; index++) await runJob(store, own, { queue: `tenant ${index}` });
  await own.flush(true);
  await own.flush(true);
  const { totals, queues } = await read();
  expect([totals.completed, totals.run.count, queues.length]).toEqual([240, 240, 200]);
  const { names } = await read({ queue: 'mail' });
  expect([names.length, names[0].name, names[0].completed]).toEqual([21, '', 10]);
});

it('stores every minute of every queue after a long time without writes', async () => {
  const { store, clock, recorder, read } = setUp();
  const own = recorder('a');
  const commit = store.commit.bind(store);
  const failing = vi.spyOn(store, 'commit').mockRejectedValue(new StoreFullError('/data'));
  for (let minute = 0; minute < 25; minute++) {
    for (let index = 0; index < 50; index++) await runJob(store, own, { queue: `tenant ${index}` });
    await expect(own.flush(false)).rejects.toThrow(StoreFullError);
    await clock.advance(MINUTE_MS);
  }
  failing.mockImplementation(commit).mockImplementationOnce(async (change) => {
    await commit(change);
    throw new StoreFailedError('unknown', 'The response was lost.');
  });
  await expect(own.flush(false)).rejects.toThrow('lost');
  await own.flush(false);
  const { points } = await read({ queue: 'tenant 49' });
  expect(points.slice(0, 25)).toMatchObject(Array(25).fill({ completed: 1, run: { count: 1 } }));
});

it('counts more lease expiries than the store lists', async () => {
  const { store, clock, recorder, read } = setUp();
  for (const limit of [700, 3]) {
    await store.enqueue(Array(limit).fill({ queue: 'mail', name: 'send', payload: '', maxAttempts: 1 }));
    await store.claim({ queues: ['mail'], worker: 'killed', limit, leaseMs: 1000 });
    await clock.advance(5000);
    for (const id of ['a', 'b']) await recorder(`${id}${limit}`).flush(true);
  }
  expect((await read({ queue: 'mail' })).totals).toMatchObject({ leaseExpiries: 703, dead: 703 });
});

it('does not count the sleep of a step as a wait for a worker', async () => {
  const { store, clock, read } = setUp();
  const history = startHistory({ store, clock });
  startWorker({
    store,
    clock,
    queue: 'mail',
    handler: (_, { step }) => step.sleep('rest', 2 * MINUTE_MS),
  });
  await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
  await clock.advance(3 * MINUTE_MS);
  await history.close();
  const { totals } = await read();
  expect(totals).toMatchObject({ completed: 1, run: { count: 1 } });
  expect(totals.wait?.maxMs ?? 0).toBe(0);
});
