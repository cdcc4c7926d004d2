import { isDuplicateInWindow, type KeyResolution, resolveKeyConflict } from '@holdfast/contract/internal';
import { LOG_FEATURE } from '../../log/log-record.js';
import type { Taken } from '../../state/dedupe/key-table.js';
import { NONE } from '../../state/jobs/job-columns.js';
import { STATE, stateName } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { RecordOptions } from '../../state/records/enqueue-options.js';
import { OUTCOME } from '../../state/records/enqueue-result.js';
import type { CheckedDedupe, EngineJobs } from '../engine-calls.js';

/** The parts of a job's record that depend on the holder of its dedupe key. */
export interface JobTerms {
  readonly runAtMs: number;
  readonly options: RecordOptions | undefined;
}

export const OUTCOME_OF: Readonly<Record<KeyResolution, number>> = {
  create: OUTCOME.created,
  follow: OUTCOME.created,
  replace: OUTCOME.replaced,
  correct: OUTCOME.duplicate,
  duplicate: OUTCOME.duplicate,
};

/** `name` and `group` are those of the new job. */
export function resolutionOf(
  table: JobTable,
  { slot, state, isWindow }: Taken,
  dedupe: CheckedDedupe,
  name: string,
  group: string | undefined,
  nowMs: number,
): KeyResolution {
  if (state === STATE.hidden && isWindow) return 'duplicate';
  if (isWindow || state === STATE.completed) {
    const job = { state: stateName(state), name: slot === NONE ? undefined : table.shapeOf(slot).name };
    return isDuplicateInWindow(name, dedupe, job) ? 'duplicate' : 'create';
  }
  const { onConflict, delayMsMax = Number.POSITIVE_INFINITY } = dedupe;
  const { marks, suspensions } = table.columns;
  const isOverdueInGroup =
    group !== undefined &&
    (table.debounces.sinceMsOf(slot) ?? nowMs) + delayMsMax <= nowMs &&
    !suspensions.has(slot) &&
    table.groups.keyOfJob(slot) === group &&
    table.shapeOf(slot).lane.queue.limits?.groups.ordered === true;
  return resolveKeyConflict(onConflict, { isLeased: state === STATE.leased, mark: marks.at(slot), isOverdueInGroup });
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
  resolution: KeyResolution,
  dedupe: CheckedDedupe,
  asked: JobTerms,
): JobTerms {
  const debounce = asked.options?.debounce;
  const follows = resolution === 'follow';
  const replaced = resolution === 'replace' ? holder?.slot : undefined;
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
