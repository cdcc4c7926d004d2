import type { FlowId, JobStore, RedriveOptions, RedriveOutcome } from '@holdfast/contract';
import { Flows } from '../../producer/start-flows.js';
import { type ActingPerson, actionOrigin } from '../audit/acting-person.js';
import type { ActivityLog } from '../audit/activity-log.js';
import { countsOf } from '../audit/entry-parts.js';
import { actionTarget } from '../bulk/bulk-plan.js';

/** Actions on flows and batches. Each is also recorded in the history of the jobs that it changes. */
export class FlowActions {
  readonly #store: JobStore;
  readonly #activity: ActivityLog;

  constructor(store: JobStore, activity: ActivityLog) {
    this.#store = store;
    this.#activity = activity;
  }

  /** Does not read the flow first, so that a damaged one can be removed. @throws FlowNotFoundError */
  async change(
    id: FlowId,
    action: 'retry' | 'cancel' | 'remove',
    by: ActingPerson,
    options?: RedriveOptions,
  ): Promise<RedriveOutcome> {
    const flows = new Flows({ store: this.#store });
    const run = () => flows[action](id, { ...actionOrigin(by), ...options });
    const target = { flow: id, ...actionTarget({ kind: 'redrive', ...options }) };
    return this.#activity.record(by, `${action}Flow`, target, run, countsOf);
  }
}
