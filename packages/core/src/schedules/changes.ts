/** How definitions and operator actions change a schedule. No I/O. */
import { isDeepStrictEqual } from 'node:util';
import type { ActionOrigin, ScheduleAction } from '@holdfast/contract';
import { calendarOf, canEvaluate } from './calendar/calendar.js';
import { type TimeRange, uncovered } from './calendar/time-ranges.js';
import { type ScheduleDraft, TIME_MS_MAX } from './schedule-options.js';
import { definitionHash, NEW_JOB, type ScheduleRecord, unlessEmpty } from './storage/schedule-record.js';
import {
  type DueRecord,
  handleDueTicks,
  isDue,
  jobFor,
  keepDueTicks,
  openTicksOf,
  type PreviousJobs,
  runsLeft,
  type ScheduleChange,
  withOutcomes,
} from './ticks.js';

/** A draft, and whether it comes from a declaration. */
export type Definition = ScheduleDraft & Pick<ScheduleRecord, 'declared'>;

/** Who changes a schedule, and when by the store's clock. */
export type Origin = ActionOrigin & { readonly atMs: number };

const ACTIONS_KEPT = 10;
const EARLIER_JOBS_MAX = 100;
const ALL_TIME: TimeRange = [0, TIME_MS_MAX];
const NO_TICKS = { enqueued: 0, skipped: 0, missed: 0 } as const;

export function hasDefinition(record: ScheduleRecord, definition: Definition): boolean {
  const factsOf = ({ declared, job }: Definition) => [declared, job.levels, job.meta, job.backoff?.jitter];
  return (
    isDeepStrictEqual(factsOf(record), factsOf(definition)) && definitionHash(record) === definitionHash(definition)
  );
}

export function created(definition: Definition, origin: Origin): ScheduleChange {
  const { atMs } = origin;
  const history = { counts: NO_TICKS, skippedInRow: 0, outcomes: [], actions: [] };
  const record = { ...definition, ...history, createdAtMs: atMs, plannedAtMs: atMs };
  return { record: withAction(planned(record, atMs), { kind: 'create', ...origin }) };
}

/**
 * New timing applies immediately, after any due tick was handled under the old definition. Other changes keep the next
 * tick.
 */
export function redefined(
  before: ScheduleRecord,
  definition: Definition,
  origin: Origin,
  previous: PreviousJobs,
): ScheduleChange {
  const { atMs } = origin;
  const keepsTiming = isDeepStrictEqual(before.timing, definition.timing);
  const handled = keepsTiming ? { record: before } : endTiming(before, definition, atMs, previous);
  const renamedAfter = before.job.name === definition.job.name ? before.renamedAfter : lastJobOf(handled);
  const counts = startsOver(handled.record, definition, atMs) ? NO_TICKS : handled.record.counts;
  const record = { ...handled.record, ...definition, counts, renamedAfter, delayed: undefined, earlierJob: undefined };
  const keepsTick = runsLeft(record) > 0 && (keepsTiming ? record.nextAtMs !== undefined : isDue(record, atMs));
  const next = keepsTick ? { ...record, plannedAtMs: keepsTiming ? record.plannedAtMs : atMs } : planned(record, atMs);
  return { ...handled, record: withAction(next, { kind: 'update', ...origin }) };
}

/** Ticks that are already due count as missed. */
export function paused(before: ScheduleRecord, origin: Origin): ScheduleChange {
  const { atMs, ...by } = origin;
  const record = hasDueTicks(before, atMs) ? keepDueTicks(before, atMs, 0) : before;
  const next = planned({ ...record, paused: { ...by, sinceMs: atMs } }, atMs);
  return { record: withAction(next, { kind: 'pause', ...origin }) };
}

export function resumed(record: ScheduleRecord, origin: Origin): ScheduleChange {
  const next = planned({ ...record, paused: undefined, skippedInRow: 0 }, origin.atMs);
  return { record: withAction(next, { kind: 'resume', ...origin }) };
}

/** Enqueues a job outside the ticks. Later ticks treat it as a previous job. */
export function runNow(
  record: ScheduleRecord,
  origin: Origin,
  { liveJob, dormantJobIds }: PreviousJobs,
): ScheduleChange {
  const earlierJobIds = liveJob && [liveJob.id, ...(liveJob.others ?? [])].slice(-EARLIER_JOBS_MAX);
  const { atMs } = origin;
  const next = withOutcomes({ ...record, earlierJobIds, dormantJobIds }, [
    { kind: 'manual', tickAtMs: atMs, atMs, jobId: NEW_JOB },
  ]);
  return { record: withAction(next, { kind: 'runNow', ...origin }), jobs: [jobFor(record, atMs)] };
}

