import type { JobStore } from '@holdfast/contract';
import { type Job, Queue, type StreamContext, startWorker } from '@holdfast/core';
import { expect, vi } from 'vitest';
import type { OpenTransaction } from '../suites/harness.js';
import { StreamView, words } from './stream-view.js';

/**
 * Two transaction steps stream and record while they hold both connections of the pool that their store uses.
 * @param begin takes a connection from that pool, and begins a transaction on it
 */
export async function streamOnExhaustedPool(
  store: JobStore,
  begin: () => Promise<Omit<OpenTransaction<unknown>, 'rollback'>>,
): Promise<void> {
  const queue = new Queue('imports', { store });
  const ids = [(await queue.enqueue('import', null)).id, (await queue.enqueue('import', null)).id];
  let open = 0;
  const handler = async ({ id }: Job, { step, stream }: StreamContext) => {
    await step.transaction('import', async ({ record }) => {
      const { transaction, commit } = await begin();
      open++;
      await vi.waitFor(() => expect(open).toBe(ids.length), { interval: 5 });
      for (const value of words(id, 200)) stream(value);
      return record(null, { transaction: transaction as never }).finally(commit);
    });
    await step.sleep('replay', 1);
    stream('done');
  };
  const worker = startWorker({ store, queue: queue.name, concurrency: ids.length, handler });
  const errors: unknown[] = [];
  worker.on('error', ({ error }) => errors.push(error));
  const views = await Promise.all(ids.map((id) => new StreamView().follow(queue, id))).finally(() => worker.close());
  const expected = ids.map((id) => ({ values: [...words(id, 200), 'done'], end: 'completed', incomplete: false }));
  expect(views).toMatchObject(expected);
  expect(errors).toEqual([]);
}
