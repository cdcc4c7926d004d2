// A process for `ComputingWorker`. Its handlers block the event loop until a file exists. It exits when the input ends.
import { existsSync, writeSync } from 'node:fs';
import process from 'node:process';
import { text } from 'node:stream/consumers';
import type { JobStore } from '@holdfast/contract';
import { startWorker } from '@holdfast/core';
import type { ComputingPlan } from './computing-worker.js';

const { opening, leaseMs, unblockFile } = JSON.parse(process.argv[2] ?? '') as ComputingPlan;
const module = (await import(opening.module)) as Record<string, (options: object) => Promise<JobStore>>;
const store = await module[opening.open]!(opening.options);
const worker = startWorker({ store, queue: 'reports', leaseMs, scheduler: false, handler: compute });
// The tests cut connections on purpose.
worker.on('error', () => {});
await text(process.stdin);
await worker.close();
await store.close();

function compute(): void {
  writeSync(1, 'start\n');
  while (!existsSync(unblockFile)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
}
