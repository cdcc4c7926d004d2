import {
  type ActivityEntry,
  type BulkAction,
  type BulkTarget,
  JOB_STATES,
  type JobEvent,
  type JobFilter,
  type JobId,
  type JobState,
  type JobStore,
  LIFECYCLE,
  type PlanRequest,
  type SelectionPlan,
  type Total,
} from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { JobRetry, type RetryPreview } from '../../steps/retry/job-retry.js';
import { countHalfDone } from '../steps/step-counts.js';

export const PLAN_VALID_MS = 15 * 60_000;
const DRAINED: readonly JobState[] = ['ready', 'scheduled'];

/** The jobs that an operation may change: those that matched `target` at the store's position `asOf`. */
export interface Plan {
  readonly target: BulkTarget;
  readonly asOf: string;
  readonly planned: number;
  /** The stale jobs that a retry skips, which `planned` does not count. */
  readonly plannedStale?: number | undefined;
  readonly expiresAtMs: number;
}

export interface TargetCounts extends RetryPreview {
  readonly selection: SelectionPlan;
  readonly ineligible: SelectionPlan['states'];
  readonly suspendedMax?: number;
  readonly halfDone?: Total;
}

/** Counts the jobs that a bulk action would affect. Changes nothing. */
export async function countTarget(
  store: JobStore,
  target: BulkTarget,
  limit?: { readonly scanMax: number },
): Promise<TargetCounts> {
  const selection = await store.plan(planRequest(target), limit);
  const states = eligibleStates(target);
  let eligible = 0;
  const ineligible: Partial<Record<JobState | 'missing', number>> = {};
  for (const [state, count] of Object.entries(selection.states)) {
    if (states.some((fitting) => fitting === state)) eligible += count;
    else ineligible[state as JobState] = count;
  }
  if (target.act.kind === 'redrive') {
    const retry = new JobRetry(store, target.act);
    return { selection, ineligible, ...(await retry.preview(planRequest(target), eligible)) };
  }
  const changesTime = target.act.kind === 'runNow' || target.act.kind === 'reschedule';
  const suspendedMax = changesTime ? Math.min(eligible, await suspendedIn(store, selection)) : 0;
  const endsJobs = eventOf(target) === 'cancel' || eventOf(target) === 'remove';
  const halfDone = endsJobs ? await countHalfDone(store, planRequest(target), states) : {};
  return { selection, eligible, ineligible, ...halfDone, ...(suspendedMax > 0 && { suspendedMax }) };
}

/** The parameters of an action that the audit trail records. */
export function actionTarget(action: BulkAction): ActivityEntry['target'] {
  if (action.kind === 'redrive') {
    const { resetFailedStep, includeStale } = action;
    return { ...(resetFailedStep && { resetFailedStep }), ...(includeStale && { includeStale }) };
  }
  if (action.kind === 'reschedule') return { runAtMs: action.runAtMs };
  if (action.kind === 'reprioritise') return { priority: action.priority };
  return action.kind === 'transfer' ? { toQueue: action.queue } : {};
}

/** An upper bound on the suspended jobs of a selection. Stores count them by queue, but not by filter. */
async function suspendedIn(store: JobStore, { queues }: SelectionPlan): Promise<number> {
  const listsAllQueues = queues.length < STORE_LIMITS.planQueuesMax;
  const summaries = await store.queues(listsAllQueues ? queues.map(({ queue }) => queue) : undefined);
  return summaries.reduce((sum, { suspended = 0 }) => sum + suspended, 0);
}

/**
 * The selected ids that match no job now. Ids are sequential, so they may later match any job, even an internal one.
 */
export async function missingIds(store: JobStore, { selection }: BulkTarget): Promise<JobId[]> {
  if (!('ids' in selection)) return [];
  const plan = await store.plan({ ids: selection.ids });
  if ((plan.states.missing ?? 0) === 0) return [];
  const missing: JobId[] = [];
  // One at a time, because each comes with its payload.
  for (const id of selection.ids) if ((await store.job(id)) === undefined) missing.push(id);
  return missing;
}

/** The `LIFECYCLE` event that a bulk action triggers. */
export function eventOf({ act }: BulkTarget): Extract<JobEvent, BulkAction['kind']> {
  return act.kind === 'drain' ? 'cancel' : act.kind;
}

/** The states in which the action can change a job. */
export function eligibleStates(target: BulkTarget): readonly JobState[] {
  if (target.act.kind === 'drain') return DRAINED;
  const event = eventOf(target);
  const wanted = 'filter' in target.selection ? target.selection.filter.state : undefined;
  return JOB_STATES.filter(
    (state) => LIFECYCLE[state][event] !== 'refused' && (wanted === undefined || wanted === state),
  );
}

export function filterOf({ selection }: BulkTarget): JobFilter | undefined {
  return 'filter' in selection ? selection.filter : undefined;
}

/** Whether the store may have lost commits since the plan was made. */
export async function predatesFailover(store: JobStore, plan: Plan, nowMs: number): Promise<boolean> {
  const ageMs = nowMs - (plan.expiresAtMs - PLAN_VALID_MS);
  return store.maxPlanAgeMs !== undefined && ageMs >= (await store.maxPlanAgeMs());
}

export function planRequest({ act, selection }: BulkTarget): PlanRequest {
  if ('ids' in selection) return { ids: selection.ids };
  return { all: act.kind === 'drain' ? { queue: selection.filter.queue ?? '' } : selection.filter };
}
