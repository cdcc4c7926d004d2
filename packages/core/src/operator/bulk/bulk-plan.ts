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
  type SkipReason,
  type StaleReason,
} from '@holdfast/contract';

export const PLAN_VALID_MS = 15 * 60_000;
const DRAINED: readonly JobState[] = ['ready', 'scheduled'];

/** The jobs that an operation may change: those that matched `target` at the store's position `asOf`. */
export interface Plan {
  readonly target: BulkTarget;
  readonly asOf: string;
  readonly planned: number;
  /** The jobs that will be skipped although their state allows the action. `planned` does not count them. */
  readonly plannedSkips?: Readonly<Partial<Record<SkipReason | StaleReason, number>>> | undefined;
  /** Counting stopped early, so more jobs than `plannedSkips` may be skipped. */
  readonly isPartial?: true | undefined;
  readonly expiresAtMs: number;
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

export function excludedIds({ selection }: BulkTarget): ReadonlySet<JobId> {
  return new Set('filter' in selection ? selection.except : []);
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
