// Opens a store, enqueues jobs, leases one and prints "ready". Then enqueues one job per input line.
// With the argument "shared", other processes can join.
import { createInterface } from 'node:readline';
import { openLogStore } from '@holdfast/core';

const [directory = '', mode] = process.argv.slice(2);
const store = await openLogStore({ directory, diskReserveBytes: 0, shared: mode === 'shared' });
const job = { queue: 'mail', name: 'send', payload: '{"to":"ada"}' };
await store.enqueue([job, job, job]);
await store.claim({ queues: ['mail'], limit: 1, leaseMs: 3_600_000, worker: 'owner' });
console.log('ready');
for await (const _ of createInterface({ input: process.stdin })) {
  await store.enqueue([job]);
  console.log('enqueued');
}
await store.close();
