/** The acceptance cases of steps. killed-workers.ts repeats some of them with killed processes. */

import { EventEmitter, once } from 'node:events';
import { type JobId, StepFailedError } from '@holdfast/contract';
import { backgroundTasksOf } from '@holdfast/contract/internal';
import { createCoordinator, type Job, type JobOptions, Limits, type StepContext, startWorker } from '@holdfast/core';
import { FaultInjector } from '@holdfast/testing';
import { expect, vi } from 'vitest';
import { type FlowTest, IS_FULL_SIZE } from '../flows/acceptance.js';
import { countJobs, Deployment, LEASE_MS } from '../flows/deployment.js';
import sleeper from './sleeper-program.js';

/** The built file, even if this module runs from its source. */
const SLEEPER = new URL('../../dist/steps/sleeper-program.js', import.meta.url);
const QUEUE = 'orders';
const SENDS = IS_FULL_SIZE ? 1000 : 30;
/** More than one pass of the cleanup handles. */
const FINISHED_JOBS = IS_FULL_SIZE ? 10_000 : 300;
const RETRY_AT_ONCE = { maxAttempts: 3, backoff: { kind: 'fixed', baseMs: 0 } } as const;
const REVIEW = { messages: ['yes'], timeoutMs: 5000 };
const KEEPS_NONE = { completed: { count: 0 } };
/** Large enough to be stored in a page. */
const LARGE = 'x'.repeat(5000);

export function exerciseSteps(test: FlowTest): void {
  const add = (title: string, run: (deployment: Deployment) => Promise<void>, retention = {}) =>
    test(title, (createStorage) => Deployment.run(createStorage, run, retention));
  add('a retry repeats only the step that threw', retryJob);
  add('a step waits for the backoff of its job, until an operator runs that now', inheritBackoff);
  add('a sleep uses no lease or attempt, and survives a restart', (it) => sleep(it, { handler: sleeper }));
  add('an isolated handler sleeps likewise', (it) => sleep(it, { isolation: 'thread', file: SLEEPER }));
  add('early messages are received in order, and then a receive times out', receiveEarly);
  add(`${SENDS} repeated sends race receives, and each is received once`, raceSends);
  add('a job with the only slot spawns once, and gets the outcomes in input order', spawnWithOneSlot);
  add('cancelling a waiting job cancels the jobs that it spawned', cancelParent);
  add('a dead child is retried with its parent, and removed when that is cancelled', followParent);
  add('a worker that has lost its lease neither overwrites a step nor runs the next', loseLease);
  add('jobs take turns after four crashes in a row', (it) => crashFourTimes(it, 0, 2));
  add('long jobs do not take turns after four crashes', (it) => crashFourTimes(it, 700_000, 0));
  add('a step resumes after its last checkpoint', resumeLoop);
  add('a step that has used up its attempts is compensated once', compensate);
  add('a sleeping job blocks only its ordered group', blockGroup);
  add('a replacement starts without steps, and with new idempotency keys', replaceSleeper);
  add('a wake-up starts a replaceable job, but does not cut the delay of its replacement short', replaceWhileWaking);
  add(`the entries of ${FINISHED_JOBS} deleted jobs are deleted`, deleteEntries, KEEPS_NONE);
}

async function enqueue(deployment: Deployment, options?: JobOptions, payload: unknown = null): Promise<JobId> {
  return (await deployment.queue(QUEUE).enqueue('order', payload, { maxAttempts: 1, ...options })).id;
}

function untilJob(deployment: Deployment, id: JobId, expected: object): Promise<void> {
  return deployment.eventually(async () => expect(await deployment.queue(QUEUE).job(id)).toMatchObject(expected));
}

function untilCounts(deployment: Deployment, expected: Record<string, number>): Promise<void> {
  return deployment.eventually(async () => expect(await countJobs(deployment.store)).toEqual(expected), 60_000);
}

/** Runs the passes that the workers' coordinators run only every few seconds. */
function maintain({ store }: Deployment): Promise<boolean> {
  return createCoordinator({ store }).runUntilIdle();
}

function decline(): never {
  throw new RangeError('Declined.');
}

async function retryJob(deployment: Deployment): Promise<void> {
  const callbacks = [vi.fn(() => 'a'), vi.fn(() => 'b').mockImplementationOnce(decline), vi.fn(() => 'c')];
  deployment.work(QUEUE, async (_, { step }) => {
    let result = '';
    for (const [index, callback] of callbacks.entries()) result += await step.run(`step ${index}`, callback);
    return result;
  });
  await untilJob(deployment, await enqueue(deployment, RETRY_AT_ONCE), { result: 'abc', attempts: 1 });
  expect(callbacks.map(({ mock }) => mock.calls.length)).toEqual([1, 2, 1]);
}

