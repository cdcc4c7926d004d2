import type { JobStore, RetentionOptions } from '@holdfast/contract';
import { AFTER_DEATH_COPIES, cancellationOf, DEATHS_NAMESPACE } from '@holdfast/contract/internal';
import { FaultInjector, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it, vi } from 'vitest';
import { Flows, Queue, type StartWorkerOptions, startWorker } from '../../index.js';

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const hang = () => new Promise(() => {});

function setUp(retention: RetentionOptions = {}) {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, retention, random: new SeededRandom(1) });
  const events: object[] = [];

  /** A worker with its own view of the store, like one in another process. */
  function start(options: Partial<StartWorkerOptions> = {}, listens = true) {
    const view = new FaultInjector<JobStore>(store).store;
    const worker = startWorker({ store: view, clock, queue: 'mail', handler: hang, ...options });
    for (const event of listens ? (['cancelled', 'expired', 'dead'] as const) : []) {
      worker.on(event, ({ job, ...rest }) => events.push({ event, name: job.name, payload: job.payload, ...rest }));
    }
    return worker;
  }

  const keys = async () =>
    (await store.entries({ namespace: DEATHS_NAMESPACE, prefix: '', limit: 1000 })).entries.map(({ key }) => key);
  const queue = new Queue('mail', { store });
  const cancelOne = async () => queue.cancel([(await queue.enqueue('send', null, { delayMs: DAY_MS })).id]);
  return { clock, store, events, start, keys, queue, cancelOne };
}

it('emits one event, in one worker, for a job that is cancelled or expires while it waits', async () => {
  const { clock, events, start, queue } = setUp();
  const options = { handler: () => Promise.reject(new Error('Down')) };
  for (const listens of [false, true, true]) start(options, listens);
  const { id } = await queue.enqueue('export', 1, { backoff: { kind: 'fixed', baseMs: DAY_MS } });
  await clock.advance(MINUTE_MS);
  await queue.cancel([id], { actor: 'olga', reason: 'Sent twice' });
  await queue.pause();
  await queue.enqueue('code', 2, { expiresInMs: MINUTE_MS });
  await clock.advance(10 * MINUTE_MS);
  const why = { by: 'operator', actor: 'olga', reason: 'Sent twice' };
  expect(events).toEqual([
    { event: 'cancelled', name: 'export', payload: 1, ...why, outsideHandler: true },
    { event: 'expired', name: 'code', payload: 2, outsideHandler: true },
  ]);
});

it('emits one event for a job that is cancelled while it runs', async () => {
  const { clock, events, start, queue } = setUp();
  start();
  const { id } = await queue.enqueue('export', 1);
  await clock.advance(1);
  await queue.cancel([id]);
  await clock.advance(10 * MINUTE_MS);
  expect(events).toEqual([{ event: 'cancelled', name: 'export', payload: 1, by: 'operator', actor: 'application' }]);
});

it('emits the event of a running job although the store does not say who cancelled it', async () => {
  const { clock, store, events, start, queue } = setUp();
  start();
  const { id } = await queue.enqueue('export', 1);
  await clock.advance(1);
  vi.spyOn(store, 'job').mockImplementation(hang);
  await store.cancel({ ids: [id] }, { actor: 'olga' });
  await clock.advance(1000);
  expect(events).toEqual([{ event: 'cancelled', name: 'export', payload: 1, by: 'operator' }]);
});

it('reports what happened in a week without workers, although retention has deleted the jobs', async () => {
  const { clock, events, start, keys, queue } = setUp({ cancelled: { count: 0 } });
  await start().close();
  await clock.advance(6 * DAY_MS);
  await queue.cancel([(await queue.enqueue('export', 1)).id]);
  await queue.enqueue('code', 2, { expiresInMs: MINUTE_MS });
  await clock.advance(DAY_MS);
  start();
  await clock.advance(1);
  expect(events).toMatchObject([
    { event: 'cancelled', payload: 1 },
    { event: 'expired', payload: 2 },
  ]);
  expect(await keys()).toEqual(['!cancelled/4:mail/', '!expired/4:mail/']);
});

it('says whether a dependency, a parent or a schedule cancelled a job', async () => {
  const { clock, store, events, start, queue } = setUp();
  const later = { delayMs: DAY_MS };
  const parent = (_job, { step }) => step.spawn('children', [queue.draft('child', null, later)]);
  start({ handlers: { parent } });
  const flow = await new Flows({ store }).enqueue({
    first: queue.draft('first', null, later),
    second: queue.draft('second', null, { after: ['first'] }),
  });
  const { id } = await queue.enqueue('parent', null);
  await clock.advance(1000);
  await queue.cancel([id, flow.jobs.first]);
  await queue.schedule('tick', { name: 'tick', everyMs: MINUTE_MS, overlap: 'cancel' });
  await clock.advance(2.5 * MINUTE_MS);
  expect(Object.fromEntries(events.map(({ name, by, outsideHandler }) => [name, [by, outsideHandler]]))).toEqual({
    first: ['operator', true],
    second: ['dependency', true],
    parent: ['operator', true],
    child: ['parent', true],
    tick: ['schedule', undefined],
  });
});

it('stores nothing for a cancellation that has no listener', async () => {
  const { start, keys, cancelOne } = setUp();
  start({}, false);
  start({ handler: undefined, handlers: { other: hang } });
  await cancelOne();
  expect((await keys()).filter((key) => !key.startsWith('!'))).toEqual([]);
});

it('records a listener for as long as it exists, and leaves nothing once it has lapsed', async () => {
  const { clock, start, keys, cancelOne } = setUp();
  const worker = start({ scheduler: false, coordinator: false, concurrency: 1, leaseMs: DAY_MS }, false);
  const listener = vi.fn();
  const unsubscribe = worker.on('cancelled', listener);
  await clock.advance(9 * DAY_MS);
  await cancelOne();
  await clock.advance(1);
  unsubscribe();
  await cancelOne();
  expect((await keys()).filter((key) => key > AFTER_DEATH_COPIES)).toHaveLength(1);
  await clock.advance(8.1 * DAY_MS);
  await cancelOne();
  expect([listener.mock.calls.length, await keys()]).toEqual([1, []]);
});

it('emits expired for a dependant whose expiry passes while its dependency is dead', async () => {
  const { clock, store, events, start, queue } = setUp();
  const first = vi.fn().mockRejectedValueOnce(new Error('Down'));
  start({ handlers: { first } });
  const { jobs } = await new Flows({ store }).enqueue({
    first: queue.draft('first', null, { maxAttempts: 1 }),
    second: queue.draft('second', 2, { after: ['first'], expiresInMs: MINUTE_MS }),
  });
  await clock.advance(2 * MINUTE_MS);
  events.length = 0;
  await queue.redrive([jobs.first]);
  await clock.advance(MINUTE_MS);
  expect(events).toEqual([{ event: 'expired', name: 'second', payload: 2, outsideHandler: true }]);
  expect(cancellationOf(await queue.job(jobs.second))).toEqual({ by: 'expiry' });
});
