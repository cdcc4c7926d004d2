import { rmSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type * as Core from '@holdfast/core';
import { drainAll, enqueueInFlight } from '../../load/measure.js';
import type { Order } from '../../load/order.js';
import { orderSchema } from '../../load/order-schema.js';
import type { Peer } from '../../load/peer.js';
import { JOB_NAME, QUEUE } from '../../peers/compared-queue.js';
import { timed } from '../../runner/rounds.js';
import { serveStep } from '../../runner/steps.js';
import { coreIn } from './checkout.js';
import type { Cost, Costs } from './table.js';

const WARM_UP_SHARE = 0.3;
const SCHEMA_AND_TIMEOUT = { schemas: { [JOB_NAME]: orderSchema }, timeoutMs: 60_000 };

type Work = (jobs: number) => Promise<void>;

/** Runs every workload on the log store of one checkout, so it may only use names that earlier commits also export. */
async function logCosts(checkout: string, directory: string, scale: number): Promise<Costs> {
  const core: typeof Core = await import(pathToFileURL(coreIn(checkout)).href);
  const store = await core.openLogStore({ directory });
  const queue = new core.Queue(QUEUE, { store });
  const producer = { enqueue: (order: Order) => queue.enqueue(JOB_NAME, order) };
  const enqueue: Work = (jobs) => enqueueInFlight(producer, jobs);
  function drainAt(slots: number, options: Partial<typeof SCHEMA_AND_TIMEOUT> = {}): Work {
    const work: Peer['work'] = (concurrency, handler) =>
      core.startWorker({
        ...options,
        store,
        queue: QUEUE,
        concurrency,
        handler: (job) => handler(job.payload as Order),
      });
    return (jobs) => drainAll({ work }, jobs, slots);
  }
  const plain = await fillAndDrain(200_000 * scale, enqueue, drainAt(100));
  const atTen = await fillAndDrain(40_000 * scale, enqueue, drainAt(10));
  const lone = await fillAndDrain(1500 * scale, (jobs) => enqueueInFlight(producer, jobs, 1), drainAt(100));
  // This runs last, so that it cannot change how the JIT compiler optimizes plain jobs.
  const validated = await fillAndDrain(60_000 * scale, enqueue, drainAt(100, SCHEMA_AND_TIMEOUT));
  await store.close();
  rmSync(directory, { recursive: true });
  return {
    'Enqueue, 1,000 in flight': plain.fill,
    Drain: plain.drain,
    'Drain at concurrency 10': atTen.drain,
    'Enqueue, one at a time': lone.fill,
    'Drain with a schema and a timeout': validated.drain,
  };
}

async function fillAndDrain(jobs: number, fill: Work, drain: Work): Promise<Record<'fill' | 'drain', Cost>> {
  for (const work of [fill, drain]) await work(Math.ceil(jobs * WARM_UP_SHARE));
  return { fill: await costOf(fill, Math.ceil(jobs)), drain: await costOf(drain, Math.ceil(jobs)) };
}

async function costOf(work: Work, jobs: number): Promise<Cost> {
  const before = process.cpuUsage();
  const ms = await timed(() => work(jobs));
  const { user, system } = process.cpuUsage(before);
  return { jobsPerSecond: (jobs * 1000) / ms, cpuMicroseconds: (user + system) / jobs };
}

const MEASUREMENTS = { logCosts };

export type Measurements = typeof MEASUREMENTS;

await serveStep(MEASUREMENTS);
