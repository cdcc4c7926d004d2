/** What the next release, 0.5.0, adds to the previous recording. Rewrite this file for each release. */

import { type Clock, type JobStore, RetryAfter } from '@holdfast/contract';
import { type Job, Queue, type StreamContext, startWorker } from '@holdfast/core';
import { eventually } from '../demo/eventually.js';
import { type ExpectedStreams, STREAMED, TYPED } from './expected-data.js';
import type { ReleasedError } from './release.js';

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
};

/** Runs a worker until the queue has no job to run. It starts none of the services that would advance old jobs. */
async function runOnce(
  store: JobStore,
  clock: Clock,
  queue: Queue,
  handler: (job: Job, context: StreamContext) => unknown,
): Promise<void> {
  const { name } = queue;
  const { stackTraceLimit } = Error;
  // A stored stack would have this machine's paths.
  Error.stackTraceLimit = 0;
  const worker = startWorker({ store, clock, queue: name, steps: true, handler, scheduler: false, coordinator: false });
  try {
    await eventually(`the jobs of ${name} have run`, 30_000, async () => {
      const { ready, leased } = await queue.counts();
      return ready + leased === 0 || undefined;
    });
  } finally {
    await worker.close();
    Error.stackTraceLimit = stackTraceLimit;
  }
}
