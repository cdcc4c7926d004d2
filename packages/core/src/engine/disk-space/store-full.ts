import { StoreFullError } from '@holdfast/contract';
import type { SegmentedLog } from '../../log/segmented-log.js';
import type { JobTable } from '../../state/jobs/job-table.js';

/** What a job that succeeds at once adds to the log at most: its ATTEMPT and its ACK, each in a frame of its own. */
export const JOB_END_BYTES = 256;
/** For the end of a lease that may be a failure, and for its copy: an open after a crash ends all leases at once, and the next one copies that. */
export const LEASE_END_BYTES = 512;
const NO_STARTS =
  'So little is left that no jobs are started either; long errors are cut short, and long results are not kept.';

/**
 * The room that the jobs in a table need before they give any back, since only whole segments are freed, and the oldest first: that of their
 * ends, and of a copy of one segment.
 */
export function bytesToDrain(table: JobTable, segmentBytes: number): number {
  return table.columns.live * JOB_END_BYTES + Math.min(table.kept.total, segmentBytes);
}

/** The room that belongs to the jobs that are running. */
export function bytesForLeases(table: JobTable): number {
  return table.leases.size * LEASE_END_BYTES;
}

/** What a caller is told whose jobs find no room. */
export function storeFullError(log: SegmentedLog): StoreFullError {
  return new StoreFullError(log.directory, log.space.freeBytes());
}

/** Why no jobs are taken at present, or only by turns; `undefined` while they are. */
export function fullDetail(log: SegmentedLog): string | undefined {
  if (!log.space.isFull && !log.space.isWavering) return undefined;
  const { detail } = storeFullError(log);
  return log.space.isExhausted ? `${detail} ${NO_STARTS}` : detail;
}
