import { openLogStore, Queue, startWorker } from '@holdfast/core';
import { enqueueInFlight } from '../../load/measure.js';
import { CONCURRENCY } from './rates.js';

const WEEK_MS = 7 * 86_400_000;

/** Fills a log with sleeping jobs. Returns the growth of the heap of the thread that ran them, in bytes. */
export async function putToSleep(directory: string, jobs: number): Promise<number> {
  const store = await openLogStore({ directory });
  const queue = new Queue('steps', { store });
  const before = memoryUsage().heapUsed;
  const worker = startWorker({
    store,
    queue: queue.name,
    concurrency: CONCURRENCY,
    handler: (_job, { step }) => step.sleep('week', WEEK_MS),
  });
  let awake = jobs;
  await Promise.all([
    new Promise<void>((resolve) => worker.on('released', () => void (--awake === 0 && resolve()))),
    enqueueInFlight({ enqueue: (order) => queue.enqueue('sleep', order) }, jobs),
  ]);
  const growth = memoryUsage().heapUsed - before;
  await worker.close();
  await store.close();
  return growth;
}

/** The resident size of this process, including the store's thread, after it has opened a log. */
export async function residentBytes(directory: string): Promise<number> {
  const store = await openLogStore({ directory });
  const { rss } = memoryUsage();
  await store.close();
  return rss;
}

function memoryUsage(): NodeJS.MemoryUsage {
  globalThis.gc!();
  return process.memoryUsage();
}
