/** Turns stored schedules into what callers and operators see. */
import type { Schedule, ScheduleDetail, ScheduleStatus, ScheduleWarning } from '@holdfast/contract';
import { withoutMeta } from '@holdfast/contract/internal';
import { canEvaluate, firstTicks } from './calendar/calendar.js';
import { timingWarnings } from './calendar/timing-warnings.js';
import { withoutUndefined } from './schedule-options.js';
import type { ScheduleRecord } from './storage/schedule-record.js';
import { openTicksOf, runsLeft } from './ticks.js';

const OVERDUE_MS = 60_000;
const SKIPPED_TICKS_MIN = 3;
const NEXT_TICKS = 10;

/** Whether the schedule can have a warning without appearing in the due list. */
export function mayNeedAttention({ declared, delayed, skippedInRow }: ScheduleRecord): boolean {
  return declared || delayed !== undefined || skippedInRow >= SKIPPED_TICKS_MIN;
}

/** @param isUndeclared Whether it was declared, but no running process declares it. */
export function toSchedule(record: ScheduleRecord, nowMs: number, isUndeclared: boolean): Schedule {
  const { queue, key, timing, policy, job, declared, createdAtMs, counts, outcomes, actions } = record;
  const { nextAtMs, paused, delayed } = record;
  return {
    ...{ queue, key, timing, policy, job: withoutMeta(job), declared, createdAtMs, counts, outcomes, actions },
    ...withoutUndefined({ nextAtMs, paused, waitingFor: delayed?.jobId }),
    status: isUndeclared ? 'undeclared' : statusOf(record),
    warnings: isUndeclared ? [{ kind: 'undeclared' }] : warningsOf(record, nowMs),
  };
}

export function toDetail(record: ScheduleRecord, nowMs: number, isUndeclared: boolean): ScheduleDetail {
  const afterMs = Math.max(nowMs, record.lastTickAtMs ?? 0, (record.nextAtMs ?? 0) - 1);
  const count = Math.min(NEXT_TICKS, runsLeft(record));
  const { timing } = record;
  const schedule = toSchedule(record, nowMs, isUndeclared);
  if (!canEvaluate(timing)) return { ...schedule, nextTicks: [] };
  const nextTicks = firstTicks(openTicksOf(record), afterMs, Number.POSITIVE_INFINITY, count);
  const warnings = timingWarnings(timing);
  return { ...schedule, nextTicks, ...(warnings.length > 0 && { timingWarnings: warnings }) };
}

function statusOf({ paused, nextAtMs }: ScheduleRecord): ScheduleStatus {
  if (paused !== undefined) return 'paused';
  return nextAtMs === undefined ? 'finished' : 'active';
}

function warningsOf({ nextAtMs, skippedInRow, outcomes }: ScheduleRecord, nowMs: number): ScheduleWarning[] {
  if (nextAtMs === undefined) return [];
  const warnings: ScheduleWarning[] = [];
  if (nowMs - nextAtMs > OVERDUE_MS) warnings.push({ kind: 'overdue', dueAtMs: nextAtMs });
  const skipped = outcomes.find((outcome) => outcome.kind === 'skipped');
  if (skipped !== undefined && skippedInRow >= SKIPPED_TICKS_MIN) {
    warnings.push({ kind: 'skipping', ticks: skippedInRow, jobId: skipped.previousJobId });
  }
  return warnings;
}
