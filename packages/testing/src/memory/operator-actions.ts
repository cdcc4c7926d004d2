import type {
  ActionOrigin,
  ActionOutcome,
  Enqueued,
  JobId,
  LeaseRef,
  PauseOptions,
  Payload,
  QueuePause,
  Selection,
} from '@holdfast/contract';
import { checkedActor, checkedClone, checkedPause, checkedSelection, Listeners } from '@holdfast/contract/rules';
import { applyToSelected } from './jobs/apply-action.js';
import { clone } from './jobs/enqueueing.js';
import { act, type JobAction } from './jobs/job-action.js';
import type { JobTable } from './jobs/job-table.js';
import type { Instant } from './jobs/memory-job.js';
import { selectedJobs } from './queries/selected-jobs.js';
import type { StoreRun } from './store-run.js';

/** Validates and applies the actions of operators on jobs and queues. */
export class OperatorActions {
  readonly leasesCancelled = new Listeners<readonly LeaseRef[]>();
  readonly #table: JobTable;
  readonly #openRun: () => StoreRun;

  /** @param openRun Returns the current run, or throws if the store is closed. */
  constructor(table: JobTable, openRun: () => StoreRun) {
    this.#table = table;
    this.#openRun = openRun;
  }

  apply(action: JobAction, selection: Selection, by: ActionOrigin): ActionOutcome {
    const run = this.#openRun();
    const checked = checkedSelection(selection);
    const origin = checkedActor(by);
    const cancelled: LeaseRef[] = [];
    const outcome = run.change((instant) => this.applyChecked(action, checked, origin, instant, cancelled));
    if (cancelled.length > 0) this.leasesCancelled.emit(cancelled);
    return outcome;
  }

  /** Call within a change. Adds the leases that the action ends to `cancelled`, for the caller to report afterwards. */
  applyChecked(
    action: JobAction,
    selection: ReturnType<typeof checkedSelection>,
    by: ActionOrigin,
    instant: Instant,
    cancelled: LeaseRef[],
  ): ActionOutcome {
    return applyToSelected(this.#table, selectedJobs(this.#table, selection, this.#table.tag), action, (job) => {
      if (action.kind === 'cancel' && job.lease !== undefined) cancelled.push({ id: job.id, token: job.lease.token });
      act(this.#table, job, action, by, instant);
    });
  }

  clone(id: JobId, by: ActionOrigin, payload: Payload | undefined): Enqueued | undefined {
    const run = this.#openRun();
    const checked = checkedClone(id, by, payload);
    return run.change((instant) => {
      const origin = this.#table.find(checked.id);
      return origin === undefined ? undefined : clone(this.#table, origin, checked.payload, checked.by, instant);
    });
  }

  pause(queue: string, by: ActionOrigin, options: PauseOptions | undefined): QueuePause {
    const run = this.#openRun();
    const checked = checkedPause(queue, by, options);
    return run.change(({ wallMs }) => {
      const paused = this.#table.pauses.pause(checked.queue, checked.forMs, checked.by, wallMs);
      this.#table.emit({ kind: 'paused', queue, actor: checked.by.actor });
      return paused;
    });
  }

  resume(queue: string, by: ActionOrigin): boolean {
    const run = this.#openRun();
    const checked = checkedPause(queue, by);
    return run.change(() => {
      const resumed = this.#table.pauses.resume(checked.queue);
      if (resumed) this.#table.emit({ kind: 'resumed', queue, actor: checked.by.actor });
      return resumed;
    });
  }
}
