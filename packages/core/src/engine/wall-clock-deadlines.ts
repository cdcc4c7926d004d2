import type { Clock } from '@holdfast/contract';
import type { JobTable } from '../state/jobs/job-table.js';

/** A wait for the wall clock is cut to this, so that a clock that was set is noticed. */
const WALL_WAIT_MS_MAX = 60_000;
/** Nobody waits for jobs to be forgotten, and most stores have some that will be: such a wait wakes an idle store less often. */
const FORGET_WAIT_MS_MAX = 3_600_000;

/** Jobs that become due are made ready this many at a time. */
export const DUE_BATCH = 10_000;

/** Makes ready all jobs that are due and ends all pauses that are over. No record says either, so a replay leaves both undone. */
export function letTimePass(table: JobTable, nowMs: number): void {
  for (let moved = DUE_BATCH; moved === DUE_BATCH; ) moved = table.due(nowMs, DUE_BATCH);
  table.pauses.endDue(nowMs);
}

/** Monotonic time at which to look at the wall clock again; Infinity when nothing waits for a time of it. */
export function nextWallMs(table: JobTable, clock: Clock): number {
  const { expiries, pauses, ended, keys } = table;
  const { scheduled } = table.waiting;
  const awaitedMs = Math.min(scheduled.nextMs, expiries.nextMs, pauses.nextEndMs);
  return Math.min(
    waitUntil(awaitedMs, WALL_WAIT_MS_MAX, clock),
    waitUntil(ended.dues.nextMs, FORGET_WAIT_MS_MAX, clock),
    waitUntil(keys.nextSweepMs, FORGET_WAIT_MS_MAX, clock),
  );
}

function waitUntil(wallMs: number, waitMsMax: number, clock: Clock): number {
  if (wallMs === Number.POSITIVE_INFINITY) return wallMs;
  return clock.monotonicMs() + Math.min(Math.max(wallMs - clock.now(), 0), waitMsMax);
}
