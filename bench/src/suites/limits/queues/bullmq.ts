import { Queue, Worker } from 'bullmq';
import { uniqueName } from '../../../runner/temporary-store.js';
import { JOB_NAME, type LimitedQueue, QUEUE, type Rules } from '../limited-queue.js';

/** Groups are a feature of BullMQ Pro, so they are ignored, and `concurrency` applies to the queue. */
export async function openBullmq(port: number, { rate, concurrency }: Rules): Promise<LimitedQueue> {
  const options = { connection: { host: '127.0.0.1', port }, prefix: uniqueName() };
  const limiter = rate && { limiter: { max: rate.max, duration: rate.perMs } };
  const queue = new Queue(QUEUE, options);
  if (concurrency !== undefined) await queue.setGlobalConcurrency(concurrency);
  const workers: Worker[] = [];
  return {
    async add(groups) {
      await queue.addBulk(groups.map(() => ({ name: JOB_NAME, data: {} })));
    },
    work(slots, handler) {
      workers.push(new Worker(QUEUE, async () => handler(), { ...options, ...limiter, concurrency: slots }));
    },
    async close() {
      await Promise.all(workers.map((worker) => worker.close()));
      await queue.obliterate({ force: true });
      await queue.close();
    },
  };
}
