import type { LeaseExpiry } from './queue-status.js';
import type { RequestIdBounds } from './retention.js';
import type { SharingReport } from './sharing-report.js';
/** Latency statistics for one interval, in fractional milliseconds. */
export interface LatencyPoint {
  readonly atMs: number;
  readonly count: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly maxMs: number;
}

/** Commit statistics for one interval. */
export interface CommitPoint {
  readonly atMs: number;
  readonly commits: number;
  readonly records: number;
  readonly recordsMax: number;
  readonly bytes: number;
}

/** The series omit intervals without activity: a missing interval means no data, not zero. */
export interface StoreMetrics {
  readonly stepMs: number;
  readonly syncLatency: readonly LatencyPoint[];
  readonly commits: readonly CommitPoint[];
  /** Totals since the store was opened. */
  readonly totals: {
    readonly enqueued: number;
    readonly claimed: number;
    readonly completed: number;
    readonly failed: number;
    readonly dead: number;
    readonly leaseExpiries: number;
    readonly commits: number;
    readonly bytesWritten: number;
  };
  /** The lease expiries before the store was opened, if it keeps that count. */
  readonly earlierLeaseExpiries?: number;
  /**
   * Lease expiries by queue and worker since the store was opened. If there are very many combinations, only the first
   * are listed.
   */
  readonly leaseExpiriesBy?: readonly { readonly queue: string; readonly worker: string; readonly count: number }[];
  /** The longest delay of the engine's own timer since the store was opened. */
  readonly engineStallMsMax: number;
  /**
   * The longest time, since the store was opened, that an overdue lease was kept alive because the application's event
   * loop was blocked. Absent if the store expires leases without checking for that.
   */
  readonly applicationStallMsMax?: number;
  /** Absent unless request ids were dropped early since the store was opened. */
  readonly droppedRequestIds?: DroppedRequestIds;
}

/** Request ids that were dropped before `bounds.ageMs`, because the store held `bounds.count` of them. */
export interface DroppedRequestIds {
  /** Since the store was opened. */
  readonly total: number;
  readonly latestAtMs: number;
  /** How long the most recently dropped id was remembered. */
  readonly latestAgeMs: number;
  readonly bounds: RequestIdBounds;
}

/** Describes one of the numbered files that form a log. */
export interface SegmentReport {
  readonly number: number;
  readonly file: string;
  readonly bytes: number;
  readonly firstSeq: string;
  readonly lastSeq: string;
  readonly state: 'active' | 'sealed';
  /** The size of the records still needed for retained jobs and metadata. Compaction can free the rest. */
  readonly liveBytes?: number;
  /** The part of `liveBytes` that is metadata: request ids, dedupe windows, pauses and retention marks. */
  readonly rememberedBytes?: number;
}

/** Describes a completed snapshot of a log. */
export interface SnapshotReport {
  /** The directory that holds the snapshot. */
  readonly directory: string;
  /** The number of segment files. */
  readonly segments: number;
  /** The total size of the segments. */
  readonly bytes: number;
  /**
   * The size of the segments that were hard-linked rather than copied. They use no extra space, but are on the same
   * disk as the store.
   */
  readonly linkedBytes: number;
}

/** The state of log compaction, which copies live jobs out of old segments and then deletes those segments. */
export interface CompactionReport {
  /** Whether jobs are being copied or segments deleted right now. */
  readonly running: boolean;
  /** This and the next two fields count from when the store was opened. */
  readonly movedJobs: number;
  readonly movedBytes: number;
  readonly freedBytes: number;
  /** When compaction last copied a job or deleted a segment. Absent if it has not yet. */
  readonly lastAtMs?: number;
  /** Why the oldest segment cannot be compacted. The log keeps growing until this is fixed. */
  readonly stoppedBy?: { readonly file: string; readonly problem: string };
}

