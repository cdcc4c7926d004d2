import type { JobStore, LeasedJob } from '@holdfast/contract';
import { FaultInjector, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { Queue } from '../../src/producer/queue.js';
import { Limits } from '../../src/queue-settings/limits/limits.js';

export const BY = { actor: 'ada', reason: 'a busy day' };

/** The queue `sync` on a memory store whose clock starts at 0. */
export function setUp() {
  const clock = new VirtualClock({ wallMs: 0 });
  const faults = new FaultInjector<JobStore>(memoryStore({ clock, random: new SeededRandom(1) }));
  const { store } = faults;
  const claim = (limit = 100): Promise<LeasedJob[]> =>
    store.claim({ queues: ['sync'], limit, leaseMs: 3_600_000, worker: 'tester' });
  return { clock, faults, store, claim, limits: new Limits(store), queue: new Queue('sync', { store }) };
}
