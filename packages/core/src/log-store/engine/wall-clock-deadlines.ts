import type { Clock } from '@holdfast/contract';
import type { JobTable } from '../state/jobs/job-table.js';

/** Waits for a wall-clock time are capped at this, so that clock changes are noticed. */
const WALL_WAIT_MS_MAX = 60_000;
/** The cap for retention deadlines. It is longer because no caller waits for them and most idle stores have one. */
const FORGET_WAIT_MS_MAX = 3_600_000;

/** Due jobs are made ready in batches of this size. */
export const DUE_BATCH = 10_000;

/** Makes all due jobs ready and ends expired pauses. Neither is logged, so a replay does not do it. */
export function letTimePass(table: JobTable, nowMs: number): void {
  for (let moved = DUE_BATCH; moved === DUE_BATCH;) moved = table.due(nowMs, DUE_BATCH);
  table.pauses.endDue(nowMs);
}

/**
 * Monotonic time of the next wall-clock deadline or check; Infinity if there is none.
 * @param limitsMs when a limit next allows a blocked job to start
 */
export function nextWallMs(table: JobTable, clock: Clock, limitsMs = Number.POSITIVE_INFINITY): number {
  const { expiries, pauses, ended, keys, requests, usage } = table;
  const { scheduled } = table.waiting;
  const awaitedMs = Math.min(scheduled.nextMs, expiries.nextMs, pauses.nextEndMs, limitsMs);
  return Math.min(
    waitUntil(awaitedMs, WALL_WAIT_MS_MAX, clock),
    waitUntil(ended.dues.nextMs, FORGET_WAIT_MS_MAX, clock),
    waitUntil(Math.min(keys.nextSweepMs, requests.nextSweepMs, usage.nextSweepMs), FORGET_WAIT_MS_MAX, clock),
  );
}

function waitUntil(wallMs: number, waitMsMax: number, clock: Clock): number {
  if (wallMs === Number.POSITIVE_INFINITY) return wallMs;
  return clock.monotonicMs() + Math.min(Math.max(wallMs - clock.now(), 0), waitMsMax);
}
