import type { SegmentedLog } from '../../log/segmented-log.js';
import type { SegmentBytes } from '../../state/retention/segment-bytes.js';

/** Length of one observation interval. */
export const WATCH_MS = 20;
/** At this rate a segment of the default size drains in about a minute. */
const DRAINED_BYTES_PER_MS_MIN = 1024;
/** If this multiple of a segment's job bytes has drained and it is still not empty, the workers are busy elsewhere. */
const DRAIN_LIMIT_FACTOR = 2;

/**
 * Detects when workers are about to empty the oldest segment. A backlog drains in log order, so compaction would copy
 * exactly the jobs that run next, and the copies would occupy the disk until the whole backlog is gone.
 *
 * The detector watches all segments: once compaction is ahead, workers take its copies and the oldest segment shows no
 * activity.
 */
export class DrainDetector {
  readonly #homes: SegmentBytes;
  readonly #log: Pick<SegmentedLog, 'appendedBytes'>;
  #segmentNumber = 0;
  #drainLimitBytes = 0;
  #sinceMs = Number.NEGATIVE_INFINITY;
  /** The expected values of the two counters if only compaction had changed them since `#sinceMs`. */
  #homeBytes = 0;
  #appendedBytes = 0;
  #isDraining = false;

  constructor(homes: SegmentBytes, log: Pick<SegmentedLog, 'appendedBytes'>) {
    this.#homes = homes;
    this.#log = log;
  }

  /** If this returns true, check again after `WATCH_MS`. */
  isDraining(segmentNumber: number, nowMs: number): boolean {
    if (nowMs >= this.#sinceMs + WATCH_MS) this.#sample(nowMs);
    if (segmentNumber !== this.#segmentNumber) {
      this.#segmentNumber = segmentNumber;
      this.#drainLimitBytes = DRAIN_LIMIT_FACTOR * this.#homes.of(segmentNumber);
    }
    return this.#isDraining && this.#drainLimitBytes > 0;
  }

  /** Records a move by compaction, so that it is not mistaken for application activity. */
  moved(previousBytes: number, writtenBytes: number): void {
    this.#homeBytes += writtenBytes - previousBytes;
    this.#appendedBytes += writtenBytes;
  }

  /** Waiting pays off only if more bytes drain than the application writes. */
  #sample(nowMs: number): void {
    const { total } = this.#homes;
    const { appendedBytes } = this.#log;
    const drainedBytes = this.#homeBytes - total;
    const isFast = drainedBytes >= (nowMs - this.#sinceMs) * DRAINED_BYTES_PER_MS_MIN;
    this.#isDraining = isFast && drainedBytes > appendedBytes - this.#appendedBytes;
    if (this.#isDraining) this.#drainLimitBytes -= drainedBytes;
    this.#sinceMs = nowMs;
    this.#homeBytes = total;
    this.#appendedBytes = appendedBytes;
  }
}
