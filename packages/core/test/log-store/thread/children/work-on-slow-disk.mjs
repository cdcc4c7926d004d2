// Holds a job under a short lease while forcing segment rotations. Prints how often the job started, and its result.
import { openLogStore, Queue, startWorker } from '@holdfast/core';

const store = await openLogStore({ directory: process.argv[2] ?? '', segmentBytes: 65_536, diskReserveBytes: 0 });
const queue = new Queue('mail', { store });
const { id } = await queue.enqueue('send', 1);
let starts = 0;
let slowestMs = 0;

async function handler() {
  starts++;
  for (let call = 0; call < 3; call++) {
    const startedMs = performance.now();
    await store.enqueue([{ queue: 'other', name: 'send', payload: 'x'.repeat(70_000) }]);
    slowestMs = Math.max(slowestMs, performance.now() - startedMs);
  }
  return 'sent';
}

const worker = startWorker({ store, queue: 'mail', handler, leaseMs: 1000 });
const result = await queue.waitFor(id);
const { reopened } = store.health();
console.log(JSON.stringify({ starts, result, reopened, slowestMs }));
await worker.close();
await store.close();
