import type { CompactionReport, RecoveryReport, SegmentReport, StorageReport } from '@holdfast/contract';
import { lastPresenceMs, PRESENCES, STORE_LIMITS } from '@holdfast/contract/internal';
import type { SegmentedLog } from '../../log/segmented-log.js';
import { OWNER } from '../../state/jobs/lease-table.js';
import type { RetainedBytes } from '../../state/retention/segment-bytes.js';
import type { Commits } from '../commit/commits.js';
import type { EngineOptions } from '../engine-options.js';
import { type EntrySources, readEntries } from '../entries/entry-page.js';
import type { Settling } from '../leases/settling.js';

interface RecoveryParts extends EntrySources {
  readonly settling: Settling;
  readonly commits: Commits;
}

/**
 * Fails the leases that are still open after a replay and whose process is gone. The attempt counts and is durable on
 * return, so a job that keeps crashing its process eventually runs out of attempts.
 */
export function failInterruptedLeases(parts: RecoveryParts): RecoveryReport['leasesEnded'] {
  const { table, settling, commits } = parts;
  const open = table.leases.heldBy(OWNER);
  if (open.length === 0) return { retried: 0, dead: 0 };
  const ended = settling.interruptAll(OWNER, lastSignOfLifeMs(parts, open));
  commits.commitNow();
  return ended;
}

/**
 * When the previous owner last wrote a claim of these leases, or the presence of any process. Their holders were still
 * running then, or it would have ended their leases itself.
 */
function lastSignOfLifeMs(sources: EntrySources, leases: readonly number[]): number {
  const { leasedAtMs } = sources.table.leases;
  const seenAtMs = leases.reduce((latest, lease) => Math.max(latest, leasedAtMs[lease]!), presentAtMs(sources));
  return Math.min(seenAtMs, sources.clock.now());
}

/** A damaged entry must not keep the log from opening. */
function presentAtMs(sources: EntrySources): number {
  const [, page] = readEntries(sources, { ...PRESENCES, limit: STORE_LIMITS.entriesMax });
  try {
    return lastPresenceMs(page?.entries ?? []) || 0;
  } catch {
    return 0;
  }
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
