import type {
  ActionOrigin,
  ActionOutcome,
  BulkAction,
  BulkTarget,
  FinalFailures,
  JobId,
  JobState,
  JobStore,
  NamedJobs,
  RedriveOutcome,
  SelectionPlan,
  Total,
} from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/rules';
import { JobDependencies } from '../../flows/job-dependencies.js';
import { matchingPages } from '../../job-files/matching-jobs.js';
import { type RescheduleOutcome, rescheduleJobs } from '../../producer/reschedule-jobs.js';
import { findFinalFailures, withFinalFailures } from '../../steps/final-failures.js';
import { type ActingPerson, actionOrigin } from '../audit/acting-person.js';
import type { ActivityLog } from '../audit/activity-log.js';
import { selectionTarget } from '../audit/entry-parts.js';
import { actionTarget, eligibleStates, planRequest } from '../bulk/bulk-plan.js';
import { childFilter, countUnneeded } from '../bulk/unneeded-children.js';
import { rejectInternalJobs, rejectInternalQueue, rejectInternalTarget } from '../checks/queue-names.js';
import { unsupported } from '../operator-error.js';
import { REDACTED } from '../redaction/redact-json.js';
import { countHalfDone } from '../steps/step-counts.js';

type Selected = BulkTarget['selection'];

/** The jobs that matched at one moment. */
export interface PlannedSelection extends SelectionPlan {
  readonly action: BulkAction;
  readonly selection: Selected;
  /** The states that allow the action and have matching jobs. */
  readonly eligibleStates: readonly JobState[];
  readonly eligible: number;
  readonly halfDone?: Total;
  readonly finalFailures?: FinalFailures;
  readonly unneededChildren?: number;
}

/** Changes many jobs while the caller waits. Unlike a bulk operation, this cannot be paused or resumed. */
export class SelectionActions {
  readonly #store: JobStore;
  readonly #activity: ActivityLog;

  constructor(store: JobStore, activity: ActivityLog) {
    this.#store = store;
    this.#activity = activity;
  }

  /** Retries the jobs with these ids, or all dead jobs. It works on stores that cannot plan. */
  async redrive(
    jobs: { readonly ids: readonly JobId[] } | { readonly allDead: { readonly queue?: string } },
    by: ActingPerson,
  ): Promise<RedriveOutcome> {
    if ('ids' in jobs) await rejectInternalJobs(this.#store, jobs.ids);
    else rejectInternalQueue(jobs.allDead.queue ?? '', 'allDead.queue');
    const selected = 'ids' in jobs ? jobs : { all: { state: 'dead' as const, ...jobs.allDead } };
    const target = selectionTarget('ids' in selected ? selected : { filter: selected.all });
    const run = () => new JobDependencies(this.#store).redrive(selected, actionOrigin(by));
    const record = () => this.#activity.record(by, 'redrive', target, run, (outcome) => ({ outcome }));
    return withFinalFailures(this.#store, selected, record);
  }

  /** Only counts. A filter also matches redacted values, so the caller must be allowed to read those. */
  async plan(
    change: 'redrive' | 'cancel' | { readonly runAtMs: number },
    selection: Selected,
    { skipUnneededChildren = false }: { readonly skipUnneededChildren?: boolean } = {},
  ): Promise<PlannedSelection> {
    if (this.#store.plan === undefined) throw unsupported('plans');
    const action: BulkAction =
      typeof change === 'string' ? { kind: change, skipUnneededChildren } : { kind: 'reschedule', ...change };
    const { kind } = action;
    const target = { act: action, selection };
    await rejectInternalTarget(this.#store, target);
    const plan = await this.#store.plan(planRequest(target));
    const states = eligibleStates(target).filter((state) => plan.states[state]);
    const eligible = states.reduce((count, state) => count + (plan.states[state] ?? 0), 0);
    const halfDone = kind === 'cancel' ? await countHalfDone(this.#store, planRequest(target), states) : {};
    const failures = kind === 'redrive' ? await findFinalFailures(this.#store, planRequest(target)) : {};
    const counts = await countUnneeded(this.#store, target, eligible);
    return { ...plan, action, ...halfDone, ...failures, selection, eligibleStates: states, ...counts };
  }

  /** Jobs that began to match after the plan are left alone. @returns the number of jobs changed */
  async apply(
    plan: PlannedSelection,
    by: ActingPerson,
    onBatch?: (outcome: RescheduleOutcome) => void,
  ): Promise<number> {
    if (plan.eligible === 0) return 0;
    let done = 0;
    const run = async () => {
      for await (const outcome of changeAll(this.#store, plan, actionOrigin(by))) {
        done += outcome.done;
        onBatch?.(outcome);
      }
      return done;
    };
    const details = () => ({ outcome: { matched: plan.eligible, done, skipped: {} } });
    const target = { ...selectionTarget(withoutSearchTerms(plan.selection)), ...actionTarget(plan.action) };
    const begun = await this.#activity.begin(by, plan.action.kind, target);
    return this.#activity.execute(begun, run, details, () => (done > 0 ? details() : undefined));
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

async function* retryAll(store: JobStore, plan: PlannedSelection, by: ActionOrigin): AsyncGenerator<ActionOutcome> {
  const { selection, asOf, eligibleStates: states } = plan;
  const jobs = 'ids' in selection ? selection : { filters: states.map((state) => ({ ...selection.filter, state })) };
  const withoutSkipped = await childFilter(store, plan.action);
  const ids = await withoutSkipped(await new JobDependencies(store).retryOrder(jobs));
  // With `asOf`, a store takes one id for part of a bulk retry, which skips a half-done job that is superseded.
  const snapshot = 'ids' in selection && selection.ids.length === 1 ? {} : { asOf };
  for (let from = 0; from < ids.length; from += STORE_LIMITS.pieceJobsMax) {
    yield store.redrive({ ids: ids.slice(from, from + STORE_LIMITS.pieceJobsMax), ...snapshot }, by);
  }
}

async function* changeAll(
  store: JobStore,
  plan: PlannedSelection,
  by: ActionOrigin,
): AsyncGenerator<RescheduleOutcome> {
  const { action, selection, asOf, eligibleStates: states } = plan;
  if (action.kind === 'redrive') return yield* retryAll(store, plan, by);
  const change = (jobs: NamedJobs) =>
    action.kind === 'reschedule' ? rescheduleJobs(store, jobs, action.runAtMs, by) : store.cancel(jobs, by);
  if ('ids' in selection) return yield change(selection);
  for (const state of states) {
    for await (const rows of matchingPages(store, { ...selection.filter, state }))
      yield change({ ids: rows.map(({ id }) => id), asOf });
  }
}