async function inheritBackoff(deployment: Deployment): Promise<void> {
  const backoff = { kind: 'fixed', baseMs: 3_000_000, jitter: 'none' } as const;
  const pay = vi.fn(() => 'paid').mockImplementationOnce(decline);
  deployment.startWorkers({ queue: QUEUE, handler: (_, { step }) => step.run('pay', pay) });
  const id = await enqueue(deployment, { maxAttempts: 2, backoff });
  await untilJob(deployment, id, { state: 'scheduled', backoff });
  const { runAtMs, enqueuedAtMs } = (await deployment.store.job(id))!;
  expect(runAtMs - enqueuedAtMs).toBeGreaterThan(backoff.baseMs / 2);
  await deployment.queue(QUEUE).runNow([id]);
  await untilJob(deployment, id, { result: 'paid', attempts: 1 });
}

async function sleep(deployment: Deployment, handling: object): Promise<void> {
  const endedAtMs = deployment.clock.now() + 60_000;
  deployment.startWorkers({ queue: QUEUE, ...handling });
  const id = await enqueue(deployment, {}, 60_000);
  await untilJob(deployment, id, { state: 'scheduled' });
  const [before] = (await deployment.queue(QUEUE).steps(id))!;
  await deployment.advance(30_000);
  await deployment.restart();
  deployment.startWorkers({ queue: QUEUE, ...handling });
  await deployment.advance(29_999);
  expect(await deployment.store.job(id)).toMatchObject({ state: 'scheduled', attempts: 0, runAtMs: endedAtMs });
  await deployment.advance(1);
  await untilJob(deployment, id, { state: 'completed', result: before!.result, attempts: 1 });
  expect(await deployment.queue(QUEUE).steps(id)).toMatchObject([before, { name: 'pause', endedAtMs }]);
}

async function receiveEarly(deployment: Deployment): Promise<void> {
  for (const payload of [1, 2]) await deployment.queue(QUEUE).send({ key: 'k' }, 'yes', payload);
  deployment.work(QUEUE, async (_, { step }) => {
    const receive = async (name: string) => (await step.receive(name, { ...REVIEW, key: 'k' }))?.payload ?? 'timeout';
    return [await receive('first'), await receive('second'), await receive('third')];
  });
  const id = await enqueue(deployment);
  await untilJob(deployment, id, { state: 'scheduled', runAtMs: deployment.clock.now() + 5000 });
  await deployment.advance(5000);
  await untilJob(deployment, id, { result: [1, 2, 'timeout'] });
}

/** Three jobs share each key. The store's time stands still, so a missed wake-up leaves a job waiting. */
async function raceSends(deployment: Deployment): Promise<void> {
  const received: unknown[] = [];
  deployment.work<string>(QUEUE, async ({ payload: key }, { step }) => {
    received.push((await step.receive('review', { ...REVIEW, key }))?.payload);
  });
  const requests = Array.from({ length: SENDS }, (_, index) => `request ${index}`);
  for (const [index, requestId] of requests.entries()) {
    const key = String(Math.floor(index / 3));
    await enqueue(deployment, {}, key);
    const send = () => deployment.queue(QUEUE).send({ key }, 'yes', requestId, { requestId });
    expect((await Promise.all([send(), send()])).sort()).toEqual(['duplicate', 'stored']);
  }
  await untilCounts(deployment, { completed: SENDS });
  expect(received.sort()).toEqual(requests.sort());
}

async function spawnWithOneSlot(deployment: Deployment): Promise<void> {
  const drafts = [1, 2, 0].map((priority) => deployment.queue(QUEUE).draft('pack', priority, { priority }));
  const handler = ({ name, payload }: Job, { step }: StepContext) =>
    name === 'pack' ? payload : step.spawn('pack', drafts);
  deployment.startWorkers({ queue: QUEUE, handler, concurrency: 1 }, [deployment.store]);
  await untilJob(deployment, await enqueue(deployment), { result: [{ result: 1 }, { result: 2 }, { result: 0 }] });
  expect(await countJobs(deployment.store)).toEqual({ completed: 4 });
}

async function cancelParent(deployment: Deployment): Promise<void> {
  const drafts = [QUEUE, 'unattended', 'unattended'].map((queue) => deployment.queue(queue).draft('pack', null));
  deployment.work(QUEUE, ({ name }, { step }) => name === 'pack' || step.spawn('pack', drafts));
  const id = await enqueue(deployment);
  await untilCounts(deployment, { completed: 1, ready: 2, scheduled: 1 });
  await deployment.queue(QUEUE).cancel([id]);
  await maintain(deployment);
  expect(await countJobs(deployment.store)).toEqual({ completed: 1, cancelled: 3 });
  expect(await deployment.queue(QUEUE).send(id, 'yes')).toBe('ended');
}

