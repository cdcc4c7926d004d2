import type { HistogramSeries, HistogramsRequest, JobStore, SnapshotReport } from '@holdfast/contract';
import type { CompactionResult } from '../engine/engine-calls.js';
import type { HealthListener } from './supervisor/health-report.js';

/** The job store returned by `openLogStore`. If its engine fails, it reopens automatically. */
export interface LogStore extends JobStore {
  histograms(request: HistogramsRequest): Promise<HistogramSeries>;

  /**
   * Calls the listener whenever the store's health changes.
   * @returns A function that removes the listener.
   */
  onHealthChange(listener: HealthListener): () => void;

  /**
   * Calls the listener with the message of each of these warnings. Without a listener, they become process warnings.
   * - `REQUEST_IDS_DROPPED`: at most once in ten minutes, while this store's enqueues cause request ids to be dropped
   *   early (see `RequestIdBounds`).
   * - `MANY_JOB_NAMES`: once, when jobs are added to a queue whose jobs have 5,000 different names.
   * @returns A function that removes the listener.
   */
  onWarning(listener: (message: string) => void): () => void;

  /**
   * Copies the log into a missing or empty directory outside its own, without blocking other calls. The snapshot is an
   * ordinary, durable log that has everything that completed before the call. See
   * docs/operations/backup.md#a-single-snapshot.
   *
   * On the same disk, it shares files with the log through hard links. Never modify them, and copy the snapshot
   * elsewhere to survive the loss of that disk.
   *
   * A failed call leaves nothing that opens as a store. It also fails if another process takes over the log meanwhile.
   * @throws SnapshotFailedError if the copy fails
   * @throws StoreFailedError, StoreClosedError if the store fails or closes meanwhile
   */
  snapshot(directory: string | URL): Promise<SnapshotReport>;

  /**
   * Erases deleted data from the disk by rewriting the whole log, without blocking other calls. Only `skippedFiles` can
   * still hold such data afterwards. Steps are deleted up to a day after their jobs, so to erase jobs, call
   * `eraseDeletedData` instead. See docs/operations/log-store.md#compacting-on-request.
   *
   * A continuous backup uploads all live data again. After any error, the call is safe to repeat.
   * @throws HoldfastError with the code `COMPACTION_FAILED` if a segment cannot be read, copied or deleted
   * @throws StoreFullError if the disk is too full for the copies
   * @throws StoreFailedError, StoreClosedError if the store fails or closes meanwhile
   */
  compact(): Promise<CompactionResult>;
}
