import { setTimeout as pause } from 'node:timers/promises';
import { drainAll, enqueueInBulk } from '../../../load/measure.js';
import { processorTime } from '../../../runner/processor-time.js';
import type { BenchCase } from '../bench-case.js';
import { own } from '../targets.js';

/**
 * V8 runs one garbage collection per thread 7 to 16 seconds after activity stops. Waiting keeps it out of the result.
 */
const SETTLE_MS = 20_000;
/** Long enough that the cost of reading CPU times (1 to 2 ms) is negligible. */
const IDLE_MS = 30_000;

/** CPU use of a store and a worker after they have processed all jobs. */
export const idle: BenchCase = {
  name: 'idle',
  title: 'an idle store and worker',
  peers: ['holdfast'],
  jobs: 5000,
  targets: [{ title: 'idle: CPU ms per second', atMost: 1, figure: own('cpuMsPerSecond') }],
  async run({ open, jobs }) {
    const peer = await open();
    await enqueueInBulk(peer, jobs);
    await drainAll(peer, jobs, 100);
    const worker = peer.work(100, async () => {});
    await pause(SETTLE_MS);
    const before = processorTime();
    await pause(IDLE_MS);
    const after = processorTime();
    await worker.close();
    await peer.close();
    return { cpuMsPerSecond: (after.process - before.process) / IDLE_MS };
  },
};
