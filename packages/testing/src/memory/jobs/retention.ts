import type { ResolvedBounds, Retention } from '@holdfast/contract';
import { boundsOf, exceedsBounds, keptUntilMs, payloadBytes, retentionOf } from '@holdfast/contract/rules';
import type { MemoryJob } from './memory-job.js';

/** The result of applying the retention limits. */
export interface RetentionResult {
  readonly forgotten: ReadonlySet<MemoryJob>;
  /** The wall-clock time of the next check, or Infinity if none is needed until another job ends. */
  readonly nextMs: number;
}

/** Finds the jobs that exceed their retention limits at `wallMs`. */
export function applyRetention(jobs: readonly MemoryJob[], retention: Retention, wallMs: number): RetentionResult {
  const forgotten = new Set<MemoryJob>();
  let nextMs = Number.POSITIVE_INFINITY;
  for (const ended of endedJobs(jobs)) {
    const { shape, state } = ended[0]!;
    const bounds = boundsOf(retentionOf(retention, shape.queue), state);
    if (bounds === undefined) continue;
    nextMs = Math.min(nextMs, collectExpired(ended, bounds, wallMs, forgotten));
  }
  return { forgotten, nextMs };
}

/** Returns when the job reaches its age limit, if it has one. */
export function keptUntilMsOf({ shape, state, updatedAtMs }: MemoryJob, retention: Retention): number | undefined {
  const ageMs = boundsOf(retentionOf(retention, shape.queue), state)?.ageMs ?? null;
  return ageMs === null ? undefined : keptUntilMs(updatedAtMs, ageMs);
}

/**
 * Adds the jobs to delete to `forgotten`, and returns the time of the next check. If the clock was set back, a job that
 * seems to end in the future is deleted together with the jobs that ended after it.
 */
function collectExpired(ended: Ended, bounds: ResolvedBounds, wallMs: number, forgotten: Set<MemoryJob>): number {
  const { ageMs } = bounds;
  const until = (atMs: number) => (ageMs === null ? Number.POSITIVE_INFINITY : keptUntilMs(atMs, ageMs));
  let bytes = ended.reduce((sum, job) => sum + bytesOf(job), 0);
  for (const [index, job] of ended.entries()) {
    const isOver = exceedsBounds(bounds, ended.length - index, bytes);
    const inFuture = job.updatedAtMs > wallMs;
    if (!isOver && !inFuture && until(job.updatedAtMs) > wallMs) return until(job.updatedAtMs);
    bytes -= bytesOf(job);
    if (isOver || !inFuture) for (const earlier of ended.slice(0, index + 1)) forgotten.add(earlier);
  }
  return ended.every((job) => forgotten.has(job)) ? Number.POSITIVE_INFINITY : until(wallMs);
}

type Ended = readonly MemoryJob[];

/** Groups finished jobs by queue and state, in the order in which they ended. */
function endedJobs(jobs: readonly MemoryJob[]): Ended[] {
  const ended = jobs.filter((job) => job.endedNumber !== undefined).sort((one, other) => endOf(one) - endOf(other));
  const byState = [...Map.groupBy(ended, ({ state }) => state).values()];
  return byState.flatMap((ofState) => [...Map.groupBy(ofState, ({ shape }) => shape.queue).values()]);
}

function endOf({ endedNumber = 0 }: MemoryJob): number {
  return endedNumber;
}

/** A lost result counts as one byte, as in the other stores. */
function bytesOf({ payload, result, resultLost }: MemoryJob): number {
  return payloadBytes(result === undefined ? [payload] : [payload, result]) + (resultLost ? 1 : 0);
}
