import { AsyncLocalStorage } from 'node:async_hooks';
import {
  type JobStore,
  LogCorruptError,
  type NewJob,
  type RetentionOptions,
  StoreFailedError,
} from '@holdfast/contract';
import {
  AFTER_DEATH_COPIES,
  backgroundTasksOf,
  DEATH_NOTICE_KEPT_MS,
  DEATHS_NAMESPACE,
} from '@holdfast/contract/internal';
import { FaultInjector, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { expect, it, onTestFinished, vi } from 'vitest';
import { CLAIM_MS } from '../../deaths/death-table.js';
import { startWorker } from '../../start-worker.js';
import type { WorkerEvents } from '../worker-events.js';

const BY = { actor: 'olga' };
const hang = () => new Promise(() => {});

function setUp(retention: RetentionOptions = {}) {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, retention, random: new SeededRandom(1) });
  const logged: string[] = [];

  async function expireLeases() {
    await store.claim({ queues: ['mail', 'other'], limit: 1000, leaseMs: 100, worker: 'lost' });
    await clock.advance(200);
  }

  async function die(count = 1, fields: Partial<NewJob> = {}) {
    const job = { queue: 'mail', name: 'send', payload: '{}', maxAttempts: 1, ...fields };
    const enqueued = await store.enqueue(Array(count).fill(job));
    await expireLeases();
    return enqueued.map(({ id }) => id);
  }

  /** A worker with its own view of the store, like one in another process. Its handler fails. */
  function start(listener: () => unknown = () => {}, name = 'send') {
    const view = new FaultInjector<JobStore>(store);
    backgroundTasksOf(view.store).logger = { log() {}, error: (line) => logged.push(line) };
    const handlers = { [name]: () => Promise.reject(new Error('Broken')) };
    const worker = startWorker({
      store: view.store,
      clock,
      queue: 'mail',
      handlers,
      scheduler: false,
      coordinator: false,
    });
    const events: WorkerEvents['dead'][] = [];
    worker.on('dead', (event) => events.push(event));
    worker.on('dead', listener);
    const close = () => Promise.all([worker.close({ graceMs: 0 }), clock.advance(3000)]);
    return { view, worker, events, close, ids: () => events.map(({ job }) => job.id) };
  }

  const keys = async () =>
    (await store.entries({ namespace: DEATHS_NAMESPACE, prefix: '', limit: 1000 })).entries.map(({ key }) => key);
  const notices = async () => (await keys()).filter((key) => key > AFTER_DEATH_COPIES).length;
  const copies = async () => (await keys()).filter((key) => key < AFTER_DEATH_COPIES).length;
  return { clock, store, logged, expireLeases, die, start, keys, notices, copies };
}

it('reports a death to a worker that starts later, in a fresh async context', async () => {
  const { die, start, notices } = setUp();
  const fields = { headers: { tenant: 'a' }, group: 'g', timeoutMs: 5000 };
  const [id] = await die(1, fields);
  const storage = new AsyncLocalStorage();
  const listener = vi.fn(() => storage.getStore());
  const { events } = storage.run('request', () => start(listener));
  await settled();
  const job = { id, queue: 'mail', name: 'send', attempt: 1, ...fields };
  expect(events).toMatchObject([{ job, error: { name: 'LeaseExpired' }, outsideHandler: true }]);
  expect(listener).toHaveReturnedWith(undefined);
  expect(await notices()).toBe(0);
});

it.each([{ count: 0 }, { ageMs: 1 }, { bytes: 1 }])(
  'reports the payload after a crash with retention %o',
  async (dead) => {
    const { clock, store, start, keys } = setUp({ dead });
    const fields = { queue: 'mail', name: 'send', maxAttempts: 1, headers: { tenant: 'a' }, timeoutMs: 5000 };
    await store.enqueue([{ ...fields, payload: '{"order":7}' }]);
    const [job] = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'lost' });
    store.restart('killed');
    await clock.advance(1000);
    expect(await store.job(job!.id)).toBeUndefined();
    const { events } = start();
    await settled();
    expect(events).toMatchObject([{ job: { ...fields, payload: { order: 7 } }, failure: { name: 'ProcessEnded' } }]);
    expect(await keys()).toEqual([]);
  },
);