/** What recovery found and did when the store was last opened. */
export interface RecoveryReport {
  /**
   * - `new`: the directory was empty.
   * - `clean`: the previous process closed the store.
   * - `unclean`: the previous process crashed or was killed.
   * - `read`: the store is read-only, so no recovery ran and the state of the owning process is unknown.
   */
  readonly kind: 'new' | 'clean' | 'unclean' | 'read';
  readonly atMs: number;
  readonly tookMs: number;
  readonly segments: number;
  readonly bytesRead: number;
  readonly recordsReplayed: number;
  /**
   * The bytes after the last complete commit, which were truncated and saved to `keptAs`. Absent if there were none.
   */
  readonly tornTail?: {
    readonly file: string;
    readonly offset: number;
    readonly bytes: number;
    readonly keptAs: string;
  };
  /**
   * Set if `tornTail` may contain records. This is almost always an unacknowledged commit that a crash interrupted, but
   * disk damage to the last acknowledged commit would look the same.
   */
  readonly ambiguousTail?: true;
  /** Jobs that were leased when the previous process ended. Each counts as a failed attempt. */
  readonly leasesEnded: { readonly retried: number; readonly dead: number };
  readonly epoch: number;
}

/** Disk space that the store reserves so that existing jobs can still finish when the disk is full. */
export interface DiskReserveReport {
  /** The target size of the reserve. */
  readonly bytes: number;
  /** The current size. Lower briefly after opening, and after part of the reserve was used on a full disk. */
  readonly heldBytes: number;
  /** When the store began rejecting enqueues because the disk is full. Absent while it accepts them. */
  readonly fullSinceMs?: number;
}

/** Describes where a store keeps its data, and how much space that takes. */
export interface StorageReport {
  /** The last 1,000 leases of a log that ended with their process, oldest first. Absent if there are none. */
  readonly interruptedLeases?: readonly LeaseExpiry[];
  /** Present in a read-only view of a log that no process has open. */
  readonly isUnowned?: true;
  readonly kind: string;
  readonly location: string;
  readonly storeId: string;
  readonly segments: readonly SegmentReport[];
  readonly bytes: number;
  readonly diskFreeBytes?: number;
  /** Absent if the store has no reserve. */
  readonly diskReserve?: DiskReserveReport;
  /** Present if the log's location can lose jobs, and its owner is deployed and does not set `acceptDataLoss`. */
  readonly fileSystemWarning?: string;
  /** The sequence number of the latest durable commit. */
  readonly durableSeq: string;
  /** The fields that the database did not report, which hold a meaningless zero. Absent if all are known. */
  readonly unknown?: readonly ('bytes' | 'durableSeq')[];
  readonly recovery: RecoveryReport;
  /** Absent if the store does not use log compaction. */
  readonly compaction?: CompactionReport;
  /** Present if the store is a log directory that was opened for sharing. */
  readonly sharing?: SharingReport;
}

/** Recurring background work that has failed at least three times in a row. */
export interface FailingTask {
  /** What the task does, such as `retention`. For display: names may change between versions. */
  readonly task: string;
  /** Whether jobs may wait until the task recovers. Otherwise it is housekeeping. */
  readonly critical: boolean;
  /** The message of the latest error. */
  readonly message: string;
  /** The time of the first failure. */
  readonly sinceMs: number;
}

/** Says whether a store accepts calls, and which of its background tasks are failing. */
export interface StoreHealth {
  /** `full` is like `open`, except that new jobs are rejected with `STORE_FULL` until disk space is freed. */
  readonly status: 'opening' | 'open' | 'full' | 'failed' | 'closed';
  /** A human-readable explanation and next step. Present unless the status is `open`. */
  readonly detail?: string;
  /** How many times the engine was lost and restarted since the store was opened. */
  readonly reopened: number;
  /** The time of the data in a read-only store. */
  readonly asOfMs?: number;
  /** This process's background work on the store that keeps failing. Absent if there is none. */
  readonly failingTasks?: readonly FailingTask[];
  /** Likely mistakes in the store's setup, which were logged when it opened. Absent if there are none. */
  readonly warnings?: readonly string[];
  /** Present if this process opened a log with the `backup` option. */
  readonly backup?: BackupHealth;
}

/** Says how far a log's continuous backup has got. */
export interface BackupHealth {
  /** The backup's location, in the form that `holdfast restore` accepts. It contains no secret. */
  readonly to: string;
  /** The backup has everything that was confirmed before this time. It is 0 until the first copy is complete. */
  readonly copiedAtMs: number;
  /** The earliest time that can be restored. */
  readonly oldestAtMs?: number;
}
