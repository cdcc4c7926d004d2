// The process that main.ts kills. `take` accepts orders until it is killed; `finish` drains the queue and exits.
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { openLogStore, Queue, startWorker } from '@holdfast/core';

interface ReceiptJobs {
  write: { order: string };
}

const CUSTOMERS = 20;
const [directory = 'data', task = 'finish', run = '0'] = process.argv.slice(2);
const receiptsFile = join(directory, 'receipts.txt');

const store = await openLogStore({ directory: join(directory, 'queue') });
const receipts = new Queue<ReceiptJobs>('receipts', {
  store,
  // Unlimited attempts: each kill costs the running jobs one, and by default a job is dead after five.
  defaults: { maxAttempts: null, backoff: { kind: 'fixed', baseMs: 50 } },
});
const { recovery } = await store.storage();
console.log(`opened ${JSON.stringify({ kind: recovery.kind, interrupted: recovery.leasesEnded.retried })}`);

const worker = startWorker<ReceiptJobs>({
  store,
  queue: 'receipts',
  concurrency: CUSTOMERS,
  handlers: {
    async write({ payload: { order } }) {
      await sleep(2);
      appendFileSync(receiptsFile, `${order}\n`);
      await sleep(2); // A kill here leaves the job unacked, so the receipt is written again.
    },
  },
});

if (task === 'take') await Promise.all(Array.from({ length: CUSTOMERS }, (_, customer) => placeOrders(customer)));
while (await hasUnfinishedJobs()) await sleep(50);
await worker.close();
await store.close();

/** Simulates a customer who places one order after another. */
async function placeOrders(customer: number): Promise<never> {
  for (let number = 1; ; number++) {
    const order = `${run}-${customer}-${number}`;
    await receipts.enqueue('write', { order });
    console.log(`confirmed ${order}`);
  }
}

async function hasUnfinishedJobs(): Promise<boolean> {
  const { scheduled, ready, leased, dead } = await receipts.counts();
  if (dead > 0) throw new Error(`${dead} jobs are dead`);
  return scheduled + ready + leased > 0;
}
