import type { Clock } from '@holdfast/contract';
import type { SegmentedLog } from '../../log/segmented-log.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { PostponedJobs } from '../disk-space/postponed-jobs.js';

interface ForecastParts {
  readonly table: JobTable;
  readonly log: SegmentedLog;
  readonly postponed: Pick<PostponedJobs, 'isStalled'>;
  readonly clock: Clock;
}

/**
 * The log should stay below twice its live bytes plus this many segments: two, less what is written during a rotation.
 */
const BOUND_SEGMENTS = 1.4;
/** Lower bound for the headroom, in segments. Keeps the urgency finite when the log is at its size bound. */
const HEADROOM_SEGMENTS_MIN = 0.125;
/** The forecast is recomputed after this fraction of a segment has been written. */
const REFRESH_SEGMENTS = 1 / 32;
/** The write rate that compaction can keep up with while using only short steps. */
const EASY_BYTES_PER_MS = 12 * 1024;
/**
 * Range of the urgency at which compaction starts early. The slower the application writes, the higher the threshold.
 */
const START_URGENCY_MIN = 2;
const START_URGENCY_MAX = 64;
/** A segment's header, seal and first frame headers. Compacting for these would never end, as the copy has them too. */
const SEGMENT_OVERHEAD_BYTES = 512;
/** While jobs wait for space, compaction starts at this much garbage. The fraction is that of the live bytes. */
const STALLED_GARBAGE_FRACTION = 1 / 32;
const STALLED_GARBAGE_BYTES_MIN = 4096;
/** This many small or emptied segments are tolerated before compaction acts on their number alone. */
export const SMALL_SEGMENTS = 16;

/**
 * Estimates how much compaction must move before it frees a segment's worth of space, and how much the application can
 * write until then. The oldest segments may be full of long-lived jobs, with all the garbage in later ones.
 */
export class CompactionForecast {
  readonly #parts: ForecastParts;
  readonly #emptied: () => number;
  #urgency = 0;
  #computedAtBytes = Number.NEGATIVE_INFINITY;
  #computedAtSegment = 0;
  #computedAtMs = 0;
  #startUrgency = START_URGENCY_MIN;
  #isInStep = false;
  #recordsAfterStep = -1;
  /** Up to the latest step, only compaction has written to the segments after this one. */
  #lastSharedSegment = 0;

  /** @param emptied Returns how many of the oldest segments have nothing left to move. */
  constructor(parts: ForecastParts, emptied: () => number) {
    this.#parts = parts;
    this.#emptied = emptied;
  }

  beginStep(): void {
    const { log } = this.#parts;
    if (log.appendedRecords !== this.#recordsAfterStep) this.#lastSharedSegment = log.activeSegment;
    this.#isInStep = true;
  }

  endStep(): void {
    this.#isInStep = false;
    this.#recordsAfterStep = this.#parts.log.appendedRecords;
  }

  /**
   * The compaction rate that keeps the log within its size bound, as a multiple of the application's write rate.
   * Cached, because it is called in every turn.
   */
  urgency(): number {
    const { log } = this.#parts;
    const { segmentBytes } = log.space;
    const oldest = log.sealed.needed(this.#emptied())?.segmentNumber ?? 0;
    if (
      oldest === this.#computedAtSegment &&
      log.appendedBytes - this.#computedAtBytes < segmentBytes * REFRESH_SEGMENTS
    ) {
      return this.#urgency;
    }
    if (oldest === this.#computedAtSegment) this.#updateStartUrgency();
    this.#computedAtSegment = oldest;
    this.#computedAtBytes = log.appendedBytes;
    this.#computedAtMs = this.#parts.clock.monotonicMs();
    this.#urgency = this.#compute();
    return this.#urgency;
  }

  /**
   * Compaction pays off if garbage exceeds the live bytes, or will before the live jobs have been moved, or if there
   * are many small segments.
   */
  isWorthIt(alsoLiveBytes = 0): boolean {
    const { log, table } = this.#parts;
    const { segmentBytes } = log.space;
    const { kept } = table;
    const { sealed } = log;
    let { bytes, count } = sealed.neededInAll;
    for (let index = 0; index < this.#emptied(); index++) {
      bytes -= sealed.needed(index)?.bytes ?? 0;
      count--;
    }
    const deadBytes = bytes - alsoLiveBytes - (kept.total - kept.of(log.activeSegment));
    if (this.#mayEndStall(deadBytes - count * SEGMENT_OVERHEAD_BYTES)) return true;
    // Tolerate less garbage when disk space is short.
    const shortBytes = kept.total / 4 + count * SEGMENT_OVERHEAD_BYTES;
    const toleratedBytes = log.space.isShort ? Math.min(shortBytes, kept.total) : kept.total;
    const gainBytes = this.#hasOnlyCopies() ? deadBytes - count * SEGMENT_OVERHEAD_BYTES : deadBytes;
    if (gainBytes > toleratedBytes + segmentBytes / 2) return true;
    if (gainBytes > Math.max(toleratedBytes, segmentBytes) / 2 && this.#mustStart()) return true;
    return count > SMALL_SEGMENTS + 2 * Math.ceil(bytes / segmentBytes);
  }

  /** Whether to seal the active segment early, so that its garbage can be collected. */
  get isWorthSealing(): boolean {
    const { log, table, postponed } = this.#parts;
    return postponed.isStalled && this.#mayEndStall(log.bytes - log.sealed.bytes - table.kept.of(log.activeSegment));
  }

  /** Whether compaction has written all that is left, so that another pass would produce as many segments again. */
  #hasOnlyCopies(): boolean {
    const { log } = this.#parts;
    const oldest = log.sealed.needed(this.#emptied())?.segmentNumber ?? 0;
    const haveOthersWritten = !this.#isInStep && log.appendedRecords !== this.#recordsAfterStep;
    return !haveOthersWritten && oldest > this.#lastSharedSegment;
  }

  /** Postponed jobs produce no garbage, so the usual amount would never accumulate. */
  #mayEndStall(deadBytes: number): boolean {
    const { table, postponed } = this.#parts;
    return (
      postponed.isStalled &&
      deadBytes > Math.max(table.kept.total * STALLED_GARBAGE_FRACTION, STALLED_GARBAGE_BYTES_MIN)
    );
  }

  /** How far the log exceeds twice its live bytes plus one segment, in segments. */
  get debtSegments(): number {
    const { log, table } = this.#parts;
    return (log.bytes - 2 * table.kept.total) / log.space.segmentBytes - 1;
  }

  /** Whether compaction should start now to avoid long steps later. */
  #mustStart(): boolean {
    return this.urgency() > this.#startUrgency;
  }

  /** A slow writer leaves more time, so compaction can start later. */
  #updateStartUrgency(): void {
    const ms = this.#parts.clock.monotonicMs() - this.#computedAtMs;
    const bytes = this.#parts.log.appendedBytes - this.#computedAtBytes;
    this.#startUrgency = Math.min(Math.max(START_URGENCY_MIN, (EASY_BYTES_PER_MS * ms) / bytes), START_URGENCY_MAX);
  }

  #compute(): number {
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
    const availableBytes = 2 * kept.total + BOUND_SEGMENTS * segmentBytes - log.bytes - firstBytes;
    return moveBytes / Math.max(availableBytes, HEADROOM_SEGMENTS_MIN * segmentBytes);
  }
}
