import type { JobStore } from '@holdfast/contract';
import { type Job, Queue, type StreamContext, startWorker } from '@holdfast/core';
import { expect } from 'vitest';
import { StreamView, words } from './stream-view.js';

const QUEUE = 'answers';
const WAIT = { messages: ['go'], timeoutMs: 3_600_000 };

/**
 * Starts a job that streams pages of values in a step, and then waits. A reader follows it that far.
 * @returns a function that finishes the job and its reader, in whichever store holds the job by then
 */
export async function startStreamingJob(first: JobStore): Promise<(store: JobStore) => Promise<void>> {
  const [plan, answer] = [words('plan é\u{1F4E6}', 200), words('answer', 200)];
  const handler = async (_: Job, { step, stream }: StreamContext) => {
    await step.run('plan', () => {
      for (const value of plan) stream(value);
    });
    stream('waiting');
    await step.receive('review', WAIT);
    for (const value of answer) stream(value);
  };
  const { id } = await new Queue(QUEUE, { store: first }).enqueue('answer', null, { maxAttempts: 1 });
  const workUntil = async (store: JobStore, state: string) => {
    const worker = startWorker({ store, queue: QUEUE, handler });
    await expect
      .poll(() => store.job(id), { interval: 10 })
      .toMatchObject({ state })
      .finally(() => worker.close());
  };
  await workUntil(first, 'scheduled');
  const reader = await new StreamView().followTo(new Queue(QUEUE, { store: first }), id, 'waiting');
  return async (store) => {
    const queue = new Queue(QUEUE, { store });
    await queue.send(id, 'go');
    await workUntil(store, 'completed');
    const expected = { values: [...plan, 'waiting', ...answer], end: 'completed', incomplete: false, resets: 0 };
    for (const view of [reader, new StreamView()]) expect(await view.follow(queue, id)).toMatchObject(expected);
  };
}