/** Forgets the ticks that were handled while the clock was wrong. */
export function replanned(record: ScheduleRecord, origin: Origin): ScheduleChange {
  const forgotten = { lastTickAtMs: undefined, missedRanges: undefined, handledRanges: undefined };
  const next = planned({ ...record, ...forgotten }, origin.atMs);
  return { record: withAction(next, { kind: 'replan', ...origin }) };
}

/**
 * Returns to the ticks that were counted as missed, and lie ahead because the clock was set back. No other tick gets a
 * second chance, because the new time may be the wrong one.
 * @returns `undefined` if there is no such tick
 */
export function rewound(record: ScheduleRecord, origin: Origin): ScheduleRecord | undefined {
  const { atMs } = origin;
  const { missedRanges = [], handledRanges = [], lastTickAtMs = 0, plannedAtMs, nextAtMs } = record;
  const passedMs = Math.min(Math.max(lastTickAtMs, plannedAtMs), (nextAtMs ?? Number.POSITIVE_INFINITY) - 1);
  // The complement of the complement has no overlaps, so a clock that jumps often does not make the list grow.
  const handled = uncovered(
    ALL_TIME,
    uncovered(ALL_TIME, [...handledRanges, ...uncovered([atMs, passedMs], missedRanges)]),
  );
  const next: ScheduleRecord = {
    ...record,
    lastTickAtMs: undefined,
    handledRanges: unlessEmpty(handled),
    missedRanges: missedRanges.flatMap((range) => uncovered(range, [[atMs, passedMs]])),
  };
  const firstMs = openTicksOf(next)(atMs);
  if (firstMs === undefined || firstMs > passedMs) return undefined;
  return withAction(planned(next, atMs), { kind: 'replan', ...origin });
}

export function withAction(record: ScheduleRecord, action: ScheduleAction): ScheduleRecord {
  return { ...record, actions: [action, ...record.actions].slice(0, ACTIONS_KEPT) };
}

/**
 * Whether `runsMax` counts from zero again: the timing is new, and the schedule has finished or would finish without a
 * run. Moving only the end continues the same series of ticks.
 */
function startsOver(record: ScheduleRecord, { timing, policy }: Definition, nowMs: number): boolean {
  if (policy.runsMax === undefined) return false;
  if (isDeepStrictEqual({ ...record.timing, endAtMs: 0 }, { ...timing, endAtMs: 0 })) return false;
  if (runsLeft(record) <= 0 || runsLeft({ ...record, policy }) <= 0) return true;
  return canEvaluate(record.timing) && calendarOf(record.timing)(nowMs) === undefined;
}

function lastJobOf({ record, jobs }: ScheduleChange): ScheduleRecord['renamedAfter'] {
  const jobId = jobs === undefined ? record.lastJobId : NEW_JOB;
  const tickAtMs = record.outcomes.find((outcome) => 'jobId' in outcome)?.tickAtMs ?? record.lastTickAtMs;
  return jobId === undefined || tickAtMs === undefined ? undefined : { jobId, tickAtMs };
}

/** Handles the due ticks of a timing that is being replaced. Those that must wait for their turn stay due. */
function endTiming(before: ScheduleRecord, next: Definition, nowMs: number, previous: PreviousJobs): ScheduleChange {
  if (!hasDueTicks(before, nowMs)) return { record: before };
  // A call replaces a declared schedule only if no process declares it, and such a schedule must not enqueue its job.
  if (before.declared && !next.declared) return { record: keepDueTicks(before, nowMs, 0) };
  const handled = handleDueTicks(before, nowMs, previous);
  if (!isDue(handled.record, nowMs)) return handled;
  return { ...handled, record: keepDueTicks(handled.record, nowMs, before.policy.missedMax ?? 1) };
}

/** A schedule that this process cannot evaluate can still be paused or redefined. */
function hasDueTicks(record: ScheduleRecord, nowMs: number): record is DueRecord {
  return isDue(record, nowMs) && canEvaluate(record.timing);
}

/** Makes the first tick after `nowMs` the next one. */
function planned(record: ScheduleRecord, nowMs: number): ScheduleRecord {
  const isRunning = record.paused === undefined && runsLeft(record) > 0;
  const nextAtMs = isRunning ? openTicksOf(record)(Math.max(nowMs, record.lastTickAtMs ?? 0)) : undefined;
  return { ...record, nextAtMs, carriedTicks: undefined, plannedAtMs: nowMs, delayed: undefined };
}
