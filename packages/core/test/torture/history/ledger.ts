import { CheckReport, type Invariant } from './check-report.js';
import type { ActionCalled, ClaimCalled, EnqueueCalled, SettleCalled } from './history-event.js';
import type { JobHistory } from './job-history.js';

export type OpenCall = EnqueueCalled | ClaimCalled | SettleCalled | ActionCalled;

export interface CheckOptions {
  /**
   * Results other than enqueues may be rolled back if they came within this time before a power failure or failed sync.
   */
  readonly rollbackWindowMs: number;
  /** The maximum delay before a due job is delivered to a waiting consumer. */
  readonly startWithinMs: number;
  /** Set if the wall clock was changed during the history, which disables the start time checks. */
  readonly wallClockIsSet: boolean;
}

export const CHECK_DEFAULTS: CheckOptions = { rollbackWindowMs: 2000, startWithinMs: 10_000, wallClockIsSet: false };

/** The state that all checks share while reading a history. */
export class Ledger {
  readonly report = new CheckReport();
  readonly byKey = new Map<string, JobHistory>();
  readonly byId = new Map<string, JobHistory>();
  /** Jobs that are not known to be completed or absent. */
  readonly live = new Set<JobHistory>();
  readonly calls = new Map<number, OpenCall>();
  /** The number of claims with an unknown outcome, by queue. */
  readonly unknownClaims = new Map<string, number>();
  /** Counts engine instances. A process that reopens its store has several. */
  run = 0;
  epoch = 0;
  /** False after an in-process reopen, when the new epoch is only known to be greater. */
  epochKnown = true;
  line = 0;
  storeId: string | undefined;
  /** When the current process opened the store. No job can have started earlier. */
  openedWallMs = 0;
  /**
   * Every result before this time is durable, because a later enqueue was confirmed and the log keeps commits in order.
   */
  provenUpToMs = 0;
  /** When the last engine ended. A later crash cannot roll back results from before then. */
  endedAtMs = 0;
  /** The highest token returned so far. */
  lastToken = '';
  /** The highest ID number returned so far. */
  lastIdNumber = -1;

  constructor(readonly options: CheckOptions) {}

  violated(invariant: Invariant, problem: string): void {
    this.report.violated(invariant, this.line, problem);
  }

  /** Removes and returns a pending call of the given kind. */
  takeCall<Event extends OpenCall['event']>(
    call: number,
    event: Event,
  ): Extract<OpenCall, { readonly event: Event }> | undefined {
    const open = this.calls.get(call);
    if (open === undefined || open.event !== event) {
      this.violated('liveness', `call ${call} returned but was not a pending ${event}`);
      return undefined;
    }
    this.calls.delete(call);
    return open as Extract<OpenCall, { readonly event: Event }>;
  }

  /** Records the success of a call that is durable when it returns. */
  prove(call: OpenCall): void {
    this.provenUpToMs = Math.max(this.provenUpToMs, call.atMs);
  }

  unknownClaimsOf(queue: string): number {
    return this.unknownClaims.get(queue) ?? 0;
  }

  /** The upper bound on attempts. Each claim with an unknown outcome may have leased the job. */
  highOf(job: JobHistory): number {
    return job.high + this.unknownClaimsOf(job.requested.queue) - job.unknownClaims;
  }

  /** Records a claim whose outcome is unknown. */
  addUnknownClaim(claim: ClaimCalled): void {
    for (const queue of claim.queues) this.unknownClaims.set(queue, this.unknownClaimsOf(queue) + 1);
  }

  checkEpoch(epoch: number, what: string): void {
    if (this.epochKnown ? epoch !== this.epoch : epoch <= this.epoch) {
      this.violated('token order', `${what} has epoch ${epoch}, but the last reported epoch is ${this.epoch}`);
    }
  }

  /** Handles a confirmed ack that turns out to be lost. Returns whether a power or disk failure explains the loss. */
  rollBackAck(job: JobHistory): boolean {
    const { report } = this;
    const ageMs = job.doubtedAckMs;
    if (ageMs === undefined) return false;
    report.acksRolledBack++;
    report.oldestRolledBackMs = Math.max(report.oldestRolledBackMs, ageMs);
    job.acked = undefined;
    job.doubtedAckMs = undefined;
    return true;
  }

  checkRunMeta(job: JobHistory, notedBy: string | undefined): void {
    if (job.notedBy.has(notedBy)) return;
    const expected = Array.from(job.notedBy, (token) => token ?? 'none').join(' or ');
    this.violated('facts persist', `${job} has the runMeta of ${notedBy ?? 'none'}, expected ${expected}`);
  }

  give(job: JobHistory, id: string): void {
    const other = this.byId.get(id);
    if (other !== undefined && other !== job)
      this.violated('ids', `${other} and "${job.requested.key}" have the same ID`);
    if (job.id !== undefined && job.id !== id) this.violated('ids', `${job} also exists as ${id}`);
    job.id = id;
    this.byId.set(id, job);
  }
}