it('needs no copy under the default retention', async () => {
  const { die, copies } = setUp();
  await die();
  expect(await copies()).toBe(0);
});

it.each([true, false])(
  'expires a copy that nobody reads (an earlier release deleted its notice: %s)',
  async (isAlone) => {
    const { clock, store, die, start, keys } = setUp({ dead: { count: 0 } });
    await die(1, { queue: 'other' });
    const [, key] = await keys();
    if (isAlone) await store.commit({ writes: [{ namespace: DEATHS_NAMESPACE, key: key!, value: null }] });
    await clock.advance(15 * DEATH_NOTICE_KEPT_MS);
    start();
    await settled();
    expect(await keys()).toEqual([]);
  },
);

it('reports each job of a flood once, to a worker for its name, although none is retained', async () => {
  const { die, start, notices } = setUp({ dead: { count: 0 } });
  await die(250, { name: 'a' });
  await die(1, { queue: 'other' });
  const [sent, printed] = [await die(250), await die(3, { name: 'print' })];
  const [one, other, printer] = [start(), start(), start(undefined, 'print')];
  await settled();
  expect([...one.ids(), ...other.ids()].sort()).toEqual(sent.sort());
  expect([printer.ids().sort(), await notices()]).toEqual([printed.sort(), 251]);
});

it('reports each death of a job that is retried, and one in a handler only once', async () => {
  const { clock, store, die, expireLeases, start } = setUp();
  const ids = await die();
  await store.redrive({ ids }, BY);
  await expireLeases();
  const { events } = start();
  await settled();
  await store.redrive({ ids }, BY);
  await clock.advance(2 * CLAIM_MS);
  expect(events.map(({ error }) => (error as Error).name)).toEqual(['LeaseExpired', 'LeaseExpired', 'Error']);
});

it('repeats an interrupted report in another worker when its claim has lapsed', async () => {
  const { clock, die, start, notices } = setUp();
  const ids = await die(2);
  const first = start(hang);
  await settled();
  const second = start();
  await first.close();
  expect([first.ids(), second.ids()]).toEqual([ids, []]);
  await clock.advance(CLAIM_MS);
  expect([second.ids(), await notices()]).toEqual([ids, 0]);
});

it('gives up on a report that is always interrupted, but not on the others of its batch', async () => {
  const { clock, logged, die, start, notices } = setUp();
  const [poison, innocent] = await die(2);
  for (let restart = 0; restart < 10; restart++) {
    const { close } = start(hang);
    await settled();
    await close();
    await clock.advance(CLAIM_MS);
  }
  const { ids } = start();
  await settled();
  expect([ids(), logged, await notices()]).toEqual([[innocent], [expect.stringContaining(poison!)], 0]);
});

it.each([
  ['hangs', hang],
  ['throws', () => Promise.reject(new Error('Broken listener'))],
])('calls a listener that %s once for each job', async (_, listener) => {
  const warnings = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warnings.mockRestore());
  const { clock, die, start, notices } = setUp();
  await die(25);
  const workers = [start(listener), start(listener)];
  await clock.advance(3 * CLAIM_MS);
  expect([workers.flatMap(({ events }) => events).length, await notices()]).toEqual([25, 0]);
});

it('lets running listeners finish when it closes, and leaves the other deaths unclaimed', async () => {
  const { clock, die, start } = setUp();
  await die(15);
  const first = start(() => new Promise<void>((resolve) => clock.setTimer(1000, resolve)));
  await settled();
  const closed = first.worker.close();
  const second = start();
  await settled();
  expect(second.events).toHaveLength(5);
  await Promise.all([closed, clock.advance(2 * CLAIM_MS)]);
  expect([first.events.length, second.events.length]).toEqual([10, 5]);
});

