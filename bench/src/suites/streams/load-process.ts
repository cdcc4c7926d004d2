// The worker, the web server or the clients of a load test. Its argument is a `StoreLocation` as JSON.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { type Job, Queue, type StreamContext, startWorker } from '@holdfast/core';
import { sendStream } from '@holdfast/nestjs';
import { monotonicMs } from '../../load/measure.js';
import { JOB_NAME, QUEUE } from '../../peers/compared-queue.js';
import { openStore } from './holdfast.js';
import { readEvents } from './read-events.js';

/** What a job streams: `backlog` values at once, and then `paced` more at a steady rate. */
export interface Output {
  readonly backlog: number;
  readonly paced: number;
  readonly perSecond: number;
  /** Each value is a text of this length. Without it, a value is the time at which it was due. */
  readonly length?: number;
}

export type Commands = typeof commands;

const CONCURRENCY = 1000;
const SHORT_JOBS_PER_CALL = 20;

const location = JSON.parse(process.argv[2]!);
let queue: Queue;
let origin: string;
let completed = 0;

const commands = {
  async work(): Promise<void> {
    const worker = startWorker({ store: await openStore(location), queue: QUEUE, concurrency: CONCURRENCY, handler });
    worker.on('completed', () => void completed++);
  },

  async serve(): Promise<void> {
    queue = new Queue(QUEUE, { store: await openStore(location) });
    const server = createServer((request, response) => sendStream(response, queue, request.url!.slice(1)));
    await once(server.listen({ host: '127.0.0.1', port: 0, backlog: 2 * CONCURRENCY }), 'listening');
    origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  },

  /** Returns the URL of the job's stream. */
  async enqueue(output: Output): Promise<string> {
    return `${origin}/${(await queue.enqueue(JOB_NAME, output)).id}`;
  },

  /** Like requests, the jobs arrive on schedule whether or not the worker keeps up. */
  async enqueueShortJobs({ jobs, perSecond }: { jobs: number; perSecond: number }): Promise<void> {
    const payload: Output = { backlog: 1, paced: 0, perSecond, length: 5 };
    const inputs = Array.from({ length: SHORT_JOBS_PER_CALL }, () => ({ name: JOB_NAME, payload }));
    const calls: Promise<unknown>[] = [];
    await pace(jobs / inputs.length, perSecond / inputs.length, () => calls.push(queue.enqueueMany(inputs)));
    await Promise.all(calls);
  },

  async read({ url, readers, count }: { url: string; readers: number; count: number }): Promise<void> {
    await Promise.all(Array.from({ length: readers }, () => readEvents(url, count)));
  },

  completed: async (): Promise<number> => completed,

  async memory(): Promise<{ heapBytes: number; residentBytes: number }> {
    globalThis.gc!();
    const { heapUsed, external, rss } = process.memoryUsage();
    return { heapBytes: heapUsed + external, residentBytes: rss };
  },
};

process.on('disconnect', () => process.exit(1));
process.on('message', async ([name, argument]: [keyof Commands, never]) => {
  process.send?.({ result: await commands[name](argument) });
});
process.send?.({});

async function handler({ payload }: Job, { stream }: StreamContext): Promise<void> {
  const { backlog, paced, perSecond, length } = payload as Output;
  const write = (dueMs: number): void => stream(length === undefined ? dueMs : 'x'.repeat(length));
  for (let index = 0; index < backlog; index++) write(monotonicMs());
  await pace(paced, perSecond, write);
}

/** Passes the time at which each call was due, so that a process that falls behind adds to the delay. */
async function pace(calls: number, perSecond: number, call: (dueMs: number) => unknown): Promise<void> {
  const startMs = monotonicMs();
  for (let index = 0; index < calls; index++) {
    const dueMs = startMs + (1000 * index) / perSecond;
    const waitMs = dueMs - monotonicMs();
    if (waitMs > 0) await pause(waitMs);
    call(Math.min(dueMs, monotonicMs()));
  }
}
