import type { RequestedJob } from './history-event.js';

/** A lease as its holder knows it. */
export interface HeldLease {
  readonly token: string;
  readonly attempt: number;
  /** Identifies the engine instance that granted the lease. Leases end with their engine. */
  readonly run: number;
  /** The earliest time at which the lease can expire. */
  endsAtMs: number;
  /** The call that the holder made to end the lease, whether or not it returned. */
  requested?: 'ack' | 'fail' | 'release';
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
  unknownClaims = 0;
  lease: HeldLease | undefined;
  /** The number of acks that were sent and not rejected, by token. */
  readonly acksRequested = new Map<string, number>();
  acked: { readonly token: string; readonly atMs: number } | undefined;
  /** Set if the ack was confirmed this long before a power failure, and so may have been lost. */
  doubtedAckMs: number | undefined;
  dead: 'no' | 'maybe' | 'yes' = 'no';
  /** Whether the handler asked to dead-letter the job immediately. */
  deadRequested = false;
  redriveRequested = false;
  /** The upper bound on attempts before an unconfirmed redrive, which may be rolled back with everything after it. */
  highBeforeRedrive: number | undefined;
  cancelRequested = false;
  removeRequested = false;
  /** A confirmed cancellation or removal, and when it was confirmed. */
  ended: { readonly how: 'cancel' | 'remove'; readonly atMs: number } | undefined;
  /** The state found by the last open. */
  state: string | undefined;
  /** When a call's result last changed the job. */
  changedAtMs = 0;
  /** The times of its deliveries since the last open. */
  deliveredAtMs: number[] = [];
  dueWallMs: number;
  /** The values of `notedBy` that the job may have. */
  notedBy = new Set<string | undefined>([undefined]);
  /** All of those since the last open, to which a power failure may return it. */
  notedSinceOpen = new Set(this.notedBy);

  constructor(
    readonly requested: RequestedJob,
    readonly call: number,
    calledWallMs: number,
  ) {
    this.dueWallMs = calledWallMs + requested.delayMs;
  }

  /** Whether the job's enqueue was confirmed or the job has been observed. */
  get mustExist(): boolean {
    return this.enqueue === 'ok' || this.visible;
  }

  /** Whether the job may legitimately have disappeared. */
  get mayBeForgotten(): boolean {
    return this.mayBeCompleted || this.removeRequested || this.ended?.how === 'remove';
  }

  get mayBeCompleted(): boolean {
    return this.acked !== undefined || this.acksRequested.size > 0;
  }

  requestAck(token: string): void {
    this.acksRequested.set(token, (this.acksRequested.get(token) ?? 0) + 1);
  }

  rejectAck(token: string): void {
    const left = (this.acksRequested.get(token) ?? 0) - 1;
    if (left > 0) this.acksRequested.set(token, left);
    else this.acksRequested.delete(token);
  }

  /** Records a call that may write or clear the job's runMeta. */
  requestNote(token: string | undefined): void {
    this.notedBy.add(token);
    this.notedSinceOpen.add(token);
  }

  setAttempts(attempts: number, unknownClaims: number): void {
    this.low = attempts;
    this.high = attempts;
    this.unknownClaims = unknownClaims;
  }

  toString(): string {
    return `job ${this.id ?? '(no id yet)'} "${this.requested.key}"`;
  }
}