it('does not wait for a listener that closes the worker, but for the others', async () => {
  const { clock, die, start, notices } = setUp();
  await die(2);
  const closed = vi.fn();
  const sleep = (ms: number) => new Promise<void>((resolve) => clock.setTimer(ms, resolve));
  const { worker } = start(() => sleep(1000));
  worker.on('dead', async () => {
    await sleep(100);
    await worker.close();
    closed();
  });
  await clock.advance(999);
  expect([closed.mock.calls.length, await notices()]).toEqual([0, 2]);
  await clock.advance(1);
  expect([closed.mock.calls.length, await notices()]).toEqual([2, 0]);
});

it.each([
  ['entries', new StoreFailedError('rejected', 'Down.')],
  ['commit', new StoreFailedError('rejected', 'Down.')],
  ['job', new StoreFailedError('rejected', 'Down.')],
  ['job', Object.create(LogCorruptError.prototype)],
] as const)('reports a death although a call of %s fails', async (method, error) => {
  const { clock, store, die, start } = setUp();
  const ids = await die();
  const call = vi.spyOn(store, method).mockRejectedValueOnce(error);
  const worker = start();
  await clock.advance(2 * CLAIM_MS);
  expect(call).toHaveBeenCalled();
  expect(worker.ids()).toEqual(ids);
});

it('reports a job that can never be read', async () => {
  const { clock, store, die, start } = setUp();
  const ids = await die();
  vi.spyOn(store, 'job').mockRejectedValue(new StoreFailedError('rejected', 'EIO'));
  const worker = start();
  await clock.advance(2 * CLAIM_MS);
  expect(worker.ids()).toEqual(ids);
});

it('reports a death in a handler although the response of the store is lost', async () => {
  const { clock, store, start } = setUp();
  vi.spyOn(store, 'fail').mockImplementationOnce(async (items) => {
    await store.fail(items);
    throw new StoreFailedError('unknown', 'The connection was lost.');
  });
  const { worker, events } = start();
  worker.on('error', () => {});
  await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}', maxAttempts: 1 }]);
  await clock.advance(1000);
  expect(events).toMatchObject([{ error: { message: 'Broken' } }]);
});

it('keeps the notices that nobody handles for as long as their jobs, and at least a day', async () => {
  const { clock, logged, die, start, notices, copies } = setUp({ dead: { count: 2 } });
  await die(5, { queue: 'other' });
  for (const left of [5, 2]) {
    await clock.advance(0.75 * DEATH_NOTICE_KEPT_MS);
    const { close } = start();
    await settled();
    await close();
    expect([await notices(), await copies()]).toEqual([left, left]);
  }
  expect(logged).toEqual([expect.stringContaining('The same applies to 2 more.')]);
});

it('does not expire the overdue notices that a worker is about to report', async () => {
  const { clock, logged, die, start } = setUp({ dead: { count: 0 } });
  await die(25);
  await clock.advance(2 * DEATH_NOTICE_KEPT_MS);
  const { events } = start(hang);
  await clock.advance(2 * CLAIM_MS);
  expect([events.length, logged]).toEqual([25, []]);
});

it('does not poll while it is idle', async () => {
  const { clock, start } = setUp();
  const { view } = start();
  await clock.advance(600_000);
  // One read is for the queue's published codec.
  expect(view.callsTo('entries')).toHaveLength(2);
});

it('leaves deaths to other workers with reportDeaths: false', async () => {
  const { clock, store, die, notices } = setUp();
  await die();
  const worker = startWorker({ store, clock, queue: 'mail', handler() {}, reportDeaths: false });
  await settled();
  await worker.close();
  expect(await notices()).toBe(1);
});
