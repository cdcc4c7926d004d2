import type { Clock } from '@holdfast/contract';
import type { SegmentedLog } from '../../log/segmented-log.js';
import type { JobTable } from '../../state/jobs/job-table.js';

interface OutlookParts {
  readonly table: JobTable;
  readonly log: SegmentedLog;
  readonly clock: Clock;
}

/**
 * The log should stay below twice its live bytes plus this many segments: two, less what is written during a rotation.
 */
const BOUND_SEGMENTS = 1.6;
/** Lower bound for the headroom, in segments. Keeps the urgency finite when the log is at its size bound. */
const ROOM_SEGMENTS_MIN = 0.125;
/** The forecast is recomputed after this fraction of a segment has been written. */
const LOOK_SEGMENTS = 1 / 32;
/** The rate that short steps sustain easily. */
const EASY_BYTES_A_MS = 12 * 1024;
/**
 * Range of the urgency at which compaction starts early. The slower the application writes, the higher the threshold.
 */
const START_HASTE_MIN = 2;
const START_HASTE_MAX = 64;

/**
 * Estimates how much compaction must move before it frees a segment's worth of space, and how much the application can
 * write until then. The oldest segments may be full of long-lived jobs, with all the garbage in later ones.
 */
export class CompactionForecast {
  readonly #parts: OutlookParts;
  readonly #emptied: () => number;
  #haste = 0;
  #lookedAtBytes = Number.NEGATIVE_INFINITY;
  #lookedAtSegment = 0;
  #lookedAtMs = 0;
  #startHaste = START_HASTE_MIN;

  /** @param emptied Returns how many of the oldest segments have nothing left to move. */
  constructor(parts: OutlookParts, emptied: () => number) {
    this.#parts = parts;
    this.#emptied = emptied;
  }

  /**
   * The compaction rate that keeps the log within its size bound, as a multiple of the application's write rate.
   * Cached, because it is called in every turn.
   */
  haste(): number {
    const { log } = this.#parts;
    const { segmentBytes } = log.space;
    const oldest = log.sealed.needed(this.#emptied())?.segmentNumber ?? 0;
    if (oldest === this.#lookedAtSegment && log.appendedBytes - this.#lookedAtBytes < segmentBytes * LOOK_SEGMENTS) {
      return this.#haste;
    }
    if (oldest === this.#lookedAtSegment) this.#judgeSpeed();
    this.#lookedAtSegment = oldest;
    this.#lookedAtBytes = log.appendedBytes;
    this.#lookedAtMs = this.#parts.clock.monotonicMs();
    this.#haste = this.#look();
    return this.#haste;
  }

  /** Whether compaction should start now to avoid long steps later. */
  get mustStart(): boolean {
    return this.haste() > this.#startHaste;
  }

  /** How far the log exceeds twice its live bytes plus one segment, in segments. */
  get debtSegments(): number {
    const { log, table } = this.#parts;
    return (log.bytes - 2 * table.kept.total) / log.space.segmentBytes - 1;
  }

  /** A slow writer leaves more time, so compaction can start later. */
  #judgeSpeed(): void {
    const ms = this.#parts.clock.monotonicMs() - this.#lookedAtMs;
    const bytes = this.#parts.log.appendedBytes - this.#lookedAtBytes;
    this.#startHaste = Math.min(Math.max(START_HASTE_MIN, (EASY_BYTES_A_MS * ms) / bytes), START_HASTE_MAX);
  }

  #look(): number {
    const { log, table } = this.#parts;
    const { segmentBytes } = log.space;
    const { kept } = table;
    let moveBytes = 0;
    let firstBytes = 0;
    let deadBytes = 0;
    for (let index = this.#emptied(); deadBytes < segmentBytes; index++) {
      const segment = log.sealed.needed(index);
      if (segment === undefined) break;
      const keptBytes = kept.of(segment.segmentNumber);
      if (moveBytes === 0) firstBytes = keptBytes;
      moveBytes += keptBytes;
      deadBytes += segment.bytes - keptBytes;
    }
    // Until the first segment is freed, its jobs are on disk twice.
    const roomBytes = 2 * kept.total + BOUND_SEGMENTS * segmentBytes - log.bytes - firstBytes;
    return moveBytes / Math.max(roomBytes, ROOM_SEGMENTS_MIN * segmentBytes);
  }
}
