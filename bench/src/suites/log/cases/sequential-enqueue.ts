import { enqueueSequentially, latencyPercentiles, throughput } from '../../../load/measure.js';
import type { BenchCase } from '../bench-case.js';
import { times } from '../targets.js';

/** One producer that awaits each enqueue before starting the next. */
export const sequentialEnqueue: BenchCase = {
  name: 'sequential-enqueue',
  title: 'enqueue, one at a time',
  peers: ['holdfast', 'bare', 'sqlite'],
  jobs: 5000,
  targets: [{ title: 'single enqueue: p50 / bare', atMost: 1.3, figure: times('p50Ms', 'bare') }],
  async run({ open, jobs }) {
    const peer = await open();
    const latenciesMs: number[] = [];
    const metrics = await throughput(jobs, async (count) => {
      latenciesMs.length = 0;
      await enqueueSequentially(peer, count, latenciesMs);
    });
    await peer.close();
    return { ...metrics, ...latencyPercentiles(latenciesMs) };
  },
};
