import type { JobId, JobStore } from '@holdfast/contract';

/** Further schedules rely on their recheck time. */
const WAITS_MAX = 1000;

/** Watches the jobs that ticks are waiting for, so that a tick is handled as soon as its job ends. */
export class AwaitedJobs {
  /** The ids of the schedules whose job has ended. The scheduler removes those that it has handled. */
  readonly ended = new Set<string>();
  readonly #store: Pick<JobStore, 'waitForEnd'>;
  readonly #onEnded: () => void;
  readonly #waits = new Map<JobId, AbortController>();

  constructor(store: Pick<JobStore, 'waitForEnd'>, onEnded: () => void) {
    this.#store = store;
    this.#onEnded = onEnded;
  }

  watch(scheduleId: string, queue: string, jobId: JobId): void {
    if (this.#waits.has(jobId) || this.#waits.size >= WAITS_MAX) return;
    const wait = new AbortController();
    this.#waits.set(jobId, wait);
    const wake = () => {
      this.ended.add(scheduleId);
      this.#onEnded();
    };
    // If the wait fails, the schedule is checked again at its recheck time.
    void this.#store
      .waitForEnd(queue, jobId, wait.signal)
      .then(wake, () => undefined)
      .finally(() => this.#waits.delete(jobId));
  }

  stop(): void {
    for (const wait of this.#waits.values()) wait.abort();
  }
}
