import type { CallFailed, SettleCalled, SettleItem, SettleReturned } from './history-event.js';
import type { JobHistory } from './job-history.js';
import type { Ledger } from './ledger.js';

/** Checks calls that end, extend or use leases: only the active lease's token has an effect, which persists. */
export class SettleCheck {
  readonly #ledger: Ledger;

  constructor(ledger: Ledger) {
    this.#ledger = ledger;
  }

  called(event: SettleCalled): void {
    this.#ledger.calls.set(event.call, event);
    for (const { id, token } of event.items) {
      const job = this.#ledger.byId.get(id);
      if (job !== undefined) this.#widen(job, token, event);
    }
  }

  /** The call may take effect from now on, whether or not it ever returns. */
  #widen(job: JobHistory, token: string, { kind, dead, leaseMs, atMs }: SettleCalled): void {
    if (kind === 'ack') job.requestAck(token);
    const { lease } = job;
    if (lease?.token !== token || lease.run !== this.#ledger.run || lease.settled) return;
    if (kind === 'extend') {
      lease.endsAtMs = Math.min(lease.endsAtMs, atMs + (leaseMs ?? 0));
      return;
    }
    if (kind === 'note') {
      job.requestNote(token);
      return;
    }
    lease.requested ??= kind;
    if (kind === 'release') job.low = Math.min(job.low, lease.attempt - 1);
    if (kind !== 'fail') return;
    if (dead || lease.attempt === job.requested.maxAttempts) job.dead = 'maybe';
    if (dead) job.deadRequested = true;
  }

  returned(event: SettleReturned): void {
    const call = this.#ledger.takeCall(event.call, 'settle');
    if (call === undefined) return;
    for (const [index, item] of call.items.entries()) {
      const result = event.results[index];
      const job = this.#ledger.byId.get(item.id);
      if (job === undefined) {
        if (result !== 'missing')
          this.#ledger.violated('fencing', `${item.id} is unknown, but the result was ${result}`);
      } else if (result === 'ok') this.#settled(job, item, call, event.atMs);
      else this.#rejected(job, item, call, event.atMs, result);
    }
  }

  #settled(job: JobHistory, { token }: SettleItem, call: SettleCalled, atMs: number): void {
    const { lease } = job;
    const live = lease?.token === token && lease.run === this.#ledger.run && !lease.settled ? lease : undefined;
    if (live === undefined) {
      if (call.kind === 'ack' && isRepeated(job, token)) job.acked ??= { token, atMs };
      else {
        this.#ledger.violated('fencing', `${job}: ${call.kind} with ${token} succeeded after its lease had ended`);
      }
      return;
    }
    job.changedAtMs = atMs;
    if (job.ended !== undefined && call.atMs > job.ended.atMs) {
      this.#ledger.violated(
        'actions persist',
        `${job} was ended by ${job.ended.how} before its ${call.kind} with ${token}`,
      );
    }
    if (call.kind === 'extend') live.endsAtMs = call.atMs + (call.leaseMs ?? 0);
    else if (call.kind === 'note') job.notedBy = new Set(job.redriveRequested ? [token, undefined] : [token]);
    else this.#end(job, live.attempt, call, token, atMs);
  }

  #end(job: JobHistory, attempt: number, call: SettleCalled, token: string, atMs: number): void {
    const { report } = this.#ledger;
    if (job.lease !== undefined) job.lease.settled = true;
    if (call.kind === 'ack') {
      job.acked = { token, atMs };
      report.acked++;
    } else if (call.kind === 'release') {
      job.setAttempts(attempt - 1, this.#ledger.unknownClaimsOf(job.requested.queue));
    } else if (call.dead || attempt === job.requested.maxAttempts) {
      job.dead = 'yes';
    } else {
      job.dead = 'no';
    }
  }

  #rejected(
    job: JobHistory,
    { token }: SettleItem,
    call: SettleCalled,
    atMs: number,
    result: string | undefined,
  ): void {
    const ledger = this.#ledger;
    const { lease } = job;
    ledger.report.staleRejected++;
    if (call.kind === 'ack') job.rejectAck(token);
    if (result === 'missing' && job.mustExist && !job.mayBeForgotten) ledger.violated('no loss', `${job} is missing`);
    if (lease?.token !== token || lease.run !== ledger.run) return;
    const acted = job.cancelRequested || job.removeRequested || job.ended !== undefined;
    const ownWay = acted || lease.settled || (lease.requested !== undefined && lease.requested !== call.kind);
    if (!ownWay && atMs < lease.endsAtMs && job.acked === undefined) {
      const early = Math.round(lease.endsAtMs - atMs);
      ledger.violated(
        'lease time',
        `${job}: ${call.kind} with ${token} was rejected ${early} ms before the lease expires`,
      );
    }
    if (lease.attempt === job.requested.maxAttempts && job.dead === 'no') job.dead = 'maybe';
  }

  failed(call: SettleCalled, event: CallFailed): void {
    if (event.outcome === 'unknown' || call.kind !== 'ack') return;
    for (const { id, token } of call.items) this.#ledger.byId.get(id)?.rejectAck(token);
  }
}

/**
 * Whether this ack repeats one that succeeded or has an unknown outcome, so that this token may have completed the job.
 */
function isRepeated(job: JobHistory, token: string): boolean {
  return job.acked?.token === token || (job.acksRequested.get(token) ?? 0) > 1;
}
