import type { DiskReserveReport, Random } from '@holdfast/contract';
import { DiskReserve } from './disk-reserve.js';
import type { FileSystem } from './file-system.js';
import { fileSystemWithReserve } from './reserving-file-system.js';
import { isDiskFull } from './system-error.js';

export interface DiskSpaceOptions {
  readonly fileSystem: FileSystem;
  readonly directory: string;
  readonly random: Random;
  /** The size of the reserve. With 0 there is no reserve, and a full disk is an ordinary write error. */
  readonly reserveBytes: number;
  /** The configured segment size, used while space is plentiful. */
  readonly segmentBytes: number;
  now(): number;
  monotonicMs(): number;
  /**
   * Estimates the bytes that the owner still has to write to finish the work it has accepted. New data is not admitted
   * into that space.
   */
  neededBytes?: (() => number) | undefined;
  /** Called when the disk becomes full or exhausted, and when it recovers. */
  onFullChange?: ((isFull: boolean) => void) | undefined;
}

/**
 * This fraction of the reserve size must stay free on top of the reserve, to absorb what other programs write between
 * two free-space checks.
 */
const HEADROOM_FRACTION = 0.25;
/**
 * The disk is exhausted when less than this fraction of the reserve is left. The remainder is kept for work in progress
 * and for writes that free space.
 */
const EXHAUSTED_FRACTION = 1 / 3;
/** Segments never shrink below this fraction of the reserve. */
const SEGMENT_FRACTION_MIN = 1 / 8;
/**
 * The fraction of the reserve kept on top of recovery's copy of the tail: for the new segment, and for small records
 * that bypass admission.
 */
const COPY_SPARE_FRACTION = 1 / 16;
/** How long a free-space reading stays valid. */
const RECHECK_MS = 1000;
const RECHECK_BYTES_MIN = 64 * 1024;
/** The reserve starts growing FIRST_STEP_MS after the log opens, in steps that are STEP_PAUSE_MS apart. */
const FIRST_STEP_MS = 20;
const STEP_PAUSE_MS = 2;
/** Backoff limits for rechecking a full disk. */
const RETRY_MS_MIN = 250;
const RETRY_MS_MAX = 5000;
/**
 * A disk that fills up again within this time is flapping. It is then reported as full until it has had free space for
 * this long.
 */
const FLAP_WINDOW_MS = 5000;

/**
 * Tracks how much the log may still write to its disk. Writes that add retained data must pass `admits`; all other
 * writes proceed until both the free space and the reserve run out. See log-store/README.md.
 */
export class DiskSpace {
  /** Use this for every write to the log: it releases the reserve and retries when the disk is full. */
  readonly fileSystem: FileSystem;
  readonly #options: DiskSpaceOptions;
  readonly #reserve: DiskReserve;
  readonly #headroomBytes: number;
  /** Bytes of new data that can still be admitted; Infinity if the OS does not report free space. */
  #admissibleBytes = 0;
  #freeBytes: number | undefined;
  /** As of the last refresh: free space plus the reserve, and how much of that the owner needs. */
  #remainingBytes = Number.POSITIVE_INFINITY;
  #neededBytes = 0;
  #reportedExhausted = false;
  /** Bytes admitted but not yet written. */
  #admittedBytes = 0;
  /** Bytes written since the last refresh. */
  #writtenSinceRefresh = 0;
  /** The size of the active segment when it could last have been rotated. */
  #tailBytes = 0;
  /** Bytes written since the active segment could last have been rotated. */
  #burstBytes = 0;
  #rejectedBytes = Number.NEGATIVE_INFINITY;
  #refreshAfterBytes = 0;
  #refreshedMs = 0;
  #fullSinceMs: number | undefined;
  #recoveredAtMs = Number.NEGATIVE_INFINITY;
  #isFlapping = false;
  #retryMs = RETRY_MS_MIN;
  #stepAtMs: number;

  constructor(options: DiskSpaceOptions) {
    const { fileSystem, directory, random, reserveBytes } = options;
    this.#options = options;
    this.#reserve = new DiskReserve(fileSystem, directory, random, reserveBytes);
    this.#headroomBytes = Math.floor(reserveBytes * HEADROOM_FRACTION);
    this.fileSystem = fileSystemWithReserve(fileSystem, {
      wrote: (bytes) => this.#wrote(bytes),
      mayPreallocate: (bytes) => reserveBytes === 0 || bytes <= this.#admissibleBytes,
      giveUp: () => this.#releaseReserve(),
    });
    this.#stepAtMs = options.monotonicMs() + FIRST_STEP_MS;
    if (reserveBytes > 0) this.#refresh();
  }

  get isFull(): boolean {
    return this.#fullSinceMs !== undefined;
  }

  /**
   * Whether the disk has recently been flapping between full and not full. Individual transitions are not reported
   * during that time.
   */
  get isWavering(): boolean {
    return this.#isFlapping;
  }

  /**
   * Whether the disk is full or still cannot fit the last rejected request. If every request is large, all of them can
   * be rejected without `isFull` ever becoming true.
   */
  get isShort(): boolean {
    return this.isFull || this.#admissibleBytes < this.#rejectedBytes;
  }

