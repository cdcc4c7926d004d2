// @ts-check
// Shares the log directory in the first argument, and runs a steady stream of jobs until it is killed.
import process from 'node:process';
import { setTimeout as delay } from 'node:timers/promises';
import { openLogStore, startWorker } from '@holdfast/core';

const store = await openLogStore({ directory: process.argv[2] ?? '', shared: true, diskReserveBytes: 0 });
await store.enqueue([{ queue: `reports-${process.pid}`, name: 'build', payload: '{}' }]);
await store.claim({ queues: [`reports-${process.pid}`], limit: 1, leaseMs: 3_600_000, worker: 'reports' });
startWorker({ store, queue: 'mail', handler: () => {} });
process.stdout.write('ready\n');
for (;;) {
  await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
  await delay(100);
}
