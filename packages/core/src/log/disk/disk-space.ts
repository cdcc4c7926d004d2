import type { DiskReserveReport, Random } from '@holdfast/contract';
import { DiskReserve } from './disk-reserve.js';
import type { FileSystem } from './file-system.js';
import { fileSystemWithReserve } from './reserving-file-system.js';
import { isDiskFull } from './system-error.js';

export interface DiskSpaceOptions {
  readonly fileSystem: FileSystem;
  readonly directory: string;
  readonly random: Random;
  /** What is kept back; 0: nothing, and a full disk is an error as any other. */
  readonly reserveBytes: number;
  /** As wanted where there is room. */
  readonly segmentBytes: number;
  now(): number;
  monotonicMs(): number;
  /** What the owner may have to write to be done with what it has taken. Nothing is admitted into that room. */
  neededBytes?: (() => number) | undefined;
  /** The disk has become full or exhausted, or is not any more. */
  onFullChange?: ((isFull: boolean) => void) | undefined;
}

/** Beside the reserve so much of it must be free, for what others write between two looks. */
const FLOOR_PART = 0.25;
/** With less of it left the disk is exhausted. The rest is for what is under way, and for what makes room. */
const EXHAUSTED_PART = 1 / 3;
/** No segment has to be smaller than so much of it. */
const SEGMENT_PART_MIN = 1 / 8;
/** Beside room for the copy that an open makes: for its next segment, and for short records that nobody holds back. */
const COPY_SPARE_PART = 1 / 16;
/** What the system said is believed for this long. */
const LOOK_AGAIN_MS = 1000;
const LOOK_BYTES_MIN = 64 * 1024;
/** The reserve is begun so long after the open, and filled up in steps with such pauses. */
const FIRST_STEP_MS = 20;
const STEP_PAUSE_MS = 2;
/** While the disk is full. */
const RETRY_MS_MIN = 250;
const RETRY_MS_MAX = 5000;
/** A disk that is full again sooner than this is said to be full until it has had room for so long. */
const CALM_MS = 5000;

/**
 * How much may still be written to the disk of a log (docs/internals/recovery.md, "A full disk"): who wants to add to what is kept asks `admits`; all
 * others write as long as the disk and the reserve last.
 */
export class DiskSpace {
  /** For all writes to the log: it gives up the reserve where the disk is full. */
  readonly fileSystem: FileSystem;
  readonly #options: DiskSpaceOptions;
  readonly #reserve: DiskReserve;
  readonly #floorBytes: number;
  /** What may still be added; Infinity where the system does not say. */
  #roomBytes = 0;
  #freeBytes: number | undefined;
  /** At the last look: free bytes and reserve together, and what the owner needed of them. */
  #leftBytes = Number.POSITIVE_INFINITY;
  #neededBytes = 0;
  #toldExhausted = false;
  /** Admitted, and not written yet. */
  #promisedBytes = 0;
  /** Written since the last look. */
  #unseenBytes = 0;
  /** The last segment when it could last have been followed by the next one, and what was written since. */
  #tailBytes = 0;
  #burstBytes = 0;
  #refusedBytes = Number.NEGATIVE_INFINITY;
  #lookAfterBytes = 0;
  #lookedMs = 0;
  #fullSinceMs: number | undefined;
  #roomySinceMs = Number.NEGATIVE_INFINITY;
  #isWavering = false;
  #retryMs = RETRY_MS_MIN;
  #stepAtMs: number;

  constructor(options: DiskSpaceOptions) {
    const { fileSystem, directory, random, reserveBytes } = options;
    this.#options = options;
    this.#reserve = new DiskReserve(fileSystem, directory, random, reserveBytes);
    this.#floorBytes = Math.floor(reserveBytes * FLOOR_PART);
    this.fileSystem = fileSystemWithReserve(fileSystem, {
      wrote: (bytes) => this.#wrote(bytes),
      mayWriteAhead: (bytes) => reserveBytes === 0 || bytes <= this.#roomBytes,
      giveUp: () => this.#giveUpReserve(),
    });
    this.#stepAtMs = options.monotonicMs() + FIRST_STEP_MS;
    if (reserveBytes > 0) this.#look();
  }

  get isFull(): boolean {
    return this.#fullSinceMs !== undefined;
  }

