import type { Attempt, Enqueued, LeaseRef, SettleResult } from '@holdfast/contract';

export type SettleKind = 'ack' | 'fail' | 'release' | 'extend';

export interface RequestedJob {
  /** The payload's key, which is unique among all processes. */
  readonly key: string;
  readonly dedupeKey?: string | undefined;
}

export interface DeliveredJob extends LeaseRef {
  readonly key: string;
  readonly attempt: number;
}

/** What a process records. Enqueues and settlements are recorded before they are made, and again with their result. */
export type ProcessEvent =
  | { readonly event: 'enqueue'; readonly call: number; readonly jobs: readonly RequestedJob[] }
  | { readonly event: 'enqueued'; readonly call: number; readonly results: readonly Enqueued[] }
  /** `expiresAtMs` is the earliest time at which the leases may expire. It is absent if they outlast the test. */
  | { readonly event: 'claimed'; readonly jobs: readonly DeliveredJob[]; readonly expiresAtMs?: number | undefined }
  /** The store's record of the earlier attempts of a job that was just claimed. */
  | { readonly event: 'attempts'; readonly token: string; readonly earlier: readonly EarlierAttempt[] }
  | { readonly event: 'settle'; readonly token: string; readonly kind: SettleKind }
  | { readonly event: 'settled'; readonly token: string; readonly kind: SettleKind; readonly result: SettleResult }
  /** A call failed, or returned something that the process itself can tell is wrong. */
  | { readonly event: 'problem'; readonly text: string };

export type EarlierAttempt = Pick<Attempt, 'attempt' | 'worker' | 'outcome'>;

/** The test is about to end a process. */
export interface EndEvent {
  readonly event: 'end';
  readonly how: 'kill' | 'close';
  readonly isOwner: boolean;
}

/** `process` is also the name of that process's worker. All processes share the monotonic clock of `atMs`. */
export type ChaosEvent = (ProcessEvent | EndEvent) & { readonly process: string; readonly atMs: number };

export type EventOf<Name extends ChaosEvent['event']> = Extract<ChaosEvent, { readonly event: Name }>;
