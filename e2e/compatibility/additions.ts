/** What the next release, 0.5.0, adds to the previous recording. Rewrite this file for each release. */

import { type Clock, type JobStore, RetryAfter } from '@holdfast/contract';
import { storeView } from '@holdfast/contract/internal';
import { type Job, Queue, type StartWorkerOptions, type StreamContext, startWorker } from '@holdfast/core';
import { getQueueToken } from '@holdfast/nestjs';
import { eventually } from '../demo/eventually.js';
import { type ExpectedStreams, STREAMED, TYPED } from './expected-data.js';
import { fulfilOrder, repeatableRequests, startProducer } from './recorded-application.js';
import type { ReleasedError } from './release.js';

type Handler = (job: Job, context: StreamContext) => unknown;

const DAY_MS = 86_400_000;
const LONG_BACKOFF = { kind: 'fixed', baseMs: 7 * DAY_MS, jitter: 'none' } as const;
const NO_BACKOFF = { kind: 'fixed', baseMs: 0 } as const;
const ONLY_JOBS = { steps: true, scheduler: false, coordinator: false } as const;

/** Exported types whose members must stay, besides those that the previous api.json lists. */
export const NEW_MEMBER_LISTS: readonly string[] = ['StreamContext', 'StreamOptions', 'StreamUpdate'];

/** Sample constructor arguments for each new error class. */
export const NEW_ERRORS: readonly Pick<ReleasedError, 'name' | 'args'>[] = [];

/**
 * For each new key of the expected data, a function that stores something and returns the key's value. It is not called
 * if the previous recording has the key. Use only new queues, and leave no job that changes its state within a day.
 */
export const NEW_DATA: Readonly<Record<string, (store: JobStore, clock: Clock) => Promise<unknown>>> = {
  async streams(store, clock): Promise<ExpectedStreams['streams']> {
    const queue = new Queue('streamed', { store });
    const { id: completed } = await queue.enqueue('completed', null);
    const { id: failed } = await queue.enqueue('failed', null, { maxAttempts: 1 });
    await runOnce(store, clock, queue, async ({ name }, { step, stream }) => {
      stream('kept', { keep: true });
      await step.run('plan', () => {
        for (const value of STREAMED) stream(value);
      });
      stream(TYPED);
      if (name === 'failed') throw new Error('no route');
    });
    let cursor = '';
    for await (const update of queue.stream(completed)) cursor = update.cursor ?? cursor;
    return { completed, failed, cursor };
  },

  async retryLimits(store, clock): Promise<ExpectedStreams['retryLimits']> {
    const queue = new Queue('limited', { store });
    const options = {
      retryForMs: 600_000,
      maxAttempts: 20,
      backoff: { kind: 'fixed', baseMs: 300_000, jitter: 'none' },
    } as const;
    const { id: job } = await queue.enqueue('job', null, options);
    const { id: step } = await queue.enqueue('step', null, options);
    const { id: ended } = await queue.enqueue('ended', null, options);
    const fail = () => Promise.reject(new Error('no route'));
    await runOnce(store, clock, queue, ({ name }, { step }) => {
      if (name === 'ended') throw new RetryAfter(2 * options.retryForMs);
      return name === 'step' ? step.run('call', fail) : fail();
    });
    await queue.runNow([job, step]);
    return { job, step, ended };
  },

  async crashes(store, clock): Promise<ExpectedStreams['crashes']> {
    const record = async (name: string) => {
      const queue = new Queue(`crashes-${name}`, { store });
      const { id } = await queue.enqueue(name, null, { maxAttempts: 20, backoff: NO_BACKOFF });
      await crash(store, clock, queue, async () => {});
      await crash(store, clock, queue, async ({ step }) => {
        if (name === 'advanced') await step.run('page', () => 'first');
      });
      return id;
    };
    const ids = {
      lastChance: await record('lastChance'),
      advanced: await record('advanced'),
      ended: await record('ended'),
    };
    await runOnce(store, clock, new Queue('crashes-ended', { store }), () => {}, { maxCrashes: 2 });
    return ids;
  },

  async orders(store, clock): Promise<ExpectedStreams['orders']> {
    const record = async (name: string, steps: boolean) => {
      const queue = new Queue(name, { store });
      const { id: waiting } = await queue.enqueue('waiting', null);
      const { id: caught } = await queue.enqueue('caught', null, { backoff: NO_BACKOFF });
      const { id: retrying } = await queue.enqueue('retrying', null, { backoff: LONG_BACKOFF });
      const { id: dead } = await queue.enqueue('dead', null, { maxAttempts: 5, backoff: NO_BACKOFF });
      const call = (job: string, step: string): void => {
        const isDeclined = job === 'caught' && step === 'charge';
        if (isDeclined) throw Object.assign(new Error('Declined.'), { code: 'DECLINED' });
        if (step === 'ship') throw new Error('no route');
      };
      await runOnce(store, clock, queue, ({ name }, { step }) => fulfilOrder(name, step, call), { steps });
      return { waiting, caught, retrying, dead };
    };
    return { 'orders-steps': await record('orders-steps', true), 'orders-pins': await record('orders-pins', false) };
  },

  async applications(store, clock): Promise<ExpectedStreams['applications']> {
    const record = async (name: string, edition: { edition?: 2027 }) => {
      const app = await startProducer(store, name, edition);
      const queue = app.get<Queue>(getQueueToken(name));
      const startAtMs = clock.now() + 500;
      const timing = { everyMs: 365 * DAY_MS, startAtMs, offsetMs: startAtMs % (365 * DAY_MS) };
      await queue.schedule('remind', { ...timing, expiresInMs: 2 * DAY_MS, backoff: LONG_BACKOFF });
      const tick = await eventually('the tick', 30_000, async () => {
        const [outcome] = (await queue.getSchedule('remind'))!.outcomes;
        return outcome?.kind === 'enqueued' ? { id: outcome.jobId, tickAtMs: outcome.tickAtMs, key: '' } : undefined;
      });
      await runOnce(store, clock, queue, (_, { step }) =>
        step.run('send', ({ key }) => {
          tick.key = key;
          throw new Error('no route');
        }),
      );
      const requests = await repeatableRequests(queue, store);
      await app.close();
      return { tick, requests };
    };
    return {
      'no-edition': await record('no-edition', {}),
      'edition-2027': await record('edition-2027', { edition: 2027 }),
    };
  },
};

