import type { RedeliveryCause } from './check-report.js';
import type { EnqueueCheck } from './enqueue-check.js';
import type { ClaimCalled, ClaimReturned, JobDelivered } from './history-event.js';
import type { JobHistory } from './job-history.js';
import type { Ledger } from './ledger.js';

/** Checks claims: which jobs are delivered, when, how often and with which token. */
export class DeliveryCheck {
  readonly #ledger: Ledger;
  readonly #enqueues: EnqueueCheck;
  /** For each claim, the highest token returned before the claim was made. */
  readonly #tokensBefore = new Map<number, string>();

  constructor(ledger: Ledger, enqueues: EnqueueCheck) {
    this.#ledger = ledger;
    this.#enqueues = enqueues;
  }

  called(event: ClaimCalled): void {
    this.#ledger.calls.set(event.call, event);
    this.#tokensBefore.set(event.call, this.#ledger.lastToken);
  }

  returned(event: ClaimReturned): void {
    const ledger = this.#ledger;
    const claim = ledger.takeCall(event.call, 'claim');
    if (claim === undefined) return;
    const before = this.#tokensBefore.get(event.call) ?? '';
    this.#tokensBefore.delete(event.call);
    for (const delivered of event.jobs) {
      ledger.report.deliveries++;
      if (delivered.token <= before) {
        ledger.violated(
          'token order',
          `${delivered.token} is not above ${before}, which was returned before its claim`,
        );
      }
      ledger.checkEpoch(Number.parseInt(delivered.token.slice(0, 6), 16), delivered.token);
      if (delivered.token > ledger.lastToken) ledger.lastToken = delivered.token;
      const job = this.#enqueues.meet(delivered.id, delivered, delivered);
      if (job !== undefined) this.#deliver(job, delivered, claim, event);
    }
  }

  #deliver(
    job: JobHistory,
    { token, attempt, notedBy }: JobDelivered,
    claim: ClaimCalled,
    { atMs, wallMs }: ClaimReturned,
  ): void {
    const ledger = this.#ledger;
    this.#checkState(job, token, claim);
    this.#checkAttempt(job, attempt);
    this.#checkPreviousLease(job, token, atMs);
    this.#checkStart(job, wallMs);
    ledger.checkRunMeta(job, notedBy);
    job.lease = { token, attempt, run: ledger.run, endsAtMs: claim.atMs + claim.leaseMs, settled: false };
    job.setAttempts(attempt, ledger.unknownClaimsOf(job.requested.queue));
    job.deliveredAtMs.push(atMs);
    job.changedAtMs = atMs;
    job.dead = 'no';
    job.redriveRequested = false;
  }

  #checkState(job: JobHistory, token: string, claim: ClaimCalled): void {
    const ledger = this.#ledger;
    if (job.acked !== undefined && !ledger.rollBackAck(job)) {
      ledger.violated('ack is final', `${job} was acked with ${job.acked.token} and is delivered with ${token}`);
    }
    // A claim made before the action may already have leased the job.
    if (job.ended !== undefined && claim.atMs > job.ended.atMs) {
      ledger.violated('actions persist', `${job} was ended by ${job.ended.how} and is delivered with ${token}`);
    }
    if (job.dead === 'yes' && !job.redriveRequested) {
      ledger.violated('dead only at max', `${job} is dead and is delivered with ${token}`);
    }
  }

  #checkAttempt(job: JobHistory, attempt: number): void {
    const ledger = this.#ledger;
    const most = ledger.highOf(job) + 1;
    if (attempt < job.low + 1 || attempt > most) {
      ledger.violated('attempts', `${job} is delivered as attempt ${attempt}, expected ${job.low + 1} to ${most}`);
    }
    const { maxAttempts } = job.requested;
    if (maxAttempts !== null && attempt > maxAttempts) {
      ledger.violated('attempts', `${job} is delivered as attempt ${attempt} of ${maxAttempts}`);
    }
  }

  #checkPreviousLease(job: JobHistory, token: string, atMs: number): void {
    const ledger = this.#ledger;
    const { lease } = job;
    if (lease === undefined) return;
    if (token <= lease.token)
      ledger.violated('token order', `${job} had ${lease.token} and is delivered with ${token}`);
    const cause = this.#causeOf(job, atMs);
    if (cause === undefined) {
      const early = Math.round(lease.endsAtMs - atMs);
      ledger.violated(
        'fencing',
        `${job} is leased with ${lease.token} for ${early} ms more and is delivered with ${token}`,
      );
    } else if (job.acked === undefined) {
      ledger.report.redeliveries[cause]++;
    }
  }

  /** Returns why the previous lease ended, or `undefined` if nothing could have ended it. */
  #causeOf(job: JobHistory, atMs: number): RedeliveryCause | undefined {
    const { lease } = job;
    if (job.redriveRequested) return 'redriven';
    if (lease?.requested === 'fail') return 'failed';
    if (lease?.requested === 'release') return 'released';
    if (lease?.run !== this.#ledger.run) return 'restart';
    return atMs >= lease.endsAtMs ? 'leaseExpired' : undefined;
  }

  #checkStart(job: JobHistory, wallMs: number): void {
    const { report, openedWallMs, options } = this.#ledger;
    if (options.wallClockIsSet) return;
    if (wallMs < job.dueWallMs) {
      this.#ledger.violated('delay', `${job} is delivered ${job.dueWallMs - wallMs} ms before its time`);
    }
    if (job.requested.delayMs > 0 && job.deliveredAtMs.length === 0 && job.high === 0) {
      report.latestStartMs = Math.max(report.latestStartMs, wallMs - Math.max(job.dueWallMs, openedWallMs));
    }
  }
}
