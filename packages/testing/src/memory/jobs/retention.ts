import type { ResolvedBounds, Retention } from '@holdfast/contract';
import {
  boundsOf,
  entryBytesOf,
  exceedsBounds,
  keptUntilMs,
  payloadBytes,
  retentionOf,
} from '@holdfast/contract/rules';
import type { MemoryJob } from './memory-job.js';

/** The result of applying the limits of one queue and state. */
export interface RetentionResult {
  readonly forgotten: readonly MemoryJob[];
  /** The wall-clock time of the next check, or Infinity if none is needed until another job ends. */
  readonly nextMs: number;
}

/** The finished jobs of one queue and state, in the order in which they ended. */
export class EndedJobs {
  readonly #jobs = new Set<MemoryJob>();
  #bytes = 0;

  /** Groups finished jobs by queue and state. */
  static of(jobs: readonly MemoryJob[]): EndedJobs[] {
    const groups = new Map<string, EndedJobs>();
    for (const job of jobs.toSorted((one, other) => one.endedNumber! - other.endedNumber!))
      groups.getOrInsertComputed(`${job.state} ${job.shape.queue}`, () => new EndedJobs()).add(job);
    return [...groups.values()];
  }

  add(job: MemoryJob): void {
    this.#jobs.add(job);
    this.#bytes += bytesOf(job);
  }

  delete(job: MemoryJob): void {
    if (this.#jobs.delete(job)) this.#bytes -= bytesOf(job);
  }

  /** The oldest jobs, without which `count` are left. */
  beyond(count: number): MemoryJob[] {
    return this.#jobs
      .values()
      .take(Math.max(0, this.#jobs.size - count))
      .toArray();
  }

  /**
   * Finds the jobs that exceed their limits at `wallMs`. If the clock was set back, a job that seems to end in the
   * future is deleted together with the jobs that ended after it.
   */
  due(retention: Retention, wallMs: number): RetentionResult {
    const [oldest] = this.#jobs;
    if (oldest === undefined) return { forgotten: [], nextMs: Number.POSITIVE_INFINITY };
    const bounds = boundsOfJob(oldest, retention)!;
    const until = (atMs: number) =>
      bounds.ageMs === null ? Number.POSITIVE_INFINITY : keptUntilMs(atMs, bounds.ageMs);
    let [left, kept, bytes] = [this.#jobs.size, this.#jobs.size, this.#bytes];
    for (const job of this.#jobs) {
      const isOver = exceedsBounds(bounds, left--, bytes);
      const inFuture = job.updatedAtMs > wallMs;
      const nextMs = until(job.updatedAtMs);
      if (!isOver && !inFuture && nextMs > wallMs) return { forgotten: this.beyond(kept), nextMs };
      bytes -= bytesOf(job);
      if (isOver || !inFuture) kept = left;
    }
    return { forgotten: this.beyond(kept), nextMs: kept === 0 ? Number.POSITIVE_INFINITY : until(wallMs) };
  }
}

/** Returns `undefined` for an unfinished job. */
export function boundsOfJob({ shape, state }: MemoryJob, retention: Retention): ResolvedBounds | undefined {
  return boundsOf(retentionOf(retention, shape.queue), state);
}

/** Returns when the job reaches its age limit, if it has one. */
export function keptUntilMsOf(job: MemoryJob, retention: Retention): number | undefined {
  const ageMs = boundsOfJob(job, retention)?.ageMs ?? null;
  return ageMs === null ? undefined : keptUntilMs(job.updatedAtMs, ageMs);
}

/** A lost result counts as one byte, as in the other stores. */
function bytesOf({ payload, result, resultLost, runMeta }: MemoryJob): number {
  const bytes = payloadBytes(result === undefined ? [payload] : [payload, result]);
  return bytes + (resultLost ? 1 : 0) + entryBytesOf(runMeta);
}