async function followParent(deployment: Deployment): Promise<void> {
  const queue = deployment.queue(QUEUE);
  const charge = vi.fn(() => Promise.reject(new Error('Declined')));
  deployment.work(QUEUE, async ({ name }, { step }) => {
    if (name === 'charge') return charge();
    await step.spawn('bill', [queue.draft('charge', null, { maxAttempts: 1 })]);
    if (charge.mock.calls.length === 1) throw new Error('Not paid');
    return step.sleep('grace', 86_400_000);
  });
  const id = await enqueue(deployment, { maxAttempts: 1 });
  await untilCounts(deployment, { dead: 2 });
  await queue.redrive([id]);
  await deployment.eventually(async () => expect(await queue.steps(id)).toHaveLength(2));
  await queue.cancel([id]);
  await maintain(deployment);
  expect(await countJobs(deployment.store)).toEqual({ cancelled: 1 });
  expect(charge).toHaveBeenCalledTimes(2);
}

/** Three jobs lose their leases four times, each after running for `runMs`. Releases, as by steps, lie in between. */
async function crashFourTimes(deployment: Deployment, runMs: number, waiting: number): Promise<void> {
  const { store } = deployment;
  const options = { ...RETRY_AT_ONCE, maxAttempts: null };
  await Promise.all([1, 2, 3].map(() => enqueue(deployment, options)));
  const claim = () => store.claim({ queues: [QUEUE], limit: 3, leaseMs: 1000 + runMs, worker: 'earlier' });
  for (let crashes = 0; crashes < 4; crashes++) {
    await store.release((await claim()).map(({ id, token }) => ({ id, token })));
    expect((await claim()).map((job) => job.crashes ?? 0)).toEqual([crashes, crashes, crashes]);
    await deployment.advance(2000 + runMs);
    await untilCounts(deployment, { ready: 3 });
  }
  Object.assign(backgroundTasksOf(store).logger, { warn() {} });
  const events = new EventEmitter();
  const callback = vi.fn(() => once(events, 'finish'));
  const handler = (_: Job, { step }: StepContext) => step.run('work', callback);
  deployment.startWorkers({ queue: QUEUE, handler, leaseMs: 30_000, maxCrashes: null }, [store]);
  await deployment.eventually(async () => expect(callback).toHaveBeenCalledTimes(3 - waiting));
  await untilCounts(deployment, { leased: 3 - waiting, ...(waiting > 0 && { scheduled: waiting }) });
  callback.mockResolvedValue([]);
  events.emit('finish');
  await untilCounts(deployment, { completed: 3 });
}

async function loseLease(deployment: Deployment): Promise<void> {
  const events = new EventEmitter();
  const [offer, next] = [vi.fn(() => once(events, 'thaw').then(() => 'old')), vi.fn()];
  const handler = async (_: Job, { step }: StepContext) => {
    await step.run('value', offer).catch(() => {});
    await step.run('next', next);
  };
  const frozen = startWorker({
    store: deployment.store,
    queue: QUEUE,
    handler,
    concurrency: 1,
    leaseMs: LEASE_MS,
  });
  const id = await enqueue(deployment, RETRY_AT_ONCE);
  try {
    await deployment.eventually(async () => expect(offer).toHaveBeenCalled());
    await deployment.advance(LEASE_MS);
    deployment.work(QUEUE, (_, { step }) => step.run('value', () => 'new'));
    await untilJob(deployment, id, { result: 'new', attempts: 2 });
  } finally {
    const ended = new Promise((resolve) => frozen.on('stale', resolve));
    if (events.emit('thaw')) await ended;
    await frozen.close();
  }
  expect(await deployment.queue(QUEUE).steps(id)).toMatchObject([{ name: 'value', result: 'new' }]);
  expect(next).not.toHaveBeenCalled();
}

async function resumeLoop(deployment: Deployment): Promise<void> {
  deployment.work(QUEUE, (_, { step }) =>
    step.run<unknown, number>('import', async ({ cursor = 0, checkpoint }) => {
      for (let row = cursor + 1; row <= 1000; row++) {
        if (row === 450 && cursor === 0) decline();
        if (row % 100 === 0) await checkpoint(row);
      }
      return cursor;
    }),
  );
  const id = await enqueue(deployment, RETRY_AT_ONCE);
  await untilJob(deployment, id, { result: 400 });
  expect(await deployment.queue(QUEUE).steps(id)).toHaveLength(1);
}