  /**
   * Whether space is so low that no new work should start. What is left is needed to finish work in progress and to
   * reopen the log.
   */
  get isExhausted(): boolean {
    return this.#remainingBytes < this.#options.reserveBytes * EXHAUSTED_FRACTION;
  }

  /**
   * The size at which to rotate. It drops below the configured size when crash recovery would otherwise lack the space
   * to copy the last segment.
   */
  get segmentBytes(): number {
    const { segmentBytes, reserveBytes } = this.#options;
    if (reserveBytes === 0) return segmentBytes;
    const halfBytes = (this.#remainingBytes - this.#writtenSinceRefresh) / 2;
    return Math.min(segmentBytes, Math.max(halfBytes, reserveBytes * SEGMENT_FRACTION_MIN));
  }

  /**
   * Bytes that may be written before the next sync (the next opportunity to rotate) while still leaving crash recovery
   * enough space to copy the last segment. Each byte counts twice: it enlarges the copy and reduces the free space.
   */
  get copyableBytes(): number {
    const { reserveBytes } = this.#options;
    if (reserveBytes === 0) return Number.POSITIVE_INFINITY;
    const remainingBytes = this.#remainingBytes - this.#writtenSinceRefresh;
    // The tail exceeds this cap only if other programs took the space. The next sync rotates it, and only a write
    // triggers a sync, so writes must remain possible.
    const tailBytes = Math.min(this.#tailBytes, (remainingBytes + this.#burstBytes) / 2) + this.#burstBytes;
    return (remainingBytes - tailBytes - reserveBytes * COPY_SPARE_FRACTION) / 2;
  }

  /** Whether the next sync should not be delayed, because little more can be written before it. */
  get wantsSync(): boolean {
    return this.#burstBytes > 0 && this.isTightAfter(0);
  }

  /** Whether writing `bytes` would leave little capacity before the next sync. */
  isTightAfter(bytes: number): boolean {
    return this.copyableBytes - bytes < this.#options.reserveBytes * COPY_SPARE_FRACTION;
  }

  /** Records the active segment's size at the start of a sync. */
  noteTail(bytes: number): void {
    this.#tailBytes = bytes;
    this.#burstBytes = 0;
  }

  /** Free space, not counting the reserve; `undefined` if the OS does not report it. */
  freeBytes(): number | undefined {
    this.#refresh();
    return this.#freeBytes;
  }

  /**
   * The budget for an operation that writes in one step and frees more than it writes: everything except the space to
   * copy a minimum-size segment.
   */
  available(): number {
    this.#refresh();
    return this.#remainingBytes - this.#options.reserveBytes * SEGMENT_FRACTION_MIN;
  }

  /**
   * A smaller budget than `available`, for an operation that may be interrupted before it frees anything and must not
   * leave the disk exhausted.
   */
  spare(): number {
    this.#refresh();
    return this.#remainingBytes - 2 * this.#headroomBytes;
  }

  /**
   * Bytes left above the fraction `part` of the reserve, ignoring what other programs wrote since the last refresh.
   * Infinity if there is no reserve.
   */
  beyond(part: number): number {
    const { reserveBytes } = this.#options;
    return reserveBytes === 0
      ? Number.POSITIVE_INFINITY
      : this.#remainingBytes - this.#writtenSinceRefresh - reserveBytes * part;
  }

  /** Refreshes the free space now, and notifies the owner if the disk has become full or exhausted. */
  check(): void {
    if (this.#options.reserveBytes === 0) return;
    this.#refresh();
    if (this.#admissibleBytes <= 0) this.#setFull();
    this.#reportExhausted();
  }

  /**
   * Decides whether `bytes` of new data may be added. Admitted bytes count as written from then on.
   * @param frameBytes the size of the pending frame, including the part of `bytes` that is written now
   */
  admits(bytes: number, frameBytes: number): boolean {
    if (this.#options.reserveBytes === 0) return true;
    if (this.isFull) return false;
    if (!this.#fits(bytes, frameBytes) || this.#needsRefresh(bytes)) {
      this.#refresh();
      if (!this.#fits(bytes, frameBytes)) {
        // Admission keeps the space from reaching zero, so a remainder that may be too small for any record counts as
        // full.
        if (this.#admissibleBytes < this.#headroomBytes) this.#setFull();
        this.#rejectedBytes = bytes;
        return false;
      }
    }
    this.#admissibleBytes -= bytes;
    this.#admittedBytes += bytes;
    return true;
  }

  /** The monotonic time at which `step` is next due; Infinity if there is nothing to do. */
  nextMs(): number {
    const { reserveBytes } = this.#options;
    if (this.isFull || this.#reserve.heldBytes < reserveBytes) return this.#stepAtMs;
    return this.#isFlapping ? this.#recoveredAtMs + FLAP_WINDOW_MS : Number.POSITIVE_INFINITY;
  }

  /** When due, grows the reserve by one step or checks whether a full disk has free space again. */
  step(): void {
    const nowMs = this.#options.monotonicMs();
    if (nowMs < this.nextMs()) return;
    if (this.#isFlapping && !this.isFull) this.#endFlapping();
    this.#refresh();
    const wanted = this.isFull ? this.#headroomBytes : 0;
    const grown = this.#admissibleBytes + this.#neededBytes >= wanted ? this.#grow() : 'diskFull';
    const isComplete = this.#reserve.heldBytes >= this.#options.reserveBytes;
    if (grown === 'diskFull') this.#setFull();
    if (grown === 'yes' && isComplete && this.#admissibleBytes >= wanted) this.#setRecovered();
    this.#reportExhausted();
    const isWaiting = grown !== 'yes' || (isComplete && this.isFull);
    this.#stepAtMs = nowMs + (isWaiting ? this.#retryMs : STEP_PAUSE_MS);
    this.#retryMs = isWaiting ? Math.min(2 * this.#retryMs, RETRY_MS_MAX) : RETRY_MS_MIN;
  }

  report(): DiskReserveReport | undefined {
    const { reserveBytes } = this.#options;
    if (reserveBytes === 0) return undefined;
    const since = this.#fullSinceMs;
    const { heldBytes } = this.#reserve;
    return { bytes: reserveBytes, heldBytes, ...(since === undefined ? {} : { fullSinceMs: since }) };
  }

  close(): void {
    this.#reserve.close();
  }

  /**
   * Another program may have filled the disk since the last reading. The reserve then has to absorb what was admitted,
   * so the free space is also read whenever the unwritten bytes pass a multiple of the headroom.
   */
  #needsRefresh(bytes: number): boolean {
    const isLarge = (this.#admittedBytes % this.#headroomBytes) + bytes >= this.#headroomBytes;
    return isLarge || this.#options.monotonicMs() - this.#refreshedMs >= RECHECK_MS;
  }

  #fits(bytes: number, frameBytes: number): boolean {
    return bytes <= this.#admissibleBytes && frameBytes <= this.copyableBytes;
  }

  /** Returns `yes` if the reserve grew or is already complete. */
  #grow(): 'yes' | 'diskFull' | 'failed' {
    const { reserveBytes } = this.#options;
    try {
      if (this.#reserve.heldBytes < reserveBytes) this.#reserve.grow(reserveBytes);
      return 'yes';
    } catch (error) {
      // Any other disk problem will surface on the next write to the log.
      return isDiskFull(error) ? 'diskFull' : 'failed';
    }
  }

  #releaseReserve(): boolean {
    if (this.#options.reserveBytes === 0) return false;
    this.#setFull();
    this.#refreshAfterBytes = 0;
    return this.#reserve.giveUp();
  }

  #wrote(bytes: number): void {
    if (this.#options.reserveBytes === 0) return;
    this.#admittedBytes = 0;
    this.#admissibleBytes -= bytes;
    this.#refreshAfterBytes -= bytes;
    this.#writtenSinceRefresh += bytes;
    this.#burstBytes += bytes;
    if (this.#refreshAfterBytes >= 0 && this.#options.monotonicMs() - this.#refreshedMs < RECHECK_MS) return;
    this.check();
  }

  #refresh(): void {
    const { fileSystem, directory, reserveBytes, monotonicMs } = this.#options;
    this.#refreshedMs = monotonicMs();
    this.#writtenSinceRefresh = 0;
    this.#freeBytes = fileSystem.freeBytes(directory);
    this.#remainingBytes = (this.#freeBytes ?? Number.POSITIVE_INFINITY) + this.#reserve.heldBytes;
    this.#neededBytes = this.#options.neededBytes?.() ?? 0;
    this.#admissibleBytes =
      this.#remainingBytes - reserveBytes - this.#headroomBytes - this.#neededBytes - this.#admittedBytes;
    this.#refreshAfterBytes = Math.max(Math.min(RECHECK_BYTES_MIN, reserveBytes / 16), this.#admissibleBytes / 4);
  }

  #setFull(): void {
    if (this.isFull) return;
    this.#fullSinceMs = this.#options.now();
    this.#retryMs = RETRY_MS_MIN;
    this.#stepAtMs = this.#options.monotonicMs() + this.#retryMs;
    if (this.#isFlapping) return;
    this.#isFlapping = this.#options.monotonicMs() < this.#recoveredAtMs + FLAP_WINDOW_MS;
    this.#options.onFullChange?.(true);
  }

  #reportExhausted(): void {
    if (this.#reportedExhausted === this.isExhausted) return;
    this.#reportedExhausted = this.isExhausted;
    if (this.isFull || this.#isFlapping) this.#options.onFullChange?.(true);
  }

  #setRecovered(): void {
    if (!this.isFull) return;
    this.#fullSinceMs = undefined;
    this.#recoveredAtMs = this.#options.monotonicMs();
    if (!this.#isFlapping) this.#options.onFullChange?.(false);
  }

  #endFlapping(): void {
    this.#isFlapping = false;
    this.#options.onFullChange?.(false);
  }
}
