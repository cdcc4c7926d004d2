import type { Random } from '@holdfast/contract';
import type { FileSystem } from './disk/file-system.js';
import type { StartPrefetch } from './prefetch/prefetch.js';

export interface LogOptions {
  readonly directory: string;
  readonly fileSystem: FileSystem;
  readonly random: Random;
  /** Wall-clock epoch milliseconds, for the segment headers. */
  now(): number;
  monotonicMs(): number;
  /** A segment that has reached this size is followed by the next one. */
  readonly segmentBytes: number;
  /** Kept back on the disk for a time when it is full; none if absent. */
  readonly reserveBytes?: number | undefined;
  /** What the owner may have to write to be done with what it has taken: see DiskSpace. */
  neededBytes?: (() => number) | undefined;
  /** Told when the disk becomes full or exhausted and when it has room again, perhaps in the middle of a call. */
  onFullChange?: ((isFull: boolean) => void) | undefined;
  /** Refuses a log whose tail is ambiguous, instead of cutting it. */
  readonly strictTail?: boolean | undefined;
  /** Without it the opening thread reads everything by itself. */
  readonly startPrefetch?: StartPrefetch | undefined;
  /** To open again what was open before: any other store, or none, is refused, and nothing is made. */
  readonly isFormer?: ((storeId: Uint8Array) => boolean) | undefined;
}
