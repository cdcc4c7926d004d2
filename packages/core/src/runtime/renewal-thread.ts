import type { HeldLeases, RenewalModule } from '@holdfast/contract/internal';

/** What a worker holds. Times are on the monotonic clock that all threads share. */
export interface LeaseReport extends Omit<HeldLeases, 'claimedWithinMs'> {
  readonly module: RenewalModule;
  /** The event loop was running at this time. */
  readonly atMs: number;
  /** When the latest renewal that the store has confirmed was sent. */
  readonly renewedAtMs: number;
  /** Any lease that is missing from `tokens` was claimed after this time. */
  readonly claimingSinceMs: number;
}

/** Without a report, the thread forgets the worker. */
export interface ToRenewalThread {
  readonly id: number;
  readonly report?: LeaseReport;
}

/** What the thread has done for a worker. */
export interface RenewalStatus {
  /** The thread has made the leases last until this time. */
  readonly keptUntilMs?: number;
  /** A sentence that says why the thread did not renew them when it last had to. */
  readonly problem?: string | undefined;
}

export interface FromRenewalThread extends RenewalStatus {
  readonly id: number;
}

/** The application's side of the thread. `key` identifies a worker. No method throws. */
export interface RenewalThread {
  report(key: object, report: LeaseReport): void;
  statusOf(key: object): RenewalStatus;
  forget(key: object): void;
}
