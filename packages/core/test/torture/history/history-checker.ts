import { ActionCheck } from './action-check.js';
import type { CheckReport } from './check-report.js';
import { DeliveryCheck } from './delivery-check.js';
import { EnqueueCheck } from './enqueue-check.js';
import type { CallFailed, HealthChanged, HistoryEvent, ProcessEnded, StoreOpened } from './history-event.js';
import { CHECK_DEFAULTS, type CheckOptions, Ledger } from './ledger.js';
import { ReopenCheck } from './reopen-check.js';
import { SettleCheck } from './settle-check.js';

type StoreEvent = 'opened' | 'row' | 'counts' | 'failed' | 'health' | 'syncs' | 'closed' | 'ended';
type CallEvent = Exclude<HistoryEvent, { readonly event: StoreEvent }>;

/**
 * Checks one store's history across all of its processes. It sees only calls, results and how each process ended, so it
 * tests the guarantees independently of the implementation.
 *
 * A call without a result may or may not have been applied, until an open shows which.
 */
export class HistoryChecker {
  readonly #ledger: Ledger;
  readonly #enqueues: EnqueueCheck;
  readonly #deliveries: DeliveryCheck;
  readonly #settles: SettleCheck;
  readonly #actions: ActionCheck;
  readonly #reopens: ReopenCheck;
  #failed = false;
  #closed = false;
  #closedInOrder = false;

  constructor(options: Partial<CheckOptions> = {}) {
    this.#ledger = new Ledger({ ...CHECK_DEFAULTS, ...options });
    this.#enqueues = new EnqueueCheck(this.#ledger);
    this.#deliveries = new DeliveryCheck(this.#ledger, this.#enqueues);
    this.#settles = new SettleCheck(this.#ledger);
    this.#actions = new ActionCheck(this.#ledger);
    this.#reopens = new ReopenCheck(this.#ledger, this.#enqueues);
  }

  get report(): CheckReport {
    return this.#ledger.report;
  }

  take(event: HistoryEvent): void {
    this.#ledger.line++;
    if (this.#failed) this.#checkPoison(event);
    switch (event.event) {
      case 'opened':
        this.#opened(event);
        break;
      case 'row':
        this.#reopens.row(event);
        break;
      case 'counts':
        this.#reopens.counts(event);
        break;
      case 'failed':
        this.#callFailed(event);
        break;
      case 'health':
        this.#healthChanged(event);
        break;
      case 'syncs':
        this.report.longestSyncMs = Math.max(this.report.longestSyncMs, event.longestMs);
        break;
      case 'closed':
        this.#closed = true;
        break;
      case 'ended':
        this.#processEnded(event);
        break;
      default:
        this.#takeCall(event);
    }
  }

  /** Runs the final checks. Assumes that one process drained the store and another then listed its contents. */
  finish(): CheckReport {
    const { live, report } = this.#ledger;
    for (const job of live) {
      if (job.state === 'dead') report.dead++;
      else if (job.state !== 'completed' && job.state !== 'cancelled')
        this.#ledger.violated('liveness', `${job} is ${job.state} in the end`);
    }
    if (report.latestStartMs > this.#ledger.options.startWithinMs) {
      this.#ledger.violated('liveness', `a job was started ${report.latestStartMs} ms after its time`);
    }
    return report;
  }

  #takeCall(event: CallEvent): void {
    switch (event.event) {
      case 'enqueue':
        this.#enqueues.called(event);
        break;
      case 'enqueued':
        this.#enqueues.returned(event);
        break;
      case 'claim':
        this.#deliveries.called(event);
        break;
      case 'claimed':
        this.#deliveries.returned(event);
        break;
      case 'settle':
        this.#settles.called(event);
        break;
      case 'settled':
        this.#settles.returned(event);
        break;
      case 'act':
        this.#actions.called(event);
        break;
      case 'acted':
        this.#actions.returned(event);
        break;
      case 'started':
        break;
    }
  }

  #opened(event: StoreOpened): void {
    const ledger = this.#ledger;
    const { report } = ledger;
    report.opens++;
    if (event.recovery === 'unclean') report.uncleanOpens++;
    if (event.tornBytes > 0) report.tornTails++;
    report.segmentsRetired = event.firstSegment - 1;
    report.bytesMost = Math.max(report.bytesMost, event.bytes);
    if (this.#closedInOrder && event.recovery !== 'clean') {
      ledger.violated('atomic commits', `the store was closed cleanly, but its log is ${event.recovery}`);
    }
    if (event.epoch <= ledger.epoch) ledger.violated('ids', `epoch ${event.epoch} follows ${ledger.epoch}`);
    if (ledger.storeId !== undefined && event.storeId !== ledger.storeId) {
      ledger.violated('no loss', `store ${ledger.storeId} is gone, ${event.storeId} is in its place`);
    }
    this.#closedInOrder = false;
    ledger.storeId = event.storeId;
    ledger.epoch = event.epoch;
    ledger.epochKnown = true;
    ledger.openedWallMs = event.wallMs;
    this.#reopens.opened();
  }

  #callFailed(event: CallFailed): void {
    const call = this.#ledger.calls.get(event.call);
    if (call === undefined) return;
    this.#ledger.calls.delete(event.call);
    if (call.event === 'enqueue') this.#enqueues.failed(event);
    else if (call.event === 'settle') this.#settles.failed(call, event);
    else if (call.event === 'claim' && event.outcome === 'unknown') this.#ledger.addUnknownClaim(call);
  }

  #healthChanged({ status, atMs }: HealthChanged): void {
    if (status === 'failed' && !this.#failed) {
      this.#ledger.epochKnown = false;
      this.#reopens.engineEnded({ atMs }, this.#ledger.options.rollbackWindowMs);
    }
    this.#failed = status === 'failed';
  }

  #checkPoison(event: HistoryEvent): void {
    const returned = event.event === 'enqueued' || event.event === 'settled' || event.event === 'acted';
    if (returned || (event.event === 'claimed' && event.jobs.length > 0)) {
      this.#ledger.violated('poison', `call ${event.call} succeeded after the store had failed`);
    }
  }

  #processEnded(event: ProcessEnded): void {
    const { calls } = this.#ledger;
    if (this.#closed && event.how === 'exit') {
      for (const call of calls.values()) {
        this.#ledger.violated(
          'liveness',
          `call ${call.call} (${call.event}) never completed although the store closed`,
        );
      }
      this.#closedInOrder = true;
    }
    for (const call of calls.values()) if (call.event === 'claim') this.#ledger.addUnknownClaim(call);
    calls.clear();
    this.#enqueues.ended();
    this.#reopens.engineEnded(event, event.how === 'power' ? this.#ledger.options.rollbackWindowMs : 0);
    this.#failed = false;
    this.#closed = false;
  }
}