async function compensate(deployment: Deployment): Promise<void> {
  const [ship, refund] = [vi.fn(decline), vi.fn()];
  const retries = { maxAttempts: 3, backoff: { kind: 'fixed', baseMs: 60_000, jitter: 'none' } } as const;
  deployment.work(QUEUE, (_, { step }) =>
    step.run('ship', ship, retries).catch(async (error) => {
      await step.run('refund', refund);
      await step.sleep('pause', 60_000);
      return error instanceof StepFailedError && error.cause.name;
    }),
  );
  const id = await enqueue(deployment);
  for (const calls of [1, 2, 3]) {
    await untilJob(deployment, id, { state: 'scheduled', runAtMs: deployment.clock.now() + 60_000 });
    expect(ship).toHaveBeenCalledTimes(calls);
    await deployment.advance(60_000);
  }
  await untilJob(deployment, id, { result: 'RangeError', attempts: 1 });
  expect([ship.mock.calls.length, refund.mock.calls.length]).toEqual([3, 1]);
}

async function blockGroup(deployment: Deployment): Promise<void> {
  const { clock, store } = deployment;
  await new Limits(store).declare({ queues: { [QUEUE]: { limits: { concurrency: 1 }, groups: { ordered: true } } } });
  for (const label of ['A1', 'A2', 'B1']) await enqueue(deployment, { group: label[0]! }, label);
  const ends: string[] = [];
  deployment.work(QUEUE, async ({ payload }, { step }) => {
    if (payload === 'A1') await step.sleep('pause', 5000);
    ends.push(`${payload} at ${clock.monotonicMs()}`);
  });
  await untilCounts(deployment, { scheduled: 1, ready: 1, completed: 1 });
  await deployment.advance(5000);
  await untilCounts(deployment, { completed: 3 });
  expect(ends).toEqual(['B1 at 0', 'A1 at 5000', 'A2 at 5000']);
}

/** The replacement differs only in the time at which it was enqueued. */
async function replaceSleeper(deployment: Deployment): Promise<void> {
  const keys = new Set<string>();
  deployment.work(QUEUE, async (_, { step }) => {
    await step.run('first', ({ key }) => keys.add(key) && LARGE);
    await step.sleep('pause', 5000);
  });
  for (const runs of [1, 2]) {
    await deployment.advance(1);
    const id = await enqueue(deployment, { dedupe: { key: 'k', onConflict: 'replace' } });
    await untilJob(deployment, id, { state: 'scheduled', runAtMs: deployment.clock.now() + 5000 });
    expect([keys.size, await countJobs(deployment.store)]).toEqual([runs, { scheduled: 1 }]);
  }
}

async function replaceWhileWaking(deployment: Deployment): Promise<void> {
  const dedupe = { key: 'k', onConflict: 'replace' } as const;
  const faults = new FaultInjector(deployment.store);
  const handler = (_: Job, { step }: StepContext) => step.receive('review', REVIEW);
  deployment.startWorkers({ queue: QUEUE, handler, coordinator: false });
  const startAndWake = async () => {
    const id = await enqueue(deployment, { dedupe });
    await untilJob(deployment, id, { state: 'scheduled' });
    await deployment.queue(QUEUE).send(id, 'yes');
    await createCoordinator({ store: faults.store }).runUntilIdle();
    return id;
  };
  await untilJob(deployment, await startAndWake(), { state: 'completed' });
  faults.override('runNow', async (runNow, jobs, by) => {
    await enqueue(deployment, { dedupe, delayMs: 60_000 }, 'replacement');
    return runNow(jobs, by);
  });
  const job = await deployment.store.job(await startAndWake());
  expect(job).toMatchObject({ state: 'scheduled', runAtMs: deployment.clock.now() + 60_000 });
}

async function deleteEntries(deployment: Deployment): Promise<void> {
  const queue = deployment.queue(QUEUE);
  const jobs = Array.from({ length: FINISHED_JOBS }, (_, index) => enqueue(deployment, {}, index));
  await queue.send((await Promise.all(jobs))[0]!, 'unread', null, { requestId: 'r' });
  deployment.work<number>(QUEUE, ({ payload }, { step }) => step.run('only', () => payload % 50 || LARGE), 50);
  const entries = async () =>
    (await deployment.store.entries({ namespace: 'holdfast.steps', prefix: '', limit: 1, count: true })).total;
  await deployment.eventually(async () => expect(await queue.counts()).toMatchObject({ ready: 0, leased: 0 }), 60_000);
  await deployment.stopWorkers();
  expect(await entries()).toBeGreaterThan(FINISHED_JOBS);
  await deployment.advance(60_000);
  await untilCounts(deployment, {});
  await maintain(deployment);
  expect(await entries()).toBe(0);
}