  /** Full by turns of late, whatever it is at this moment: to tell each turn would be noise. */
  get isWavering(): boolean {
    return this.#isWavering;
  }

  /** Full, or still without room for what was refused last: where all that comes is large, the disk never becomes full. */
  get isShort(): boolean {
    return this.isFull || this.#roomBytes < this.#refusedBytes;
  }

  /** So little is left that nothing should be begun: what is under way must still be ended, and the log be opened. */
  get isExhausted(): boolean {
    return this.#leftBytes < this.#options.reserveBytes * EXHAUSTED_PART;
  }

  /** The size at which a segment is followed by the next one: smaller than wanted where an open after a crash would find no room for its copy. */
  get segmentBytes(): number {
    const { segmentBytes, reserveBytes } = this.#options;
    if (reserveBytes === 0) return segmentBytes;
    const halfBytes = (this.#leftBytes - this.#unseenBytes) / 2;
    return Math.min(segmentBytes, Math.max(halfBytes, reserveBytes * SEGMENT_PART_MIN));
  }

  /**
   * What may be written before the next sync, which is when a segment can end, so that an open after a crash still has room to copy the last
   * one. Each byte counts twice: it makes the copy larger and the room smaller.
   */
  get copyableBytes(): number {
    const { reserveBytes } = this.#options;
    if (reserveBytes === 0) return Number.POSITIVE_INFINITY;
    const leftBytes = this.#leftBytes - this.#unseenBytes;
    // A larger one is so because others have taken the room: the next sync ends it, and only a write leads to that.
    const tailBytes = Math.min(this.#tailBytes, (leftBytes + this.#burstBytes) / 2) + this.#burstBytes;
    return (leftBytes - tailBytes - reserveBytes * COPY_SPARE_PART) / 2;
  }

  /** So little more may be written before the next sync that it should not be put off. */
  get wantsSync(): boolean {
    return this.#burstBytes > 0 && this.isTightAfter(0);
  }

  /** Whether little more could be written before the next sync, after so many bytes. */
  isTightAfter(bytes: number): boolean {
    return this.copyableBytes - bytes < this.#options.reserveBytes * COPY_SPARE_PART;
  }

  /** A sync begins, and the last segment goes on with so many bytes. */
  noteTail(bytes: number): void {
    this.#tailBytes = bytes;
    this.#burstBytes = 0;
  }

  /** Without the reserve; `undefined` where the system does not say. */
  freeBytes(): number | undefined {
    this.#look();
    return this.#freeBytes;
  }

  /** What those may write in all who write at one go, and free more than that: all but the copy of the smallest segment. */
  available(): number {
    this.#look();
    return this.#leftBytes - this.#options.reserveBytes * SEGMENT_PART_MIN;
  }

  /** As `available`, for what may be cut short before it has freed anything: that must not leave the disk exhausted. */
  spare(): number {
    this.#look();
    return this.#leftBytes - 2 * this.#floorBytes;
  }

  /** What is left beyond so much of the reserve, unless others have written since the last look; Infinity without a reserve. */
  beyond(part: number): number {
    const { reserveBytes } = this.#options;
    return reserveBytes === 0 ? Number.POSITIVE_INFINITY : this.#leftBytes - this.#unseenBytes - reserveBytes * part;
  }

  /** Asks the system now, and tells if the disk has become full or exhausted. */
  check(): void {
    if (this.#options.reserveBytes === 0) return;
    this.#look();
    if (this.#roomBytes <= 0) this.#setFull();
    this.#tellExhausted();
  }

  /**
   * Whether so many bytes may be added. They count as written from then on.
   * @param frameBytes of the coming frame, with those of them that are written now
   */
  admits(bytes: number, frameBytes: number): boolean {
    if (this.#options.reserveBytes === 0) return true;
    if (this.isFull) return false;
    if (!this.#fits(bytes, frameBytes) || this.#options.monotonicMs() - this.#lookedMs >= LOOK_AGAIN_MS) {
      this.#look();
      if (!this.#fits(bytes, frameBytes)) {
        // Nothing is admitted beyond the room, so it does not run out: what is left may be too little for any record.
        if (this.#roomBytes < this.#floorBytes) this.#setFull();
        this.#refusedBytes = bytes;
        return false;
      }
    }
    this.#roomBytes -= bytes;
    this.#promisedBytes += bytes;
    return true;
  }

  /** Monotonic time of the next step; Infinity when there is nothing to do. */
  nextMs(): number {
    const { reserveBytes } = this.#options;
    if (this.isFull || this.#reserve.heldBytes < reserveBytes) return this.#stepAtMs;
    return this.#isWavering ? this.#roomySinceMs + CALM_MS : Number.POSITIVE_INFINITY;
  }

  /** Fills up the reserve a little, or looks whether there is room again, if it is time for that. */
  step(): void {
    const nowMs = this.#options.monotonicMs();
    if (nowMs < this.nextMs()) return;
    if (this.#isWavering && !this.isFull) this.#calmDown();
    this.#look();
    const wanted = this.isFull ? this.#floorBytes : 0;
    const grown = this.#roomBytes + this.#neededBytes >= wanted ? this.#grow() : 'diskFull';
    const isWhole = this.#reserve.heldBytes >= this.#options.reserveBytes;
    if (grown === 'diskFull') this.#setFull();
    if (grown === 'yes' && isWhole && this.#roomBytes >= wanted) this.#setRoomy();
    this.#tellExhausted();
    const isWaiting = grown !== 'yes' || (isWhole && this.isFull);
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

  #fits(bytes: number, frameBytes: number): boolean {
    return bytes <= this.#roomBytes && frameBytes <= this.copyableBytes;
  }

  /** `yes`: the reserve is larger than before, or whole. */
  #grow(): 'yes' | 'diskFull' | 'failed' {
    const { reserveBytes } = this.#options;
    try {
      if (this.#reserve.heldBytes < reserveBytes) this.#reserve.grow(reserveBytes);
      return 'yes';
    } catch (error) {
      // What else may be wrong with the disk is told by the next write to the log.
      return isDiskFull(error) ? 'diskFull' : 'failed';
    }
  }

  #giveUpReserve(): boolean {
    if (this.#options.reserveBytes === 0) return false;
    this.#setFull();
    this.#lookAfterBytes = 0;
    return this.#reserve.giveUp();
  }

  #wrote(bytes: number): void {
    if (this.#options.reserveBytes === 0) return;
    this.#promisedBytes = 0;
    this.#roomBytes -= bytes;
    this.#lookAfterBytes -= bytes;
    this.#unseenBytes += bytes;
    this.#burstBytes += bytes;
    if (this.#lookAfterBytes >= 0 && this.#options.monotonicMs() - this.#lookedMs < LOOK_AGAIN_MS) return;
    this.check();
  }

  #look(): void {
    const { fileSystem, directory, reserveBytes, monotonicMs } = this.#options;
    this.#lookedMs = monotonicMs();
    this.#unseenBytes = 0;
    this.#freeBytes = fileSystem.freeBytes(directory);
    this.#leftBytes = (this.#freeBytes ?? Number.POSITIVE_INFINITY) + this.#reserve.heldBytes;
    this.#neededBytes = this.#options.neededBytes?.() ?? 0;
    this.#roomBytes = this.#leftBytes - reserveBytes - this.#floorBytes - this.#neededBytes - this.#promisedBytes;
    this.#lookAfterBytes = Math.max(Math.min(LOOK_BYTES_MIN, reserveBytes / 16), this.#roomBytes / 4);
  }

  #setFull(): void {
    if (this.isFull) return;
    this.#fullSinceMs = this.#options.now();
    this.#retryMs = RETRY_MS_MIN;
    this.#stepAtMs = this.#options.monotonicMs() + this.#retryMs;
    if (this.#isWavering) return;
    this.#isWavering = this.#options.monotonicMs() < this.#roomySinceMs + CALM_MS;
    this.#options.onFullChange?.(true);
  }

  #tellExhausted(): void {
    if (this.#toldExhausted === this.isExhausted) return;
    this.#toldExhausted = this.isExhausted;
    if (this.isFull || this.#isWavering) this.#options.onFullChange?.(true);
  }

  #setRoomy(): void {
    if (!this.isFull) return;
    this.#fullSinceMs = undefined;
    this.#roomySinceMs = this.#options.monotonicMs();
    if (!this.#isWavering) this.#options.onFullChange?.(false);
  }

  #calmDown(): void {
    this.#isWavering = false;
    this.#options.onFullChange?.(false);
  }
}
