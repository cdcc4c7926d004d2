import { canEvaluate } from '../calendar/calendar.js';
import { DAY_MS } from '../calendar/zone.js';
import { replanned, rewound } from '../changes.js';
import { periodOf } from '../storage/schedule-notes.js';
import type { ScheduleRecord } from '../storage/schedule-record.js';
import type { PendingChange, ScheduleTable, StoredSchedule } from '../storage/schedule-table.js';
import { RECHECK_MS } from '../ticks.js';

const PAGE_SCHEDULES = 250;
const REPLANNED_BY = { actor: 'holdfast', reason: 'The clock was set back.' } as const;

/**
 * Plans again the schedules that would wait until a time that the clock has already shown. The scan runs only if a
 * write was recorded for a time in the future, so it does not matter which processes ran when the clock was set back.
 * @returns the number of schedules that were planned again
 */
export async function replanAfterClockReset(table: ScheduleTable, nowMs: number): Promise<number> {
  const periods = await table.notes.periods();
  const newestMs = periods.at(-1) ?? 0;
  let count = 0;
  if (newestMs > nowMs) {
    for await (const page of table.all(PAGE_SCHEDULES)) count += await replan(table, page.schedules, page.nowMs);
  }
  // One note stays, because the clock may yet turn out to be wrong now.
  await table.notes.replacePeriods(periods, Math.min(newestMs, periodOf(nowMs)));
  return count;
}

async function replan(table: ScheduleTable, schedules: readonly StoredSchedule[], atMs: number): Promise<number> {
  const changes: PendingChange[] = [];
  for (const before of schedules) {
    const record = canEvaluate(before.record.timing) ? await corrected(table, before.record, atMs) : undefined;
    if (record !== undefined) changes.push({ before, record });
  }
  if (changes.length === 0 || (await table.save(changes, atMs)) !== undefined) return changes.length;
  const again = await table.get(changes.map(({ before }) => before!.id));
  return replan(table, again.schedules, again.nowMs);
}

/** @returns `undefined` if the schedule needs no change */
async function corrected(
  table: ScheduleTable,
  record: ScheduleRecord,
  atMs: number,
): Promise<ScheduleRecord | undefined> {
  const { lastTickAtMs = 0, plannedAtMs, delayed, lastJobId, dormantJobIds = [] } = record;
  const origin = { ...REPLANNED_BY, atMs };
  const aheadMs = Math.max(lastTickAtMs, plannedAtMs) - atMs;
  const next = aheadMs > DAY_MS ? replanned(record, origin).record : aheadMs > 0 ? rewound(record, origin) : undefined;
  if (next === undefined)
    return delayed && delayed.untilMs > atMs + RECHECK_MS.max ? { ...record, delayed: undefined } : undefined;
  // A delay does not move with the clock, so a job that waits for its jitter or backoff would block all these ticks.
  if (lastJobId === undefined || (await table.hasSteps(lastJobId))) return next;
  return { ...next, lastJobId: undefined, dormantJobIds: [lastJobId, ...dormantJobIds] };
}
