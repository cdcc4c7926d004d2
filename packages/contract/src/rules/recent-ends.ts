import type { Clock } from '../clock.js';
import type { JobEnd, Payload } from '../job.js';
import { completedEnd } from './end-waiters.js';

const KEPT_MS = 10_000;
/** Several times as many jobs as one call can enqueue. */
const ENDS_MAX = 32_768;
/** The total length of results and errors. One ack call can carry this much. */
const LENGTH_MAX = 16 * 1024 * 1024;

/**
 * Remembers how the latest jobs ended, because retention can delete a job before the `waitForEnd` that follows its
 * enqueue has reached the store. Every job is recorded and few are looked up, so this is a ring of parallel arrays
 * without an index, and it keeps no object for an ordinary completion.
 */
export class RecentEnds<Key> {
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  readonly #keys: Key[] = [];
  readonly #queues: string[] = [];
  readonly #timesMs: number[] = [];
  readonly #results: (Payload | undefined)[] = [];
  /** Holds the whole `JobEnd` of each job that did not end with an ordinary completion. */
  readonly #otherEnds: (JobEnd | undefined)[] = [];
  #oldest = 0;
  #size = 0;
  #length = 0;

  constructor(clock: Pick<Clock, 'monotonicMs'>) {
    this.#clock = clock;
  }

  /** Supersedes any earlier end of the job. Record a removal as `missing`. */
  record(key: Key, queue: string, end: JobEnd): void {
    if (this.#size === ENDS_MAX) this.#dropOldest();
    const at = (this.#oldest + this.#size++) % ENDS_MAX;
    const isOrdinary = end.state === 'completed' && !end.resultLost;
    this.#keys[at] = key;
    this.#queues[at] = queue;
    this.#timesMs[at] = this.#clock.monotonicMs();
    this.#results[at] = isOrdinary ? end.result : undefined;
    this.#otherEnds[at] = isOrdinary ? undefined : end;
    this.#length += this.#lengthAt(at);
    while (this.#length > LENGTH_MAX) this.#dropOldest();
  }

  find(key: Key, queue: string): JobEnd | undefined {
    this.expire();
    for (let offset = this.#size - 1; offset >= 0; offset--) {
      const at = (this.#oldest + offset) % ENDS_MAX;
      if (this.#keys[at] !== key) continue;
      return this.#queues[at] === queue ? (this.#otherEnds[at] ?? completedEnd(this.#results[at], false)) : undefined;
    }
    return undefined;
  }

  /** Frees the results and errors of old ends. */
  expire(): void {
    if (this.#size === 0) return;
    const fromMs = this.#clock.monotonicMs() - KEPT_MS;
    while (this.#size > 0 && this.#timesMs[this.#oldest]! < fromMs) this.#dropOldest();
  }

  #dropOldest(): void {
    const at = this.#oldest;
    this.#length -= this.#lengthAt(at);
    this.#results[at] = undefined;
    this.#otherEnds[at] = undefined;
    this.#oldest = (at + 1) % ENDS_MAX;
    this.#size--;
  }

  #lengthAt(at: number): number {
    const end = this.#otherEnds[at];
    const error = end !== undefined && 'lastError' in end ? end.lastError : undefined;
    return error === undefined ? (this.#results[at]?.length ?? 0) : error.message.length + (error.stack?.length ?? 0);
  }
}
