import type {
  ActionOrigin,
  ActionOutcome,
  BulkAction,
  EraseOutcome,
  JobFilter,
  JobId,
  JobStore,
  RedriveOptions,
  RedriveOutcome,
} from '@holdfast/contract';
import { eraseJobs } from '../../erasure/erase-jobs.js';
import { NO_OUTCOME } from '../../flows/flow-actions.js';
import { matchingPages } from '../../job-files/matching-jobs.js';
import { rescheduleJobs } from '../../producer/reschedule-jobs.js';
import { isOneJob, JobRetry } from '../../steps/retry/job-retry.js';
import { type ActingPerson, actionOrigin } from '../audit/acting-person.js';
import type { ActivityLog } from '../audit/activity-log.js';
import { countsOf, selectionTarget } from '../audit/entry-parts.js';
import { actionTarget, eligibleStates, planRequest } from '../bulk/bulk-plan.js';
import { type Preview, type PreviewSummary, previewTarget } from '../bulk/bulk-preview.js';
import { totalOf } from '../bulk/skipped-jobs.js';
import { rejectInternalJobs, rejectInternalQueue, rejectInternalTarget } from '../checks/queue-names.js';
import { REDACTED } from '../redaction/redact-json.js';

type Selected = { readonly ids: readonly JobId[] } | { readonly filter: JobFilter };

/** The jobs that matched at one moment. */
export interface PlannedSelection extends Omit<Preview, 'summary'>, PreviewSummary {
  readonly action: BulkAction;
  readonly selection: Selected;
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
    const isSingleJob = isOneJob(planRequest(target));
    const { summary, ...preview } = await previewTarget(this.#store, target, { isSingleJob });
    return { ...preview, ...summary, action, selection };
  }

  /** Jobs that began to match after the plan are left alone. @returns the number of jobs changed */
  async apply(plan: PlannedSelection, by: ActingPerson): Promise<number> {
    const { eligible, plannedSkips: skipped = {} } = plan;
    if (eligible === 0) return 0;
    let done = 0;
    const run = async () => {
      for await (const outcome of changeAll(this.#store, plan, actionOrigin(by))) done += outcome.done;
      return done;
    };
    const details = () => ({ outcome: { matched: eligible + totalOf(skipped), done, skipped } });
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

/** Leaves out the jobs that the plan counts as skipped, so that its counts hold even if their reason has ended. */
async function* changeAll(store: JobStore, plan: PlannedSelection, by: ActionOrigin): AsyncGenerator<ActionOutcome> {
  const { action, selection, asOf, states } = plan;
  const target = { act: action, selection };
  const skipped = new Set(plan.skipped.map(({ id }) => id));
  if (action.kind === 'redrive')
    return yield* new JobRetry(store, action).runInBatches(planRequest(target), by, asOf, skipped);
  const change = (all: readonly JobId[], since?: { readonly asOf: string }) => {
    const jobs = { ids: all.filter((id) => !skipped.has(id)), ...since };
    if (jobs.ids.length === 0) return NO_OUTCOME;
    return action.kind === 'reschedule' ? rescheduleJobs(store, jobs, action.runAtMs, by) : store.cancel(jobs, by);
  };
  if ('ids' in selection) return yield change(selection.ids);
  for (const state of eligibleStates(target).filter((state) => states[state])) {
    for await (const rows of matchingPages(store, { ...selection.filter, state })) {
      const ids = rows.map(({ id }) => id);
      yield change(ids, { asOf });
    }
  }
}
