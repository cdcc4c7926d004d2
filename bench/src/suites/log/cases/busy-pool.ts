import { pbkdf2 } from 'node:crypto';
import { enqueueSequentially, latencyPercentiles } from '../../../load/measure.js';
import type { BenchCase } from '../bench-case.js';
import { own } from '../targets.js';

const HASHES = 4;
const ROUNDS = 100_000;

/** Saturates Node's thread pool with hashing, to show that the log's I/O does not queue behind it. */
export const busyPool: BenchCase = {
  name: 'busy-pool',
  title: 'enqueue, one at a time, thread pool saturated',
  peers: ['holdfast', 'bare'],
  jobs: 3000,
  targets: [
    { title: 'thread pool saturated: p99, ms', atMost: 5, figure: own('p99Ms') },
    { title: 'thread pool saturated: p50 / baseline p50', atMost: 2, figure: own('p50Ms', 'otherP50Ms') },
  ],
  async run({ open, jobs }) {
    const peer = await open();
    await enqueueSequentially(peer, jobs / 3);
    const without = latencyPercentiles(await enqueueSequentially(peer, jobs));
    let stopped = false;
    const hash = () => {
      if (!stopped) pbkdf2('password', 'salt', ROUNDS, 64, 'sha512', hash);
    };
    for (let number = 0; number < HASHES; number++) hash();
    await enqueueSequentially(peer, jobs / 10);
    const loaded = latencyPercentiles(await enqueueSequentially(peer, jobs));
    stopped = true;
    await peer.close();
    return { ...loaded, otherP50Ms: without.p50Ms, otherP99Ms: without.p99Ms };
  },
};
