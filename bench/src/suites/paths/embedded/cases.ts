/** The measurements that compare the two queues that run inside the application: the log store and SQLite. */
import { drainAll, enqueueInBulk } from '../../../load/measure.js';
import { makeOrder } from '../../../load/order.js';
import type { Peer } from '../../../load/peer.js';
import { timed } from '../../../runner/rounds.js';

export type PeerName = 'holdfast' | 'holdfast-history' | 'holdfast-watched' | 'sqlite';

export interface BenchCase {
  readonly name: string;
  /** The number of jobs at `--scale 1`. */
  readonly jobs: number;
  /** Returns the milliseconds that the jobs took, after a warm-up. */
  run(peer: Peer, jobs: number): Promise<number>;
}

const CONCURRENCY = 100;
/** Enough jobs for the JIT compiler to optimize the measured code. */
const WARM_UP_JOBS = 50_000;
/** Extra jobs for the warm-up and for the claims still in flight when the measurement ends. */
const SPARE_JOBS = WARM_UP_JOBS + 3000;

export const sequentialEnqueue: BenchCase = {
  name: 'sequential-enqueue',
  jobs: 5000,
  async run(peer, jobs) {
    const enqueueAll = async () => {
      for (let number = 0; number < jobs; number++) await peer.enqueue(makeOrder(number));
    };
    await enqueueAll();
    return timed(enqueueAll);
  },
};

/** One worker does both the warm-up and the measurement, because a new worker would make V8 deoptimize. */
export const drain: BenchCase = {
  name: 'drain',
  jobs: 100_000,
  async run(peer, jobs) {
    await enqueueInBulk(peer, jobs + SPARE_JOBS);
    const warmUp = Math.min(WARM_UP_JOBS, jobs);
    let startMs = 0;
    await drainAll(peer, warmUp + jobs, CONCURRENCY, (count) => {
      if (count === warmUp) startMs = performance.now();
    });
    return performance.now() - startMs;
  },
};
