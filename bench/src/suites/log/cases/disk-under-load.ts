import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { type LogStore, openLogStore, Queue, startWorker } from '@holdfast/core';
import { enqueueInFlight } from '../../../load/measure.js';
import type { Order } from '../../../load/order.js';
import type { BenchCase } from '../bench-case.js';
import { own } from '../targets.js';

/** A quarter of the default, so that the log rotates several times in a run. */
const SEGMENT_BYTES = 16 * 1024 * 1024;
const LONG_LIVED_JOBS = 100_000;
const YEAR_MS = 365 * 24 * 3_600_000;
const IN_FLIGHT = 300;
const BACKLOG_MAX = 3000;
const POLL_MS = 100;

interface Load {
  readonly jobs: number;
  readonly attachedBytes: number;
  /** One in this many jobs fails all of its five attempts. */
  readonly failingOneOf?: number;
}

export const DISK_UNDER_LOAD: readonly BenchCase[] = [
  diskUnder('small-jobs', { jobs: 800_000, attachedBytes: 200 }),
  diskUnder('large-jobs', { jobs: 80_000, attachedBytes: 20_000 }),
  diskUnder('failing-jobs', { jobs: 400_000, attachedBytes: 200, failingOneOf: 50 }),
];

/** Runs producers and a worker at full speed, while compaction repeatedly relocates jobs scheduled for next year. */
function diskUnder(name: string, load: Load): BenchCase {
  return {
    name: `disk-${name}`,
    title: 'size of the log under full load',
    peers: ['holdfast'],
    jobs: load.jobs,
    targets: [{ title: `${name}: log / (2 × live + 2 segments)`, atMost: 1, figure: own('diskOfBound') }],
    async run({ directory, jobs }) {
      const store = await openLogStore({ directory: join(directory, 'log'), segmentBytes: SEGMENT_BYTES });
      const later = new Queue('later', { store });
      await enqueueInFlight(
        { enqueue: (order) => later.enqueue('remind', order, { delayMs: YEAR_MS }) },
        LONG_LIVED_JOBS,
      );
      const startMs = performance.now();
      const ended = applyLoad(store, { ...load, jobs }).then(() => true);
      let diskOfBound = 0;
      while (!(await Promise.race([ended, pause(POLL_MS, false)]))) {
        const { bytes, segments } = await store.storage();
        const live = segments.reduce((sum, { liveBytes = 0 }) => sum + liveBytes, 0);
        diskOfBound = Math.max(diskOfBound, bytes / (2 * live + 2 * SEGMENT_BYTES));
      }
      const jobsPerSecond = (jobs * 1000) / (performance.now() - startMs);
      await store.close();
      return { diskOfBound, jobsPerSecond };
    },
  };
}

async function applyLoad(store: LogStore, { jobs, attachedBytes, failingOneOf }: Load): Promise<void> {
  const queue = new Queue('orders', { store });
  const attached = 'x'.repeat(attachedBytes);
  const options = { backoff: { kind: 'fixed', baseMs: 20 } } as const;
  let enqueued = 0;
  let begun = 0;
  const worker = startWorker({
    store,
    queue: queue.name,
    concurrency: 100,
    handler({ name }, { attempt }) {
      if (attempt === 1) begun++;
      if (name === 'fail') throw new Error('The warehouse is unavailable.');
    },
  });
  const enqueue = async (order: Order) => {
    while (enqueued - begun > BACKLOG_MAX) await pause(2);
    enqueued++;
    const fails = failingOneOf !== undefined && enqueued % failingOneOf === 0;
    await queue.enqueue(fails ? 'fail' : 'place', { order, attached }, options);
  };
  await enqueueInFlight({ enqueue }, jobs, IN_FLIGHT);
  await worker.close();
}
