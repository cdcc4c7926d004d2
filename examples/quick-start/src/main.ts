import { openLogStore, Queue, startWorker } from '@holdfast/core';

/** Payload types by job name. */
interface ReceiptJobs {
  send: { orderId: string; email: string };
}

const store = await openLogStore({ directory: process.env.QUEUE_DIRECTORY ?? 'data/queue' });
const receipts = new Queue<ReceiptJobs>('receipts', { store });

const worker = startWorker<ReceiptJobs>({
  store,
  queue: 'receipts',
  concurrency: 10,
  handlers: {
    // May run twice for one job if the process dies before the ack. `job.id` is the same each time.
    async send(job) {
      console.log(`sending the receipt for ${job.payload.orderId} to ${job.payload.email}, attempt ${job.attempt}`);
      if (job.attempt === 1) throw new Error('the mail server is unavailable');
      return { sentTo: job.payload.email };
    },
  },
});
worker.on('failed', ({ job, error }) => console.log(`attempt ${job.attempt} failed: ${(error as Error).message}`));

// Once this resolves, the job survives a crash or a power failure.
const { id } = await receipts.enqueue(
  'send',
  { orderId: 'o-1', email: 'ada@example.org' },
  { backoff: { kind: 'fixed', baseMs: 200 } },
);
console.log(`stored ${id}`);
console.log('done:', await receipts.waitFor(id));

await worker.close(); // Waits for running jobs.
await store.close();
