import type { DroppedRequestIds, Hold, JobError, RunMeta } from '@holdfast/contract';
import type { ErrorData } from './error-data.js';
// The message formats of the hot calls in `STORE_CALLS`, and of the host's notices.

import type { CheckedNote } from '@holdfast/contract/internal';
import type {
  EngineFail,
  EngineJobs,
  EnqueueResult,
  JobExtras,
  ManyNames,
  PayloadColumn,
  ShapeColumn,
} from '../engine/engine-calls.js';
import type { Welcome } from './socket/socket-messages.js';

/** Notifications that the host sends without a request. */
export type EngineNotification =
  /** Why new jobs are now rejected; `undefined` when they are accepted again. */
  | { readonly full: string | undefined }
  /** Why calls are waiting for the owner of a shared log; `undefined` when it responds again. Made by the client. */
  | { readonly unresponsive: string | undefined }
  /** Leases that were ended by an operator's cancel. */
  | { readonly cancelled: LeaseColumns }
  /** The ids of dead jobs whose death notices did not fit on the disk. Sent only to the engine's own process. */
  | { readonly unreportedDeaths: readonly string[] }
  /** Sent at most once by each engine. */
  | { readonly manyNames: ManyNames }
  /** The namespaces of a durable commit. The client itself reports `all` after a takeover. */
  | { readonly entriesChanged: readonly string[] | 'all' };

/** Sent to the client when the engine is ready. */
export interface EngineGreeting {
  readonly storeTag: string;
  /** A client rejects the owner of a shared log unless it sends this field and the next. */
  readonly hasLastingKeys: true;
  /** The owner notices when a thread renews leases through its session's file. Present if the log is shared. */
  readonly readsSessionTimes?: true;
  /** Absent in release 0.5.0. See previous-release.ts. */
  readonly knowsFacts?: true;
  /** Present if the log is shared. */
  readonly sharing?: Welcome;
}

export type EnqueueBatch = EngineJobs;

/** Ids are consecutive from `firstId`, unless `each` is present and gives every job's result. */
export interface EnqueuedBatch {
  readonly firstId: number;
  /** 1 for each scheduled job. Absent if all are ready. */
  readonly scheduled?: Uint8Array;
  readonly each?: EnqueueResult['each'];
  /** See `EnqueueResult`. */
  readonly rejected?: readonly { readonly from: number; readonly to: number; readonly error: ErrorData }[];
  readonly dropped?: DroppedRequestIds;
  /** How long the engine's latest sync took. Receipts omit it. */
  readonly syncMs?: number;
}

/** The jobs leased to one claim. A claim without jobs returns `undefined` instead. */
export interface ClaimedBatch {
  /** When the engine replied, on the monotonic clock that all threads and processes of a machine share. */
  readonly respondedAtMs: number;
  /** The host may take these jobs back, unless the client reports them as received within `receiveWithinMs`. */
  readonly isRecallable?: true;
  /** Four numbers per job (see claimed-batch.ts). */
  readonly numbers: Float64Array;
  /** Indexed by job. Absent if no job has extras. */
  readonly extras?: readonly (JobExtras | undefined)[];
  /** Indexed by job. Absent if no job has a group. */
  readonly groups?: readonly (string | undefined)[];
  /** Indexed by job. Absent if all are 0. */
  readonly crashes?: readonly number[];
  /** Indexed by job. Absent if no job has one. */
  readonly runMetas?: readonly (RunMeta | undefined)[];
  readonly shapes: ShapeColumn;
  readonly payloads: PayloadColumn;
}

export interface LeaseColumns {
  readonly ids: Float64Array;
  readonly tokens: Float64Array;
}

export interface AckBatch extends LeaseColumns {
  /** Absent when no ack has a result. */
  readonly results?: PayloadColumn;
  /** Indexes of the acks that have `resultLost`. Absent if there are none. */
  readonly lost?: readonly number[];
}

export interface EndedLeaseColumns extends LeaseColumns {
  /** The indexes of the `unstarted` items. Absent if there are none. */
  readonly unstarted?: readonly number[];
}

export interface FailBatch extends EndedLeaseColumns {
  readonly errors: readonly JobError[];
  readonly thens: readonly EngineFail['then'][];
}

export interface ReleaseBatch extends EndedLeaseColumns {
  /** Absent if no release has a delay. */
  readonly delaysMs?: Float64Array;
  /** Absent if no release has a hold. */
  readonly holds?: readonly (Hold | undefined)[];
}

export interface ExtendBatch extends LeaseColumns {
  readonly leasesMs: Float64Array;
}

export interface NoteBatch extends LeaseColumns {
  readonly notes: readonly CheckedNote[];
}

/** `codes` index `SETTLE_RESULTS`, and are absent if all results are `ok`. */
export interface SettledBatch {
  readonly codes?: Uint8Array;
}
