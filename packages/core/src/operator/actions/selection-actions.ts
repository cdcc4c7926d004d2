import type {
  ActionOrigin,
  BulkAction,
  BulkTarget,
  EraseOutcome,
  JobId,
  JobState,
  JobStore,
  NamedJobs,
  RedriveOptions,
  RedriveOutcome,
  SelectionPlan,
  Total,
} from '@holdfast/contract';
import { eraseJobs } from '../../erasure/erase-jobs.js';
import { NO_OUTCOME, sumOfOutcomes } from '../../flows/flow-actions.js';
import { matchingPages } from '../../job-files/matching-jobs.js';
import { type RescheduleOutcome, rescheduleJobs } from '../../producer/reschedule-jobs.js';
import { JobRetry, type RetryPreview } from '../../steps/retry/job-retry.js';
import { staleCountsIn } from '../../steps/retry/stale-jobs.js';
import { type ActingPerson, actionOrigin } from '../audit/acting-person.js';
import type { ActivityLog } from '../audit/activity-log.js';
import { countsOf, selectionTarget } from '../audit/entry-parts.js';
import { actionTarget, countTarget, eligibleStates, planRequest } from '../bulk/bulk-plan.js';
import { rejectInternalJobs, rejectInternalQueue, rejectInternalTarget } from '../checks/queue-names.js';
import { REDACTED } from '../redaction/redact-json.js';

type Selected = BulkTarget['selection'];

/** The jobs that matched at one moment. */
export interface PlannedSelection extends SelectionPlan, Omit<RetryPreview, 'skipped'> {
  readonly action: BulkAction;
  readonly selection: Selected;
  /** The states that allow the action and have matching jobs. */
  readonly eligibleStates: readonly JobState[];
  readonly halfDone?: Total;
}

/** Changes many jobs while the caller waits. Unlike a bulk operation, this cannot be paused or resumed. */
export class SelectionActions {
  readonly #store: JobStore;
  readonly #activity: ActivityLog;

  constructor(store: JobStore, activity: ActivityLog) {
    this.#store = store;
    this.#activity = activity;
  }

  /** Retries the jobs with these ids, or all dead jobs. */
  async redrive(
    jobs: { readonly ids: readonly JobId[] } | { readonly allDead: { readonly queue?: string } },
    by: ActingPerson,
    options: RedriveOptions = {},
  ): Promise<RedriveOutcome> {
    if ('ids' in jobs) await rejectInternalJobs(this.#store, jobs.ids);
    else rejectInternalQueue(jobs.allDead.queue ?? '', 'allDead.queue');
    const selected = 'ids' in jobs ? jobs : { all: { state: 'dead' as const, ...jobs.allDead } };
    const target = selectionTarget('ids' in selected ? selected : { filter: selected.all });
    const run = () => new JobRetry(this.#store, options).run(selected, actionOrigin(by));
    const parameters = actionTarget({ kind: 'redrive', ...options });
    return this.#activity.record(by, 'redrive', { ...target, ...parameters }, run, countsOf);
  }

  /** Like `Queue.erase`, for the jobs of any queues. */
  async erase(ids: readonly JobId[], by: ActingPerson): Promise<EraseOutcome> {
    await rejectInternalJobs(this.#store, ids);
    const run = () => eraseJobs(this.#store, ids, actionOrigin(by));
    const details = ({ spawned, ...outcome }: EraseOutcome) => ({ outcome, spawned });
    return this.#activity.record(by, 'erase', selectionTarget({ ids }), run, details);
  }

  /** Only counts. A filter also matches redacted values, so the caller must be allowed to read those. */
  async plan(
    change: 'redrive' | 'cancel' | { readonly runAtMs: number },
    selection: Selected,
    { includeStale = false, resetFailedStep = false }: RedriveOptions = {},
  ): Promise<PlannedSelection> {
    const action: BulkAction =
      typeof change === 'string' ? { kind: change, includeStale, resetFailedStep } : { kind: 'reschedule', ...change };
    const target = { act: action, selection };
    await rejectInternalTarget(this.#store, target);
    const { selection: plan, skipped: _skipped, ...counts } = await countTarget(this.#store, target);
    const states = eligibleStates(target).filter((state) => plan.states[state]);
    return { ...plan, ...counts, action, selection, eligibleStates: states };
  }

  /** Jobs that began to match after the plan are left alone. @returns the number of jobs changed */
  async apply(
    plan: PlannedSelection,
    by: ActingPerson,
    onBatch?: (outcome: RescheduleOutcome) => void,
  ): Promise<number> {
    if (plan.eligible === 0) return 0;
    let sum = NO_OUTCOME;
    const run = async () => {
      for await (const outcome of changeAll(this.#store, plan, actionOrigin(by))) {
        sum = sumOfOutcomes(sum, outcome);
        onBatch?.(outcome);
      }
      return sum.done;
    };
    const details = () => {
      const skipped = staleCountsIn(sum.skipped);
      const matched = Object.values(skipped).reduce((total, count) => total + count, plan.eligible);
      return { outcome: { matched, done: sum.done, skipped } };
    };
    const target = { ...selectionTarget(withoutSearchTerms(plan.selection)), ...actionTarget(plan.action) };
    const begun = await this.#activity.begin(by, plan.action.kind, target);
    return this.#activity.execute(begun, run, details, () => (sum.done > 0 ? details() : undefined));
  }
}

/** A search of unredacted data may name a secret, and viewers can read the audit trail. */
function withoutSearchTerms(selection: Selected): Selected {
  if ('ids' in selection) return selection;
  const { text, errorText, payload, key } = selection.filter;
  return {
    filter: {
      ...selection.filter,
      ...(text !== undefined && { text: REDACTED }),
      ...(errorText !== undefined && { errorText: REDACTED }),
      ...(key !== undefined && { key: REDACTED }),
      ...(payload !== undefined && { payload: { ...payload, value: REDACTED } }),
    },
  };
}

async function* changeAll(
  store: JobStore,
  plan: PlannedSelection,
  by: ActionOrigin,
): AsyncGenerator<RescheduleOutcome> {
  const { action, selection, asOf, eligibleStates: states } = plan;
  if (action.kind === 'redrive')
    return yield* new JobRetry(store, action).runInBatches(planRequest({ act: action, selection }), by, asOf);
  const change = (jobs: NamedJobs) =>
    action.kind === 'reschedule' ? rescheduleJobs(store, jobs, action.runAtMs, by) : store.cancel(jobs, by);
  if ('ids' in selection) return yield change(selection);
  for (const state of states) {
    for await (const rows of matchingPages(store, { ...selection.filter, state }))
      yield change({ ids: rows.map(({ id }) => id), asOf });
  }
}
