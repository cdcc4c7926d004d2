import type { JobAsked } from './history-event.js';

/** A lease as its holder knows it. */
export interface HeldLease {
  readonly token: string;
  readonly attempt: number;
  /** Identifies the engine instance that granted the lease. Leases end with their engine. */
  readonly run: number;
  /** The earliest time at which the lease can expire. */
  endsAtMs: number;
  /** The call that the holder made to end the lease, whether or not it returned. */
  asked?: 'ack' | 'fail' | 'release';
  settled: boolean;
}

/** What clients know about one job. Calls with an unknown outcome widen the bounds. */
export class JobHistory {
  id: string | undefined;
  /** Also `unknown` while the enqueue is pending. */
  enqueue: 'ok' | 'unknown' | 'rejected' = 'unknown';
  /** Whether the job was delivered or listed, after which it must not vanish. */
  visible = false;
  /** Whether an open showed that the job does not exist. */
  absent = false;
  /** Lower and upper bounds on the attempt count. */
  low = 0;
  high = 0;
  /**
   * The queue's number of claims with an unknown outcome when the bounds were set. Each later one may have added an
   * attempt.
   */
  blindClaims = 0;
  lease: HeldLease | undefined;
  /** The number of acks that were sent and not rejected, by token. */
  readonly acksAsked = new Map<string, number>();
  acked: { readonly token: string; readonly atMs: number } | undefined;
  /** Set if the ack was confirmed this long before a power failure, and so may have been lost. */
  doubtedAckMs: number | undefined;
  dead: 'no' | 'maybe' | 'yes' = 'no';
  /** Whether the handler asked to dead-letter the job immediately. */
  deadAsked = false;
  redriveAsked = false;
  /** The upper bound on attempts before an unconfirmed redrive, which may be rolled back with everything after it. */
  highBeforeRedrive: number | undefined;
  cancelAsked = false;
  removeAsked = false;
  /** A confirmed cancellation or removal, and when it was confirmed. */
  ended: { readonly how: 'cancel' | 'remove'; readonly atMs: number } | undefined;
  /** The state found by the last open. */
  state: string | undefined;
  /** When a call's result last changed the job. */
  changedAtMs = 0;
  /** The times of its deliveries since the last open. */
  deliveredAtMs: number[] = [];
  dueWallMs: number;

  constructor(
    readonly asked: JobAsked,
    readonly call: number,
    calledWallMs: number,
  ) {
    this.dueWallMs = calledWallMs + asked.delayMs;
  }

  /** Whether the job's enqueue was confirmed or the job has been observed. */
  get mustExist(): boolean {
    return this.enqueue === 'ok' || this.visible;
  }

  /** Whether the job may legitimately have disappeared. */
  get mayBeForgotten(): boolean {
    return this.mayBeCompleted || this.removeAsked || this.ended?.how === 'remove';
  }

  get mayBeCompleted(): boolean {
    return this.acked !== undefined || this.acksAsked.size > 0;
  }

  askAck(token: string): void {
    this.acksAsked.set(token, (this.acksAsked.get(token) ?? 0) + 1);
  }

  refuseAck(token: string): void {
    const left = (this.acksAsked.get(token) ?? 0) - 1;
    if (left > 0) this.acksAsked.set(token, left);
    else this.acksAsked.delete(token);
  }

  setAttempts(attempts: number, blindClaims: number): void {
    this.low = attempts;
    this.high = attempts;
    this.blindClaims = blindClaims;
  }

  toString(): string {
    return `job ${this.id ?? '(no id yet)'} "${this.asked.key}"`;
  }
}
