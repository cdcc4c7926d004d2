/** What the preview of each action learns from reading its jobs, because a store's counts do not show it. */
import type {
  BulkPlanResponse,
  BulkTarget,
  JobId,
  JobState,
  JobStore,
  RedriveOptions,
  SkipReason,
  StaleReason,
  Total,
} from '@holdfast/contract';
import { type RetryFindings, STORE_LIMITS } from '@holdfast/contract/internal';
import { hasAnySteps } from '../../steps/read-heads.js';
import { isOneJob, JobRetry } from '../../steps/retry/job-retry.js';
import { isRetrying, readProgress } from '../steps/step-progress.js';
import type { AffectedJobs } from './affected-jobs.js';
import { filterOf, planRequest } from './bulk-plan.js';
import { type Candidate, countEach, skippedAmong } from './skipped-jobs.js';

type Findings = RetryFindings & Pick<BulkPlanResponse['plan'], 'stale' | 'neverFailed' | 'halfDone'>;

export interface Inspection {
  /** Whether the action may skip any of the jobs. Otherwise they are read only for the findings. */
  readonly maySkip: boolean;
  /** The states whose jobs need not be read. */
  readonly ignoredStates?: readonly JobState[];
  /** @returns the jobs that the action would skip */
  inspect(jobs: readonly Candidate[]): Promise<ReadonlyMap<JobId, SkipReason | StaleReason>>;
  /** @param relation `atLeast` if some jobs were not inspected */
  findings?(relation: Total['relation']): Findings;
}

/** The jobs whose state allows the action. */
interface Candidates extends Pick<AffectedJobs, 'queues'> {
  readonly count: number;
}

export interface InspectionOptions {
  /** The number of jobs that a search scans at most. */
  readonly scanMax?: number;
  /** The action will name its one job without a plan. See `JobStore.redrive`. */
  readonly isSingleJob?: boolean;
}

/** Returns `undefined` if no job needs to be read. */
export async function inspectionOf(
  store: JobStore,
  target: BulkTarget,
  candidates: Candidates,
  options: InspectionOptions,
): Promise<Inspection | undefined> {
  const { act: action } = target;
  const skipping = { maySkip: true, inspect: (jobs: readonly Candidate[]) => skippedAmong(store, action, jobs) };
  switch (action.kind) {
    case 'redrive':
      return retryInspection(store, target, action, candidates, options);
    case 'runNow':
      return runNowInspection(store, target, candidates);
    case 'reschedule':
      return skipping;
    case 'transfer':
      return (queueNames(candidates)?.includes(action.queue) ?? true) ? skipping : undefined;
    case 'reprioritise':
      return undefined;
    default:
      return (await hasAnySteps(store)) ? halfDoneInspection(store) : undefined;
  }
}

/** Returns `undefined` if a plan may have left some out. */
function queueNames({ queues }: Candidates): string[] | undefined {
  return queues.length < STORE_LIMITS.planQueuesMax ? queues.map(({ queue }) => queue) : undefined;
}

async function retryInspection(
  store: JobStore,
  target: BulkTarget,
  action: RedriveOptions,
  { count }: Candidates,
  { isSingleJob, ...limit }: InspectionOptions,
): Promise<Inspection | undefined> {
  const retry = new JobRetry(store, action);
  const jobs = planRequest(target);
  const maySkip = 'ids' in jobs || count <= STORE_LIMITS.pieceJobsMax || (await retry.maySkip(jobs.all, limit));
  if (!(maySkip || (await hasAnySteps(store)))) return undefined;
  const stale: StaleReason[] = [];
  let hasStale = false;
  return {
    maySkip,
    async inspect(page) {
      const ids = page.map(({ id }) => id).reverse();
      const found = await retry.preview(ids, { isAlone: isOneJob(jobs), isSingleJob });
      hasStale ||= found.stale.size > 0;
      // With `includeStale`, a stale job can still be skipped for another reason.
      for (const [id, reason] of found.stale) if ((found.skipped.get(id) ?? reason) === reason) stale.push(reason);
      return found.skipped;
    },
    findings: () => ({ ...retry.findings, ...(hasStale && { stale: countEach(stale) }) }),
  };
}

/** Also counts the jobs that would start early, although "Run now" is usually meant to end the backoff of others. */
async function runNowInspection(
  store: JobStore,
  target: BulkTarget,
  candidates: Candidates,
): Promise<Inspection | undefined> {
  const hasSuspended = (await store.queues(queueNames(candidates))).some(({ suspended }) => suspended);
  const maySkip = hasSuspended || (await hasAnySteps(store));
  if (!maySkip && filterOf(target)?.retrying) return undefined;
  let [value, dueFromMs, dueToMs] = [0, Number.POSITIVE_INFINITY, 0];
  return {
    maySkip,
    async inspect(jobs) {
      const skipped = await skippedAmong(store, target.act, jobs);
      const progress = await readProgress(store, jobs);
      for (const job of jobs) {
        if (skipped.has(job.id) || isRetrying(job, progress.get(job.id)?.unfinished)) continue;
        value++;
        dueFromMs = Math.min(dueFromMs, job.runAtMs);
        dueToMs = Math.max(dueToMs, job.runAtMs);
      }
      return skipped;
    },
    findings: (relation) => (value === 0 ? {} : { neverFailed: { jobs: { value, relation }, dueFromMs, dueToMs } }),
  };
}

/** Counts the jobs that a cancellation or deletion would end after they have done part of their work. */
function halfDoneInspection(store: JobStore): Inspection {
  let value = 0;
  return {
    maySkip: false,
    ignoredStates: ['completed', 'cancelled'],
    async inspect(jobs) {
      for (const { hasWorked } of (await readProgress(store, jobs)).values()) if (hasWorked) value++;
      return new Map();
    },
    findings: (relation) => (value === 0 ? {} : { halfDone: { value, relation } }),
  };
}
