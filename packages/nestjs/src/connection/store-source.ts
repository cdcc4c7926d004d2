import type { JobStore } from '@holdfast/contract';

export interface OpenOptions {
  /** How long the application waits for the store to open, in milliseconds. */
  readonly timeoutMs: number;
  /** True if the application set `lockWaitMs`, and so expects to be the only one that has the store open. */
  readonly expectsLock?: boolean;
}

/** Provides the application's store, which is opened once at boot and closed at the end of shutdown. */
export interface StoreSource {
  /** The directory or host. Shown in the error if opening times out. */
  readonly location?: string;
  /** Opens the store. A rejection fails the boot, so its message should say what failed and how to fix it. */
  open(options: OpenOptions): Promise<JobStore>;
}
