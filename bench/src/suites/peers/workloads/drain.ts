import { enqueueInBulk } from '../../../load/measure.js';
import { vacuum } from '../../../runner/databases.js';
import { Tally } from '../tally.js';
import { expectCounts, meterProcessor, perJob, type Workload } from '../workload.js';

/** The fraction of jobs left unmeasured at each end, to exclude startup and the last, partial batches. */
const MARGIN = 0.2;

export const drain = drainAt('drain', 100);
export const drainAtTen = drainAt('drain-10', 10, 0.5);

/** @param share Of the queue's `drainJobs`. */
function drainAt(name: string, concurrency: number, share = 1): Workload {
  return {
    name,
    title: `no-op handlers, concurrency ${concurrency}`,
    compared: ['jobsPerSecond'],
    async run({ queue, entrant, server, scale }) {
      const jobs = Math.max(500, Math.round(entrant.drainJobs * share * scale));
      const margin = Math.round(jobs * MARGIN);
      const total = jobs + 2 * margin;
      await enqueueInBulk(queue, total);
      await expectCounts(queue, total);
      if (entrant.server?.kind === 'postgres') await vacuum(server!.url!);
      const tally = new Tally(total);
      const measured = { startMs: 0, endMs: 0, used: undefined as number | undefined };
      let processor = () => undefined as number | undefined;
      await new Promise<void>((resolve) => {
        const worker = queue.work(concurrency, async (order) => {
          tally.note(order);
          if (tally.total === margin) {
            processor = meterProcessor(server);
            measured.startMs = performance.now();
          }
          if (tally.total === margin + jobs) {
            measured.endMs = performance.now();
            measured.used = processor();
          }
          if (tally.total === total) setImmediate(() => resolve(worker.close()));
        });
      });
      tally.expect(() => 1);
      await expectCounts(queue, 0);
      return {
        jobsPerSecond: (jobs * 1000) / (measured.endMs - measured.startMs),
        ...perJob(measured.used, jobs),
      };
    },
  };
}
