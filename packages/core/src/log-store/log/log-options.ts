import type { Random } from '@holdfast/contract';
import type { FileSystem } from './disk/file-system.js';
import type { StartPrefetch } from './prefetch/prefetch.js';

export interface LogOptions {
  readonly directory: string;
  readonly fileSystem: FileSystem;
  readonly random: Random;
  /** Wall-clock time in epoch milliseconds, recorded in segment headers. */
  now(): number;
  monotonicMs(): number;
  /** The size at which the log rotates to a new segment. */
  readonly segmentBytes: number;
  /** Disk space to set aside for use when the disk is full. Default: none. */
  readonly reserveBytes?: number | undefined;
  /** Estimates the bytes that the owner still has to write to finish the work it has accepted. See DiskSpace. */
  neededBytes?: (() => number) | undefined;
  /** Called when the disk becomes full or exhausted, and when it recovers. May run in the middle of another call. */
  onFullChange?: ((isFull: boolean) => void) | undefined;
  /** Rejects a log whose torn tail may have been a commit, instead of truncating it. */
  readonly strictTail?: boolean | undefined;
  /** Called after the replay. Returns the bits of `LOG_FEATURE` to add in the segment that the open starts. */
  addedFeatures?: ((isNewLog: boolean) => number) | undefined;
  /** Starts a thread that reads ahead during replay. Without it, the opening thread does all the reading. */
  readonly startPrefetch?: StartPrefetch | undefined;
  /**
   * Set when reopening; returns whether `storeId` is the store that was open before. An empty directory or a different
   * store is then rejected, and nothing is created.
   */
  readonly isFormer?: ((storeId: Uint8Array) => boolean) | undefined;
}
