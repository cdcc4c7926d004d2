import { DAY_MS } from '../calendar/zone.js';
import { replanned } from '../changes.js';
import { HOUR_MS } from '../storage/schedule-notes.js';
import type { ScheduleRecord } from '../storage/schedule-record.js';
import type { ScheduleTable, StoredSchedule } from '../storage/schedule-table.js';

const PAGE_SCHEDULES = 250;
const REPLANNED_BY = { actor: 'holdfast', reason: 'The clock was set back by more than a day.' } as const;

/**
 * Plans again the schedules that were last planned or handled over a day in the future. They would otherwise wait until
 * the wrong time came round. The scan runs only if a write was recorded for an hour that far ahead.
 * @returns the number of schedules that were planned again
 */
export async function replanAfterClockReset(table: ScheduleTable, nowMs: number): Promise<number> {
  const hours = await table.notes.hours();
  const future = hours.filter((hourMs) => hourMs + HOUR_MS > nowMs + DAY_MS);
  let count = 0;
  if (future.length > 0) {
    for await (const page of table.all(PAGE_SCHEDULES)) count += await replan(table, page.schedules, page.nowMs);
  }
  // The newest of the other notes stays: the clock may yet turn out to be wrong now.
  const superseded = hours.slice(0, hours.length - future.length).slice(0, -1);
  await table.notes.deleteHours([...superseded, ...future]);
  return count;
}

async function replan(table: ScheduleTable, schedules: readonly StoredSchedule[], atMs: number): Promise<number> {
  const ahead = schedules.filter(({ record }) => isAhead(record, atMs));
  if (ahead.length === 0) return 0;
  const changes = ahead.map((before) => ({ before, ...replanned(before.record, { ...REPLANNED_BY, atMs }) }));
  if ((await table.save(changes, atMs)) !== undefined) return ahead.length;
  const again = await table.get(ahead.map(({ id }) => id));
  return replan(table, again.schedules, again.nowMs);
}

function isAhead({ lastTickAtMs = 0, plannedAtMs }: ScheduleRecord, nowMs: number): boolean {
  return Math.max(lastTickAtMs, plannedAtMs) > nowMs + DAY_MS;
}
