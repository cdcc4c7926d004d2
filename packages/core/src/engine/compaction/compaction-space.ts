import type { SegmentedLog } from '../../log/segmented-log.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { Commits } from '../commit/commits.js';
import { bytesForLeases } from '../disk-space/store-full.js';

interface RoomParts {
  readonly table: JobTable;
  readonly log: SegmentedLog;
  readonly commits: Commits;
}

/** How much compaction may write to a disk that is nearly full, and how fast. */
export class CompactionSpace {
  readonly #parts: RoomParts;
  /** The commit that has the last copy. */
  #copiedSeq = 0;

  constructor(parts: RoomParts) {
    this.#parts = parts;
  }

  /** For the copies of this segment. Asks the system. */
  bytesFor(segmentNumber: number): number {
    const { log, table } = this.#parts;
    const hasJobs = table.homes.of(segmentNumber) > 0;
    return (hasJobs ? log.space.spare() : log.space.available()) - bytesForLeases(table);
  }

  /** What is pending has a copy in it. */
  copied(): void {
    const { log } = this.#parts;
    if (log.pendingRecords > 0) this.#copiedSeq = log.writtenSeq + 1;
  }

  /**
   * Whether so many bytes have to wait, or the last segment would be too large for an open after a crash. One copy a sync is made anyway, or a
   * large one never would be.
   */
  awaitsSync(bytes: number): boolean {
    const { log, commits } = this.#parts;
    if (log.durableSeq >= this.#copiedSeq || log.pendingBytes + bytes <= log.space.copyableBytes) return false;
    commits.syncSoon();
    return true;
  }
}
