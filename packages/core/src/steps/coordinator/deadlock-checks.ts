import type { JobId, JobStore } from '@holdfast/contract';
import { SpawnCycles } from '../spawn-cycles.js';
import type { WaitingJob, WakeUps } from './waiting-jobs.js';

/** Most waits end before their first check. */
const FIRST_CHECK_MS = 1000;
const PAUSE_MS_MAX = 600_000;

/** Wakes one parent of each cycle, which confirms it and dies. A search is costly, so its pauses grow with the wait. */
export class DeadlockChecks {
  readonly #store: JobStore;
  /** By flow. */
  #dueAtMs = new Map<string, number>();

  constructor(store: JobStore) {
    this.#store = store;
  }

  /** @param parents All jobs that are waiting for spawned jobs. */
  async run(parents: readonly WaitingJob[], wakeUps: WakeUps): Promise<void> {
    const cycles = new SpawnCycles(this.#store);
    const inCycles = new Set<JobId>();
    const next = new Map<string, number>();
    for (const parent of parents) {
      const { entry, waiter, nowMs } = parent;
      const dueAtMs = this.#dueAtMs.get(entry.key) ?? waiter.atMs + FIRST_CHECK_MS;
      const isDue = dueAtMs <= nowMs && !inCycles.has(waiter.jobId);
      next.set(entry.key, isDue ? nowMs + Math.min(nowMs - waiter.atMs, PAUSE_MS_MAX) : dueAtMs);
      const cycle = isDue ? await cycles.through(waiter, nowMs - waiter.atMs) : undefined;
      if (cycle === undefined) continue;
      for (const id of cycle) inCycles.add(id);
      wakeUps.wake(parent);
    }
    this.#dueAtMs = next;
  }
}
