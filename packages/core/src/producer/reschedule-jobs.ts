import { types } from 'node:util';
import {
  type ActionOrigin,
  type ActionOutcome,
  InvalidArgumentError,
  type JobDetail,
  type JobId,
  type JobStore,
  LIFECYCLE,
  type NamedJobs,
} from '@holdfast/contract';
import {
  checkedMs,
  checkedRunAt,
  checkedSelection,
  checkOptions,
  invalidValue,
  optionOf,
  optionsOf,
  STORE_LIMITS,
  storeTime,
} from '@holdfast/contract/internal';
import { NO_OUTCOME, sumOfOutcomes } from '../flows/flow-actions.js';
import { isPostponed } from '../flows/start-check.js';
import { jobDetails } from '../job-files/matching-jobs.js';
import { notNegative } from '../job-options/job-options.js';
import { chunksOf } from '../runtime/chunks.js';
import { awaitedSteps, readHeads, releaseOf } from '../steps/read-heads.js';

/** A delay from now, or a time as a `Date` or epoch milliseconds. A negative delay or a past time means now. */
export type RescheduleOptions =
  | {
      /**
       * How long from now the jobs can start. A negative delay means now. Not with `runAt`.
       * @range At most 10 years
       */
      readonly delayMs: number;
      readonly runAt?: undefined;
    }
  | {
      /**
       * The earliest start, as a `Date` or epoch milliseconds. A time in the past means now. Not with `delayMs`.
       * @range Any valid date
       */
      readonly runAt: Date | number;
      readonly delayMs?: undefined;
    };

/** Each text completes "The job was not rescheduled, because …". */
export const SKIP_REASONS = {
  step: 'it is waiting in a step',
  flow: 'it is waiting for other jobs of its flow',
  dedupe: 'it is waiting for an earlier job with the same dedupe key',
  expiry: 'it would expire before the new time',
} as const;

type SkipReason = keyof typeof SKIP_REASONS;

export interface RescheduleOutcome extends ActionOutcome {
  /**
   * Maps the id of each job that was skipped, although it is scheduled or ready, to the reason. Absent if there are
   * none.
   * - `step`: the job waits in `sleep`, `receive` or `spawn`, or for the retry of a step.
   * - `flow`: it waits for other jobs of its flow.
   * - `dedupe`: it waits for an earlier job with the same dedupe key.
   * - `expiry`: it would expire before it could start at the new time.
   */
  readonly reasons?: Readonly<Record<JobId, SkipReason>>;
}

const OPTIONS = optionsOf('reschedule');

/** A delay counts from the store's time, as it does in an enqueue. @throws InvalidArgumentError */
export async function startTimeOf(store: JobStore<unknown>, options: RescheduleOptions): Promise<number> {
  checkOptions(OPTIONS, options, ['delayMs', 'runAt']);
  const { delayMs, runAt } = options;
  if ((delayMs === undefined) === (runAt === undefined))
    throw new InvalidArgumentError('options', 'reschedule() needs a time. Pass either delayMs or runAt, but not both.');
  if (delayMs !== undefined) {
    const waitMs = checkedMs('delayMs', notNegative(delayMs), 0, STORE_LIMITS.delayMsMax);
    return Math.floor(await storeTime(store)) + waitMs;
  }
  const runAtMs = types.isDate(runAt) ? runAt.getTime() : runAt;
  if (Number.isFinite(runAtMs)) return checkedRunAt(notNegative(runAtMs));
  throw invalidValue(optionOf(OPTIONS, 'runAt'), runAt, 'a valid Date or epoch milliseconds');
}

/**
 * Like `JobStore.reschedule`, but skips the jobs for which one of `SKIP_REASONS` holds. A job that begins to wait in a
 * step during this call can still get the new time. It then replays its steps at that time, which repeats no work.
 */
export async function rescheduleJobs(
  store: JobStore<unknown>,
  selection: NamedJobs,
  runAtMs: number,
  by: ActionOrigin,
): Promise<RescheduleOutcome> {
  checkedSelection(selection);
  const reasons = new Map<JobId, SkipReason>();
  let outcome = NO_OUTCOME;
  for (const batch of chunksOf([...new Set(selection.ids)], STORE_LIMITS.pageRowsMax)) {
    for (const { id, state, reason } of await jobsToSkip(store, batch, runAtMs)) {
      reasons.set(id, reason);
      outcome = sumOfOutcomes(outcome, { matched: 1, done: 0, skipped: { [state]: 1 } });
    }
    const ids = batch.filter((id) => !reasons.has(id));
    if (ids.length > 0) outcome = sumOfOutcomes(outcome, await store.reschedule({ ...selection, ids }, runAtMs, by));
  }
  return reasons.size === 0 ? outcome : { ...outcome, reasons: Object.fromEntries(reasons) };
}

interface SkippedJob extends Pick<JobDetail, 'id' | 'state'> {
  readonly reason: SkipReason;
}

export async function jobsToSkip(
  store: JobStore<unknown>,
  ids: readonly JobId[],
  runAtMs: number,
): Promise<SkippedJob[]> {
  const waiting = [];
  for await (const job of jobDetails(store, ids)) {
    const { id, state } = job;
    if (LIFECYCLE[state].reschedule === 'refused') continue;
    waiting.push({ id, state, release: releaseOf(job), reason: reasonOf(job, runAtMs) });
  }
  for (const [job, head] of await readHeads(store, waiting)) {
    if (awaitedSteps(job.release, head).length > 0) job.reason = 'step';
  }
  return waiting.flatMap(({ id, state, reason }) => (reason === undefined ? [] : { id, state, reason }));
}

/** What a suspended job waits for. */
export function suspensionOf({ dedupeKey }: JobDetail): 'flow' | 'dedupe' {
  return dedupeKey === undefined ? 'flow' : 'dedupe';
}

function reasonOf(job: JobDetail, runAtMs: number): SkipReason | undefined {
  if (job.suspended) return suspensionOf(job);
  if (isPostponed(job)) return 'flow';
  return job.expiresAtMs !== undefined && job.expiresAtMs <= runAtMs ? 'expiry' : undefined;
}
