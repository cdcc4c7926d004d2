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
   * Calls the listener with a message, at most once in ten minutes, while this store's enqueues cause request ids to be
   * dropped early (see `RequestIdBounds`). Without a listener, the message becomes a process warning.
   * @returns A function that removes the listener.
   */
  onWarning(listener: (message: string) => void): () => void;

  /**
   * Backs up the store into a missing or empty directory, without blocking other calls. When the promise resolves, the
   * backup is durable and contains everything that completed before the call. It is an ordinary log, usable with
   * `openLogStore` and `holdfast verify`. On the same disk it consists of hard links and takes almost no space; copy it
   * elsewhere to survive the loss of that disk.
   *
   * A store opened from the backup never issues an id or token that this store issues during its next 1,000 opens. Jobs
   * acked after the snapshot run again there, and jobs enqueued after it are missing.
   * @throws SnapshotFailedError if the backup fails. The directory is not left with anything that opens as a store.
   * @throws StoreFailedError, StoreClosedError if the store fails or closes meanwhile, with the same guarantee.
   */
  snapshot(directory: string | URL): Promise<SnapshotReport>;

  /**
   * Erases deleted data from the disk by rewriting the whole log, without blocking other calls. When the promise
   * resolves, nothing that was deleted or replaced before the call is in any file of the directory, except possibly in
   * `skippedFiles`. Steps are deleted up to a day after their jobs, so to erase jobs, call `eraseDeletedData` instead.
   * @throws HoldfastError with the code `COMPACTION_FAILED` if a segment cannot be read, copied or deleted.
   * @throws StoreFullError, StoreFailedError, StoreClosedError. After any error, it is safe to call again.
   */
  compact(): Promise<CompactionResult>;
}
