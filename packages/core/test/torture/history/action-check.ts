import type { ActionCalled, ActionReturned } from './history-event.js';
import type { JobHistory } from './job-history.js';
import type { Ledger } from './ledger.js';

/** Checks operator actions. A confirmed action is durable, so no power failure may undo it. */
export class ActionCheck {
  readonly #ledger: Ledger;

  constructor(ledger: Ledger) {
    this.#ledger = ledger;
  }

  called(event: ActionCalled): void {
    this.#ledger.calls.set(event.call, event);
    const job = this.#ledger.byId.get(event.id);
    if (job === undefined) return;
    if (event.kind === 'cancel') job.cancelRequested = true;
    else if (event.kind === 'remove') job.removeRequested = true;
    else {
      job.redriveRequested = true;
      job.highBeforeRedrive = Math.max(this.#ledger.highOf(job), job.highBeforeRedrive ?? 0);
      job.low = 0;
      job.requestNote(undefined);
    }
  }

  returned(event: ActionReturned): void {
    const call = this.#ledger.takeCall(event.call, 'act');
    const job = call === undefined ? undefined : this.#ledger.byId.get(call.id);
    if (call === undefined || job === undefined) return;
    if (event.done) this.#ledger.prove(call);
    job.changedAtMs = event.atMs;
    if (call.kind === 'redrive') this.#redriven(job, event.done);
    else this.#ended(job, call.kind, event);
  }

  #redriven(job: JobHistory, done: boolean): void {
    const ledger = this.#ledger;
    if (done) ledger.report.redriven++;
    job.highBeforeRedrive = undefined;
    // If the job has been delivered again since, that delivery already set the bounds.
    if (done && job.redriveRequested) {
      job.dead = 'no';
      job.notedBy = new Set([undefined]);
      job.setAttempts(0, ledger.unknownClaimsOf(job.requested.queue));
    }
    if (done) return;
    job.redriveRequested = false;
    if (job.dead === 'yes' && !job.removeRequested && job.ended === undefined) {
      ledger.violated('dead only at max', `${job} is dead and was not redriven`);
    }
  }

  #ended(job: JobHistory, how: 'cancel' | 'remove', { done, atMs }: ActionReturned): void {
    const { report } = this.#ledger;
    if (!done) return;
    job.ended = { how, atMs };
    if (how === 'cancel') report.cancelled++;
    else report.removed++;
  }
}
