import type { Taken } from '../../state/dedupe/key-table.js';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { RecordOptions } from '../../state/records/enqueue-options.js';
import { OUTCOME } from '../../state/records/enqueue-result.js';
import type { CheckedDedupe } from '../engine-calls.js';

/** The parts of a job's record that depend on the holder of its dedupe key. */
export interface JobTerms {
  readonly runAtMs: number;
  readonly options: RecordOptions | undefined;
}

/** @param holder the job that holds the dedupe key, if any */
export function outcomeOf(dedupe: CheckedDedupe | undefined, holder: Taken | undefined): number {
  if (dedupe === undefined || holder === undefined) return OUTCOME.created;
  const { onConflict } = dedupe;
  if (onConflict === 'keep' || holder.isWindow || holder.state === STATE.completed) return OUTCOME.duplicate;
  if (holder.state === STATE.leased) return onConflict === 'replace' ? OUTCOME.duplicate : OUTCOME.created;
  return onConflict === 'runOnceMore' ? OUTCOME.duplicate : OUTCOME.replaced;
}

/**
 * Adjusts the terms of a job that is created or replaces `holder`. A follower is suspended, a replacement inherits the
 * suspension, and a debounced job starts within `delayMsMax` of the first call.
 */
export function termsAfter(
  table: JobTable,
  holder: Taken | undefined,
  { delayMsMax = Number.POSITIVE_INFINITY }: CheckedDedupe,
  asked: JobTerms,
): JobTerms {
  const debounce = asked.options?.debounce;
  const replaced = holder === undefined || holder.state === STATE.leased ? undefined : holder.slot;
  const staysSuspended = replaced !== undefined && table.columns.suspensions.has(replaced);
  if (debounce === undefined) {
    return staysSuspended ? { ...asked, options: { ...asked.options, suspended: true } } : asked;
  }
  const sinceMs = (replaced === undefined ? undefined : table.debounces.sinceMsOf(replaced)) ?? debounce.sinceMs;
  const runAtMs = Math.min(asked.runAtMs, sinceMs + delayMsMax);
  const suspended = staysSuspended || holder?.state === STATE.leased ? true : undefined;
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
