import type { JobStore } from '@holdfast/contract';
import { VirtualClock } from '@holdfast/testing';
import { Queue } from '../../src/producer/queue.js';
import type { Handler } from '../../src/worker/handlers/handler.js';
import { Worker } from '../../src/worker/worker.js';
import type { WorkerEvents } from '../../src/worker/worker-events.js';
import type { WorkerOptions } from '../../src/worker/worker-options.js';
import { StoreHarness } from '../store-harness.js';

export let clock: VirtualClock;
export let harness: StoreHarness;
export let store: JobStore;
export let queue: Queue;
export let reported: [keyof WorkerEvents, string | undefined][];

/** Recreates the exported state. Call it in `beforeEach`. */
export function resetFixture(): void {
  clock = new VirtualClock();
  harness = new StoreHarness(clock);
  store = harness.store;
  queue = new Queue('mail', { store });
  reported = [];
}

export function startWorker(handlers: Record<string, Handler>, options: Partial<WorkerOptions> = {}): Worker {
  const worker = new Worker({ store, queue: 'mail', handlers, name: 'tester', clock, ...options });
  const names: (keyof WorkerEvents)[] = ['completed', 'failed', 'dead', 'released', 'leaseLost', 'stale', 'error'];
  for (const name of names) worker.on(name, (event) => reported.push([name, event.job?.id]));
  return worker.start();
}

/** Provides a handler that waits until the test calls `open`. */
export class Gate {
  readonly entered: string[] = [];
  #open: (() => void)[] = [];

  readonly handler: Handler = (job) => {
    this.entered.push(job.id);
    return new Promise<void>((resolve) => this.#open.push(resolve));
  };

  open(count = this.#open.length): void {
    for (const open of this.#open.splice(0, count)) open();
  }
}

export function enqueueMany(count: number, name = 'send'): Promise<unknown> {
  return queue.enqueueMany(Array.from({ length: count }, (_, index) => ({ name, payload: { index } })));
}
