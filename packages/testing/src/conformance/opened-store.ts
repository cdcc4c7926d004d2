import type { JobStore } from '@holdfast/contract';
import type { VirtualClock } from '../virtual-clock.js';

/** An empty store that belongs to one test. */
export interface OpenedStore {
  /** The store under test. */
  readonly store: JobStore;
  /** The store's virtual clock. Without one, the suite waits in real time. */
  readonly clock?: VirtualClock;
  /**
   * For a store that follows `clock` but performs real I/O: passes the clock's time on to it, and waits until it is
   * idle. Called after the clock has moved, and when pending calls must have reached the store.
   */
  catchUp?(): Promise<void>;
  /**
   * Set if the store applies the retention options that it was opened with. Otherwise the retention tests are skipped.
   * @defaultValue None
   */
  readonly heedsRetention?: true;
  /** Releases all resources. Called after the test, even if the store was closed or reopened. */
  close(): Promise<void>;
  /**
   * Closes the store cleanly or simulates a crash, then opens it again. Omit it if the store is not persistent, and the
   * suite skips the tests of restarts.
   */
  reopen?(how: 'closed' | 'killed'): Promise<JobStore>;
  /** For a store that rewrites its data in the background: rewrites all of it now. */
  compact?(): Promise<void>;
}
