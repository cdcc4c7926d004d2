import { setTimeout as pause } from 'node:timers/promises';
import { enqueueInBulk } from '../../load/measure.js';
import { makeOrder, type Order } from '../../load/order.js';
import { type ComparedQueue, expectCounts, type QueueStorage } from '../../peers/compared-queue.js';
import type { Entrant } from '../../peers/entrant.js';
import { Tally } from '../../peers/tally.js';
import { database, vacuum } from '../../runner/databases.js';
import { timed } from '../../runner/rounds.js';

const ROUND_MS = 1000;
/** The JIT compiler needs several thousand calls, however long they take. */
const WARM_UP_JOBS = 3000;
/** The fraction of a drain left unmeasured at each end, to exclude startup and the last, partial batches. */
const MARGIN = 0.2;

interface Setup extends QueueStorage {
  readonly queue: ComparedQueue;
  readonly entrant: Entrant;
  /** Multiplies durations and job counts. */
  readonly scale: number;
}

export interface Workload {
  /** The speed of a disk or a virtual core drifts within seconds, so short turns make a ratio more stable. */
  readonly turnsPerRound: number;
  /** Warms up, and returns a function that runs one turn and returns its jobs per second. */
  start(setup: Setup): Promise<() => Promise<number>>;
}

export const oneAtATime = enqueues(1, 5, (queue, next) => queue.enqueue(next()));
export const inFlight = enqueues(1000, 1, (queue, next) => queue.enqueue(next()));
export const inBulk = enqueues(1, 1, (queue, next) => queue.enqueueMany(Array.from({ length: 1000 }, next)));

/** A round lasts a fixed time, because the queues differ a hundredfold in speed. */
function enqueues(
  producers: number,
  turnsPerRound: number,
  enqueue: (queue: ComparedQueue, next: () => Order) => Promise<unknown>,
): Workload {
  return {
    turnsPerRound,
    async start(setup) {
      const { queue, scale } = setup;
      let jobs = 0;
      const turn = async () => {
        const [first, endMs] = [jobs, performance.now() + (ROUND_MS * scale) / turnsPerRound];
        const produce = async () => {
          do await enqueue(queue, () => makeOrder(jobs++));
          while (performance.now() < endMs);
        };
        const ms = await timed(() => Promise.all(Array.from({ length: producers }, produce)));
        await expectCounts(queue, jobs);
        return ((jobs - first) * 1000) / ms;
      };
      while (jobs < WARM_UP_JOBS * scale) await turn();
      await analyze(setup);
      return turn;
    },
  };
}

/** @param share The size of each backlog, as a fraction of the queue's `drainJobs`. */
export function drainAt(concurrency: number, share: number): Workload {
  return {
    turnsPerRound: 1,
    async start(setup) {
      const jobs = Math.max(500, Math.round(setup.entrant.drainJobs * share * setup.scale));
      const turn = () => drain(setup, jobs, concurrency);
      for (let done = 0; done < WARM_UP_JOBS * setup.scale; done += jobs) await turn();
      return turn;
    },
  };
}

async function drain(setup: Setup, jobs: number, concurrency: number): Promise<number> {
  const { queue } = setup;
  const margin = Math.round(jobs * MARGIN);
  const total = jobs + 2 * margin;
  await enqueueInBulk(queue, total);
  await expectCounts(queue, total);
  await analyze(setup);
  const tally = new Tally(total);
  let [startMs, endMs] = [0, 0];
  const worker = queue.work(concurrency, async (order) => {
    tally.note(order);
    if (tally.total === margin) startMs = performance.now();
    if (tally.total === margin + jobs) endMs = performance.now();
  });
  // Stopping graphile-worker does not wait for its last completions.
  while (tally.total < total || (await queue.counts()).unfinished > 0) await pause(20);
  await worker.close();
  tally.expect(() => 1);
  await expectCounts(queue, 0);
  return (jobs * 1000) / (endMs - startMs);
}

/** Without this, a queue may keep the query plans that it made for empty tables. */
async function analyze({ entrant, server }: Setup): Promise<void> {
  if (entrant.server?.kind === 'postgres') await vacuum(server!.url!);
  if (entrant.server?.kind === 'mysql') await database('mysql', server!.url!).analyze(server!.schema!);
}
