import type { EntryStore, JobStore, LimitStore, SnapshotReport } from '@holdfast/contract';
import type { CompactionResult } from '../engine/engine-calls.js';
import type { HealthListener } from './supervisor/health-report.js';

type OptionalCall = 'events' | 'note' | 'onLeasesCancelled' | 'histograms' | keyof EntryStore | keyof LimitStore;

/** The job store returned by `openLogStore`. If its engine fails, it reopens automatically. */
export interface LogStore extends Omit<JobStore, OptionalCall>, Required<Pick<JobStore, OptionalCall>> {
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
   * Copies the log into a missing or empty directory outside its own, without blocking other calls. When the promise
   * resolves, the snapshot is durable and contains everything that completed before the call. It is an ordinary log,
   * usable with `openLogStore` and `holdfast verify`. See docs/operations/backup.md#a-single-snapshot.
   *
   * On the same disk, the snapshot shares files with the log through hard links. It then takes little space, but you
   * must never modify its files, and must copy it elsewhere to survive the loss of that disk.
   *
   * A store opened from the snapshot never issues an id or token that this store issues during its next 1,000 opens.
   * Jobs acked after the snapshot run again there, and jobs enqueued after it are missing.
   *
   * Unlike other calls, a snapshot fails if another process takes over a shared log meanwhile.
   * @throws SnapshotFailedError if the copy fails. The directory is not left with anything that opens as a store.
   * @throws StoreFailedError, StoreClosedError if the store fails or closes meanwhile, with the same guarantee.
   */
  snapshot(directory: string | URL): Promise<SnapshotReport>;

  /**
   * Erases deleted data from the disk by rewriting the whole log, without blocking other calls. When the promise
   * resolves, nothing that was deleted or replaced before the call is in any file of the directory, except possibly in
   * `skippedFiles`. Steps are deleted up to a day after their jobs, so to erase jobs, call `eraseDeletedData` instead.
   *
   * All live data is copied, a few segments at a time, and a continuous backup uploads it again. The call continues if
   * another process takes over a shared log. After any error, it is safe to call again.
   * @throws HoldfastError with the code `COMPACTION_FAILED` if a segment cannot be read, copied or deleted, for example
   *   because a live record is corrupt.
   * @throws StoreFullError if the disk is too full for the copies.
   * @throws StoreFailedError, StoreClosedError if the store fails or closes meanwhile.
   */
  compact(): Promise<CompactionResult>;
}
