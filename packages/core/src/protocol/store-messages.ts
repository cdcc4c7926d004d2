import type {
  ActionOrigin,
  ActionOutcome,
  DeadGroupFilter,
  DeadGroupPage,
  HistogramSeries,
  HistogramsRequest,
  JobDetail,
  JobEnd,
  JobError,
  JobFilter,
  JobId,
  JobRow,
  LeaseExpiry,
  LeaseRow,
  Page,
  PageRequest,
  QueuePause,
  Selection,
  SnapshotReport,
  StorageReport,
  StoreMetrics,
  WorkerSummary,
} from '@holdfast/contract';
import type { CheckedNote, EventsPage } from '@holdfast/contract/rules';
import type {
  CloneResult,
  EngineClaim,
  EngineClone,
  EngineEndWait,
  EngineEvents,
  EngineFail,
  EngineJobs,
  EnginePause,
  EnginePlan,
  EngineRequest,
  EnqueueResult,
  JobAction,
  JobExtras,
  PayloadColumn,
  PlanPart,
  ShapeColumn,
} from '../engine/engine-calls.js';
import type { QueueColumns } from './queue-columns.js';

/**
 * Everything that is asked of an engine of jobs through a port. Calls that come by the thousand are merged: one call
 * here stands for all calls of its kind that the application made in one turn, and its result has an entry for each item, in order.
 * Ids and tokens are numbers, as in the engine; 0 stands for a text that is no id or token of this store.
 */
export type StoreCalls = {
  enqueue: { args: EnqueueBatch; result: EnqueuedBatch };
  claim: { args: EngineClaim; result: ClaimedBatch | undefined };
  ack: { args: AckBatch; result: SettledBatch };
  fail: { args: FailBatch; result: SettledBatch };
  release: { args: ReleaseBatch; result: SettledBatch };
  extend: { args: ExtendBatch; result: SettledBatch };
  note: { args: NoteBatch; result: SettledBatch };
  act: {
    args: { readonly act: JobAction; readonly selection: Selection; readonly by: ActionOrigin };
    result: ActionOutcome;
  };
  clone: { args: EngineClone; result: CloneResult };
  pause: { args: EnginePause; result: QueuePause };
  resume: { args: Omit<EnginePause, 'forMs'>; result: boolean };
  /** By name, those behind `after` (none is before ''), at most `limit`: a store may have more than one message should carry. */
  queues: { args: { readonly after: string; readonly limit: number }; result: QueueColumns };
  /** Those of these names that there are, in the order of the names. */
  namedQueues: { args: { readonly names: readonly string[] }; result: QueueColumns };
  job: { args: { readonly id: JobId }; result: JobDetail | undefined };
  browse: { args: { readonly filter: JobFilter; readonly page: PageRequest }; result: Page<JobRow> };
  plan: { args: EnginePlan; result: PlanPart };
  deadGroups: { args: { readonly filter: DeadGroupFilter; readonly page: PageRequest }; result: DeadGroupPage };
  workers: { args: undefined; result: WorkerSummary[] };
  leases: { args: { readonly limit: number }; result: LeaseRow[] };
  leaseExpiries: { args: undefined; result: LeaseExpiry[] };
  metrics: { args: undefined; result: StoreMetrics };
  histograms: { args: HistogramsRequest; result: HistogramSeries };
  storage: { args: undefined; result: StorageReport };
  events: { args: EngineEvents; result: EventsPage };
  /** A call that is cancelled gets `undefined`. */
  waitForEnd: { args: EngineEndWait; result: JobEnd | undefined };
  snapshot: { args: { readonly directory: string }; result: SnapshotReport };
  /** Waiting claims are answered empty, leases are handed back uncounted, all is made durable. The last result. */
  close: { args: undefined; result: undefined };
};

/** Notifications that the host sends without a request. */
export type EngineNotice =
  /** Why new jobs are now rejected; `undefined` when they are accepted again. */
  | { readonly full: string | undefined }
  /** Leases that were ended by an operator's cancel. */
  | { readonly cancelled: LeaseColumns };

/** Sent to the client when the engine is ready. */
export interface EngineGreeting {
  readonly storeTag: string;
}

export interface EnqueueBatch extends EngineJobs {
  /** Set for an idempotent enqueue. The batch then holds the jobs of exactly one call. */
  readonly request?: EngineRequest;
}

/** Ids are consecutive from `firstId`, unless `each` is present and gives every job's result. */
export interface EnqueuedBatch {
  readonly firstId: number;
  /** 1 for each scheduled job. Absent if all are ready. */
  readonly scheduled?: Uint8Array;
  readonly each?: EnqueueResult['each'];
}

/** The jobs leased to one claim. A claim without jobs returns `undefined` instead. */
export interface ClaimedBatch {
  /** When the engine replied, on the monotonic clock that all threads of a process share. */
  readonly respondedAtMs: number;
  /** Four numbers per job (see claimed-batch.ts). */
  readonly numbers: Float64Array;
  /** Indexed by job. Absent if no job has extras. */
  readonly extras?: readonly (JobExtras | undefined)[];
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

export interface FailBatch extends LeaseColumns {
  readonly errors: readonly JobError[];
  readonly thens: readonly EngineFail['then'][];
}

export interface ReleaseBatch extends LeaseColumns {
  /** Absent if no release has a delay. */
  readonly delaysMs?: Float64Array;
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
