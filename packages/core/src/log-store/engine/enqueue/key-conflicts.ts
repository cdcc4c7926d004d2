import { LOG_FEATURE } from '../../log/log-record.js';
import type { Taken } from '../../state/dedupe/key-table.js';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { RecordOptions } from '../../state/records/enqueue-options.js';
import { OUTCOME } from '../../state/records/enqueue-result.js';
import type { CheckedDedupe, EngineJobs } from '../engine-calls.js';

/** The parts of a job's record that depend on the holder of its dedupe key. */
export interface JobTerms {
  readonly runAtMs: number;
  readonly options: RecordOptions | undefined;
}

/** @param holder the job that holds the dedupe key, if any */
export function outcomeOf(table: JobTable, dedupe: CheckedDedupe | undefined, holder: Taken | undefined): number {
  if (dedupe === undefined || holder === undefined) return OUTCOME.created;
  const { onConflict } = dedupe;
  if (onConflict === 'keep' || holder.isWindow || holder.state === STATE.completed) return OUTCOME.duplicate;
  if (addsFollower(table, dedupe, holder)) return OUTCOME.created;
  if (holder.state === STATE.leased) return onConflict === 'replace' ? OUTCOME.duplicate : OUTCOME.created;
  return onConflict === 'runOnceMore' ? OUTCOME.duplicate : OUTCOME.replaced;
}

/** Whether the new job must wait until the unfinished `holder` has ended. */
function addsFollower({ columns }: JobTable, { onConflict }: CheckedDedupe, { slot, state }: Taken): boolean {
  if (onConflict === 'debounce') return state === STATE.leased || columns.marks.at(slot) === 'working';
  return onConflict === 'runOnceMore' && state !== STATE.leased && columns.marks.has(slot);
}

/** The bits of `LOG_FEATURE` for the followers that `runOnceMore` may add, which the jobs' options do not show. */
export function featuresOfConflicts({ columns }: JobTable, { dedupes }: EngineJobs): number {
  const mayFollow = columns.marks.count > 0 && dedupes?.some((dedupe) => dedupe?.onConflict === 'runOnceMore');
  return mayFollow ? LOG_FEATURE.debounce : 0;
}

/**
 * Adjusts the terms of a job that is created or replaces `holder`. A follower is suspended, a replacement inherits the
 * suspension, and a debounced job starts within `delayMsMax` of the first call.
 */
export function termsAfter(
  table: JobTable,
  holder: Taken | undefined,
  dedupe: CheckedDedupe,
  asked: JobTerms,
): JobTerms {
  const debounce = asked.options?.debounce;
  const follows = holder !== undefined && addsFollower(table, dedupe, holder);
  const replaced = follows || holder?.state === STATE.leased ? undefined : holder?.slot;
  const suspended = follows || (replaced !== undefined && table.columns.suspensions.has(replaced)) ? true : undefined;
  if (debounce === undefined) return suspended ? { ...asked, options: { ...asked.options, suspended } } : asked;
  const sinceMs = (replaced === undefined ? undefined : table.debounces.sinceMsOf(replaced)) ?? debounce.sinceMs;
  const runAtMs = Math.min(asked.runAtMs, sinceMs + (dedupe.delayMsMax ?? Number.POSITIVE_INFINITY));
  return {
    runAtMs,
    options: { ...asked.options, suspended, debounce: { sinceMs, isCapped: runAtMs < asked.runAtMs } },
  };
}

/** The state to report for a duplicate. A hidden job is reported in the state that it will have once it is durable. */
export function reportedState(table: JobTable, { slot, state }: Taken, nowMs: number): number {
  const { runAtMs, suspensions } = table.columns;
  if (state === STATE.hidden) return table.firstStateOf(slot);
  return state === STATE.scheduled && runAtMs[slot]! <= nowMs && !suspensions.has(slot) ? STATE.ready : state;
}
