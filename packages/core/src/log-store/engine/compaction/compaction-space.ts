import type { SegmentedLog } from '../../log/segmented-log.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { Commits } from '../commit/commits.js';
import { bytesForLeases } from '../disk-space/store-full.js';

interface SpaceParts {
  readonly table: JobTable;
  readonly log: SegmentedLog;
  readonly commits: Commits;
}

/** Limits how much, and how fast, compaction writes to a nearly full disk. */
export class CompactionSpace {
  readonly #parts: SpaceParts;
  /** Sequence number of the commit that holds the latest copy. */
  #copiedSeq = 0;

  constructor(parts: SpaceParts) {
    this.#parts = parts;
  }

  /** Bytes available for copying this segment's live records. Queries the file system. */
  bytesFor(segmentNumber: number): number {
    const { log, table } = this.#parts;
    const hasJobs = table.homes.of(segmentNumber) > 0;
    return (hasJobs ? log.space.spare() : log.space.available()) - bytesForLeases(table);
  }

  /** Notes that the pending frame contains a copy. */
  copied(): void {
    const { log } = this.#parts;
    if (log.pendingRecords > 0) this.#copiedSeq = log.writtenSeq + 1;
  }

  /**
   * Whether `bytes` must wait for a sync, because the last segment would otherwise grow too large for crash recovery to
   * copy. One copy per sync is always allowed, or a large job could never be moved.
   */
  awaitsSync(bytes: number): boolean {
    const { log, commits } = this.#parts;
    if (log.durableSeq >= this.#copiedSeq || log.pendingBytes + bytes <= log.space.copyableBytes) return false;
    commits.syncSoon();
    return true;
  }
}