/** Runs a worker until the queue has no job to run. It starts none of the services that would advance old jobs. */
async function runOnce(
  store: JobStore,
  clock: Clock,
  queue: Queue,
  handler: Handler,
  options: Pick<StartWorkerOptions, 'steps' | 'maxCrashes'> = {},
): Promise<void> {
  const { stackTraceLimit } = Error;
  // A stored stack would have this machine's paths.
  Error.stackTraceLimit = 0;
  const worker = startWorker({ ...ONLY_JOBS, store, clock, queue: queue.name, handler, ...options });
  try {
    await eventually(`the jobs of ${queue.name} have run`, 30_000, async () => {
      const { ready, leased } = await queue.counts();
      return ready + leased === 0 || undefined;
    });
  } finally {
    await worker.close();
    Error.stackTraceLimit = stackTraceLimit;
  }
}

/** Runs the queue's job, and lets its lease expire, as if the process had been killed after `work`. */
async function crash(
  store: JobStore,
  clock: Clock,
  queue: Queue,
  work: (context: StreamContext) => Promise<void>,
): Promise<void> {
  let isKilled = false;
  const stale = async (leases: readonly object[]) => leases.map(() => 'stale' as const);
  const view = storeView(store, {
    extend: (leases, ...rest) => (isKilled ? stale(leases) : store.extend(leases, ...rest)),
    ack: stale,
    fail: stale,
    release: (leases, ...rest) => (isKilled ? stale(leases) : store.release(leases, ...rest)),
  } as Partial<JobStore>);
  const handler: Handler = async (_, context) => {
    await work(context);
    // Log lines are stored a moment after they are written.
    await new Promise((resolve) => setTimeout(resolve, 1200));
    isKilled = true;
  };
  const limits = { concurrency: 1, leaseMs: 1000, maxCrashes: 2 };
  const worker = startWorker({ ...ONLY_JOBS, ...limits, store: view, clock, queue: queue.name, handler });
  await eventually('the handler has run', 30_000, async () => isKilled || undefined);
  await worker.close();
  await eventually('the lease expires', 30_000, async () => (await queue.counts()).ready === 1 || undefined);
}
