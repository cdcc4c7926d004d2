import { enqueueInBulk, throughput } from '../../../load/measure.js';
import type { BenchCase } from '../bench-case.js';
import { times } from '../targets.js';

/** Sequential calls of 1,000 jobs each. */
export const bulkEnqueue: BenchCase = {
  name: 'bulk-enqueue',
  title: 'enqueueMany, 1,000 a call',
  peers: ['holdfast', 'bare', 'sqlite'],
  jobs: 200_000,
  targets: [{ title: 'bulk of 1,000 / SQLite', atLeast: 3, figure: times('jobsPerSecond', 'sqlite') }],
  async run({ open, jobs }) {
    const peer = await open();
    const metrics = await throughput(jobs, (count) => enqueueInBulk(peer, count));
    await peer.close();
    return metrics;
  },
};
