import type { CompactionReport, RecoveryReport, SegmentReport, StorageReport } from '@holdfast/contract';
import type { SegmentedLog } from '../../log/segmented-log.js';
import { OWNER } from '../../state/jobs/lease-table.js';
import type { RetainedBytes } from '../../state/retention/segment-bytes.js';
import type { Commits } from '../commit/commits.js';
import type { EngineOptions } from '../engine-options.js';
import type { Settling } from '../leases/settling.js';

/**
 * Fails the leases that are still open after a replay and whose process is gone. The attempt counts and is durable on
 * return, so a job that keeps crashing its process eventually runs out of attempts.
 */
export function failInterruptedLeases(settling: Settling, commits: Commits): RecoveryReport['leasesEnded'] {
  const ended = settling.interruptAll(OWNER);
  if (ended.retried + ended.dead > 0) commits.commitNow();
  return ended;
}

export function recoveryReport(
  log: SegmentedLog,
  atMs: number,
  leasesEnded: RecoveryReport['leasesEnded'],
): RecoveryReport {
  const { kind, tookMs, segments, bytesRead, records, tornTail, ambiguousTail } = log.recovery;
  return {
    kind,
    atMs,
    tookMs,
    segments,
    bytesRead,
    recordsReplayed: records,
    ...(tornTail === undefined ? {} : { tornTail }),
    ...(ambiguousTail ? { ambiguousTail } : {}),
    leasesEnded,
    epoch: log.epoch,
  };
}

export function storageReport(
  log: SegmentedLog,
  { directory: location, fileSystemWarning }: EngineOptions['log'],
  kept: RetainedBytes,
  recovery: RecoveryReport,
  compaction: CompactionReport,
): StorageReport {
  const diskFreeBytes = log.space.freeBytes();
  const diskReserve = log.space.report();
  return {
    kind: 'log',
    location,
    storeId: Buffer.from(log.storeId).toString('hex'),
    segments: log.segments().map((segment) => withLive(segment, kept)),
    bytes: log.bytes,
    ...(diskFreeBytes === undefined ? {} : { diskFreeBytes }),
    ...(diskReserve === undefined ? {} : { diskReserve }),
    ...(fileSystemWarning === undefined ? {} : { fileSystemWarning }),
    durableSeq: String(log.durableSeq),
    recovery,
    compaction,
  };
}

/** Adds to a segment's report the bytes that compaction would have to rewrite. */
export function withLive(segment: SegmentReport, kept: RetainedBytes): SegmentReport {
  return { ...segment, liveBytes: kept.of(segment.number), rememberedBytes: kept.facts.of(segment.number) };
}
