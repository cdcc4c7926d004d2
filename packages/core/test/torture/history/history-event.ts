import type { JobError, RecoveryReport } from '@holdfast/contract';
/**
 * One line of the journal, stored as JSON outside the store's directory. The process under test writes a line before
 * each call and another after its result. A call without a result may or may not have been applied.
 *
 * `atMs` is CLOCK_MONOTONIC, which all processes on a machine share; `wallMs` is the wall clock.
 */
export type HistoryEvent =
  | ProcessStarted
  | StoreOpened
  | StoreRow
  | StoreCounts
  | EnqueueCalled
  | EnqueueReturned
  | ClaimCalled
  | ClaimReturned
  | SettleCalled
  | SettleReturned
  | ActionCalled
  | ActionReturned
  | CallFailed
  | HealthChanged
  | SyncsSeen
  | StoreClosed
  | ProcessEnded;

interface Timed {
  readonly atMs: number;
}

interface ProcessStarted extends Timed {
  readonly event: 'started';
  readonly pid: number;
}

export interface StoreOpened extends Timed {
  readonly event: 'opened';
  readonly wallMs: number;
  readonly storeId: string;
  readonly epoch: number;
  readonly recovery: RecoveryReport['kind'];
  readonly tornBytes: number;
  readonly leasesEnded: number;
  /** Earlier segments have been removed by compaction. */
  readonly firstSegment: number;
  readonly bytes: number;
}

/** A job as listed right after an open, before any other call. The rows and counts describe the same moment. */
export interface StoreRow extends RunMetaSeen {
  readonly event: 'row';
  readonly id: string;
  readonly state: string;
  readonly queue: string;
  readonly priority: number;
  readonly attempts: number;
  readonly maxAttempts: number | null;
  /** Set for jobs that may run again, so that their payloads are checked first. */
  readonly payload?: PayloadSeen;
  /** Set for dead jobs: the outcome of each attempt since the last redrive. */
  readonly outcomes?: readonly string[];
  /** The error of the latest attempt, if it has one. */
  readonly lastError?: Omit<JobError, 'message'>;
}

interface RunMetaSeen {
  /** The token of the lease that wrote the job's runMeta. Absent if it has none. */
  readonly notedBy?: string;
}

export interface PayloadSeen {
  /** The unique key that the producer assigned. */
  readonly key: string;
  readonly hash: string;
}

/** The store's counts by queue and state, recorded after the rows. */
export interface StoreCounts {
  readonly event: 'counts';
  readonly counts: Readonly<Record<string, Readonly<Record<string, number>>>>;
}

export interface RequestedJob extends PayloadSeen {
  readonly queue: string;
  readonly priority: number;
  readonly maxAttempts: number | null;
  readonly delayMs: number;
}

export interface EnqueueCalled extends Timed {
  readonly event: 'enqueue';
  readonly call: number;
  readonly wallMs: number;
  readonly jobs: readonly RequestedJob[];
}

export interface EnqueueReturned extends Timed {
  readonly event: 'enqueued';
  readonly call: number;
  readonly ids: readonly string[];
}

export interface ClaimCalled extends Timed {
  readonly event: 'claim';
  readonly call: number;
  readonly queues: readonly string[];
  readonly leaseMs: number;
}

export interface JobDelivered extends PayloadSeen, RunMetaSeen {
  readonly id: string;
  readonly token: string;
  readonly attempt: number;
  readonly queue: string;
  readonly priority: number;
  readonly maxAttempts: number | null;
}

export interface ClaimReturned extends Timed {
  readonly event: 'claimed';
  readonly call: number;
  readonly wallMs: number;
  readonly jobs: readonly JobDelivered[];
}

export type SettleKind = 'ack' | 'fail' | 'release' | 'extend' | 'note';

export interface SettleItem {
  readonly id: string;
  readonly token: string;
}

export interface SettleCalled extends Timed {
  readonly event: 'settle';
  readonly call: number;
  readonly kind: SettleKind;
  readonly items: readonly SettleItem[];
  /** For `fail`: dead-letter the job immediately. */
  readonly dead?: boolean;
  /** For `extend`. */
  readonly leaseMs?: number;
}

export interface SettleReturned extends Timed {
  readonly event: 'settled';
  readonly call: number;
  readonly results: readonly string[];
}

export type ActionKind = 'redrive' | 'cancel' | 'remove';

/** An operator action on one job. */
export interface ActionCalled extends Timed {
  readonly event: 'act';
  readonly call: number;
  readonly kind: ActionKind;
  readonly id: string;
}

export interface ActionReturned extends Timed {
  readonly event: 'acted';
  readonly call: number;
  readonly done: boolean;
}

export interface CallFailed extends Timed {
  readonly event: 'failed';
  readonly call: number;
  readonly outcome: 'rejected' | 'unknown';
  readonly code: string;
}

export interface HealthChanged extends Timed {
  readonly event: 'health';
  readonly status: string;
}

/** A periodic sample of the store's sync latency. */
interface SyncsSeen extends Timed {
  readonly event: 'syncs';
  /** Since the store was opened. */
  readonly longestMs: number;
}

/** Recorded after `close` returns. */
interface StoreClosed extends Timed {
  readonly event: 'closed';
}

/** Recorded by the parent after the process has ended. */
export interface ProcessEnded extends Timed {
  readonly event: 'ended';
  /** `power` means that unsynced data was lost. `atMs` is when the process stopped running. */
  readonly how: 'exit' | 'killed' | 'power';
}
