import { StoreFullError } from '@holdfast/contract';
import { NOTICES_NAMESPACE, SPAWNS_NAMESPACE } from '@holdfast/contract/internal';
import { RECORD_HEADER_BYTES } from '../../log/log-record.js';
import type { SegmentedLog } from '../../log/segmented-log.js';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { bytesPerStart } from '../../state/limits/limit-table.js';

/** The most that a job adds to the log if its first attempt succeeds: an ATTEMPT and an ACK, each in its own frame. */
export const JOB_END_BYTES = 256;
/**
 * Space for a failure record and one copy of it. Crash recovery fails all leases at once, and the next open may have to
 * copy those records.
 */
export const LEASE_END_BYTES = 640;
/** The most that a notice takes without a result or an error. */
export const NOTICE_BYTES = 200;
/**
 * What a job with a notice tag adds to `JOB_END_BYTES`: its decision, its notice with a short result, and the commit
 * that consumes the notice.
 */
export const TAGGED_END_BYTES = 768;
/** What it takes to wake a job whose spawned jobs have ended, and to record their outcomes. */
export const PARENT_BYTES = 2048;
const NO_STARTS =
  'So little space is left that no jobs are started, long errors are truncated and large results are dropped.';

/**
 * The space needed to drain the table before any is freed: the records that finish its jobs, plus a copy of one
 * segment. Only whole segments are freed, oldest first.
 */
export function bytesToDrain(table: JobTable, segmentBytes: number): number {
  return bytesForEnds(table) + bytesForStarts(table) + Math.min(table.kept.total, segmentBytes);
}

/** The space to finish all jobs, and to consume the stored notices, whose results are copied to other entries. */
export function bytesForEnds({ columns, entries }: JobTable): number {
  const noticeBytes = entries.namespace(NOTICES_NAMESPACE)?.recordBytes ?? 0;
  return columns.live * JOB_END_BYTES + columns.tagged.count * TAGGED_END_BYTES + noticeBytes;
}

/** The space to resume the jobs that wait for jobs that they spawned. */
export function bytesForParents({ entries }: JobTable): number {
  return (entries.namespace(SPAWNS_NAMESPACE)?.countWithPrefix('') ?? 0) * PARENT_BYTES;
}

/** The USAGE records that the waiting jobs of queues with rates will write. */
function bytesForStarts({ limits, shapes, groups }: JobTable): number {
  let bytes = 0;
  for (const rules of limits.queues()) {
    const counts = shapes.queue(rules.name)?.stateCounts;
    const waiting = counts === undefined ? 0 : counts[STATE.scheduled]! + counts[STATE.ready]!;
    const itemBytes = waiting === 0 ? 0 : bytesPerStart(rules, groups.keyBytesMax);
    if (itemBytes > 0) bytes += waiting * (RECORD_HEADER_BYTES + itemBytes);
  }
  return bytes;
}

/** The space set aside for ending the current leases. */
export function bytesForLeases(table: JobTable): number {
  // A correction is written again when its lease ends.
  return table.leases.size * bytesPerLease(table) + table.corrections.bytes;
}

/** The end of any lease may need a death notice and, while there are jobs with tags, an end notice of similar size. */
export function bytesPerLease(table: JobTable): number {
  return table.columns.tagged.count > 0 ? 3 * LEASE_END_BYTES : 2 * LEASE_END_BYTES;
}

export function storeFullError(log: SegmentedLog): StoreFullError {
  return new StoreFullError(log.directory, log.space.freeBytes());
}

/** Why new jobs are being rejected, constantly or intermittently; `undefined` if they are accepted. */
export function fullDetail(log: SegmentedLog): string | undefined {
  if (!log.space.isFull && !log.space.isWavering) return undefined;
  const { detail } = storeFullError(log);
  return log.space.isExhausted ? `${detail} ${NO_STARTS}` : detail;
}
