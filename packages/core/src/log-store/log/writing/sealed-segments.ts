import type { SegmentReport } from '@holdfast/contract';
import type { FileSystem } from '../disk/file-system.js';
import { GONE_SUFFIX } from '../format/segment-name.js';
import type { SealedSegment } from '../recovery/recovery.js';

/**
 * Tracks sealed segments, oldest first, and removes them in that order. A segment that the owner no longer needs is
 * *waiting*; it is *retired* once a durable segment header excludes it; then its file is removed.
 */
export class SealedSegments {
  /** Waiting segments first, then the needed ones. */
  readonly #kept: SealedSegment[];
  #waiting = 0;
  #waitingBytes = 0;
  #keptBytes = 0;
  /** Retired segments whose files still exist. */
  readonly #retired: SealedSegment[] = [];
  #retiredBytes = 0;
  /** Set during a backup to prevent files from being removed. */
  isHeld = false;

  constructor(segments: readonly SealedSegment[]) {
    this.#kept = [...segments];
    for (const { bytes } of segments) this.#keptBytes += bytes;
  }

  /** All segments that are not retired. */
  get kept(): readonly SealedSegment[] {
    return this.#kept;
  }

  /** The total size of all files, including retired ones that are not yet removed. */
  get bytes(): number {
    return this.#keptBytes + this.#retiredBytes;
  }

  get waiting(): { readonly count: number; readonly bytes: number } {
    return { count: this.#waiting, bytes: this.#waitingBytes };
  }

  /** The count and total size of the segments that are still needed. */
  get neededInAll(): { readonly count: number; readonly bytes: number } {
    return { count: this.#kept.length - this.#waiting, bytes: this.#keptBytes - this.#waitingBytes };
  }

  get retired(): number {
    return this.#retired.length;
  }

  get oldestRetired(): SealedSegment | undefined {
    return this.#retired[0];
  }

  /** Whether the segment's file is still part of the log. Segment numbers are contiguous. */
  has(segmentNumber: number): boolean {
    const first = (this.#retired[0] ?? this.#kept[0])?.segmentNumber ?? 0;
    return segmentNumber >= first && segmentNumber < first + this.#retired.length + this.#kept.length;
  }

  get oldestNeeded(): SealedSegment | undefined {
    return this.needed(0);
  }

  /** Returns a needed segment by position; 0 is the oldest. */
  needed(index: number): SealedSegment | undefined {
    return this.#kept[this.#waiting + index];
  }

  /** Describes the segments that are not retired, followed by the active one. */
  report(active: SealedSegment): SegmentReport[] {
    return [...this.#kept, active].map((segment) => ({
      number: segment.segmentNumber,
      file: segment.file,
      bytes: segment.bytes,
      firstSeq: String(segment.firstSeq),
      lastSeq: String(segment.lastSeq),
      state: segment === active ? 'active' : 'sealed',
    }));
  }

  add(segment: SealedSegment): void {
    this.#kept.push(segment);
    this.#keptBytes += segment.bytes;
  }

  /** Marks the oldest needed segment as waiting to be retired. */
  letGo(): void {
    const segment = this.#kept[this.#waiting];
    if (segment === undefined) return;
    this.#waiting++;
    this.#waitingBytes += segment.bytes;
  }

  /** Call this once a header that excludes the waiting segments is durable. */
  retireWaiting(): void {
    const gone = this.#kept.splice(0, this.#waiting);
    this.#retired.push(...gone);
    this.#keptBytes -= this.#waitingBytes;
    this.#retiredBytes += this.#waitingBytes;
    this.#waiting = 0;
    this.#waitingBytes = 0;
  }

  /**
   * Renames the oldest retired segment out of the log, deletes the file in the background and returns the segment. If
   * the rename throws, the segment stays.
   */
  removeOldest(fileSystem: FileSystem): SealedSegment | undefined {
    const segment = this.#retired[0];
    if (segment === undefined) return undefined;
    const gone = `${segment.file}${GONE_SUFFIX}`;
    fileSystem.rename(segment.file, gone);
    fileSystem.removeInBackground(gone);
    this.#retired.shift();
    this.#retiredBytes -= segment.bytes;
    return segment;
  }
}
