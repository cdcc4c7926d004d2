import type { SegmentedLog } from '../../log/segmented-log.js';
import type { SegmentBytes } from '../../state/retention/segment-bytes.js';

/** For so long workers are watched before anything is concluded. */
export const WATCH_MS = 20;
/** At this pace a segment of the default size is empty in about a minute. */
const DRAINED_BYTES_A_MS_MIN = 1024;
/** A segment that is not empty when so many times its jobs have left the store is not where the workers are. */
const PATIENCE = 2;

/**
 * Tells whether the oldest segment is better left to the workers. The jobs of a backlog leave in the order of the log, so compaction would copy just
 * those that are about to run, and the copies would take up the disk until the whole backlog is gone.
 *
 * It looks at the jobs of all segments: once compaction is ahead, workers take its copies, and the oldest segment shows nothing of them.
 */
export class DrainDetector {
  readonly #homes: SegmentBytes;
  readonly #log: Pick<SegmentedLog, 'appendedBytes'>;
  #segmentNumber = 0;
  #patienceBytes = 0;
  #sinceMs = Number.NEGATIVE_INFINITY;
  /** What these two would be by now, if nobody but compaction had done anything since then. */
  #homeBytes = 0;
  #appendedBytes = 0;
  #isDraining = false;

  constructor(homes: SegmentBytes, log: Pick<SegmentedLog, 'appendedBytes'>) {
    this.#homes = homes;
    this.#log = log;
  }

  /** Where it answers true, ask again after WATCH_MS. */
  emptiesByItself(segmentNumber: number, nowMs: number): boolean {
    if (nowMs >= this.#sinceMs + WATCH_MS) this.#look(nowMs);
    if (segmentNumber !== this.#segmentNumber) {
      this.#segmentNumber = segmentNumber;
      this.#patienceBytes = PATIENCE * this.#homes.of(segmentNumber);
    }
    return this.#isDraining && this.#patienceBytes > 0;
  }

  /** Compaction has given a job a new home. */
  moved(formerBytes: number, writtenBytes: number): void {
    this.#homeBytes += writtenBytes - formerBytes;
    this.#appendedBytes += writtenBytes;
  }

  /** More must leave than others write: then to wait frees more than it costs. */
  #look(nowMs: number): void {
    const { total } = this.#homes;
    const { appendedBytes } = this.#log;
    const drainedBytes = this.#homeBytes - total;
    const isFast = drainedBytes >= (nowMs - this.#sinceMs) * DRAINED_BYTES_A_MS_MIN;
    this.#isDraining = isFast && drainedBytes > appendedBytes - this.#appendedBytes;
    if (this.#isDraining) this.#patienceBytes -= drainedBytes;
    this.#sinceMs = nowMs;
    this.#homeBytes = total;
    this.#appendedBytes = appendedBytes;
  }
}
