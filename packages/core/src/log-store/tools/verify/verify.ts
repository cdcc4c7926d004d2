import type { Retention } from '@holdfast/contract';
import { DEFAULT_RETENTION } from '@holdfast/contract/internal';
import { Replay } from '../../engine/recovery/replay.js';
import { storeTag } from '../../identity.js';
import { areSegmentNumbersScarce, SEGMENT_NUMBER_MAX } from '../../log/format/segment-numbers.js';
import type { LogSnapshot } from '../../log/reading/log-snapshot.js';
import { examineLog, type LogExamination } from '../../log/recovery/log-examination.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { countJobs, type JobStats, newJobTable } from '../job-tables.js';
import { findLiveOwner, type LiveOwner, openSource } from '../source-log.js';
import type { Progress, ReadOptions } from '../tool-options.js';
import { LogStats, type SegmentStats } from './log-stats.js';
import { judge, type Verdict, verdictOf } from './verdict.js';

/** The output of `holdfast verify --json`. For a damaged log, the counts cover only the data before the damage. */
export interface VerifyReport extends Findings {
  readonly directory: string;
  readonly owner: LiveOwner | null;
  readonly storeId: string | null;
  readonly bytes: number;
  readonly segments: readonly SegmentStats[];
  readonly frames: number;
  readonly records: number;
  readonly jobs: JobStats['counts'];
  readonly queues: JobStats['queues'];
  readonly entries: number;
}

interface Findings {
  readonly unusedSegment: string | null;
  /** `null` if the log could not be read to its end. */
  readonly segmentNumbersLeft: number | null;
  readonly retired: readonly string[];
  readonly temporary: readonly string[];
  readonly verdict: Verdict;
}

export interface VerifyResult {
  readonly report: VerifyReport;
  /** The tag with which job ids start. `undefined` if no segment header could be read. */
  readonly tag: string | undefined;
  /** Whether segment numbers are running out. */
  readonly needsRenumbering: boolean;
}

/** Reads an entire log and replays it into a job table, as opening the store would. Takes no lock. */
export function verifyLog(
  { directory, progress }: ReadOptions,
  retention: Retention = DEFAULT_RETENTION,
): VerifyResult {
  const snapshot = openSource(directory);
  try {
    return verifySnapshot(snapshot, newJobTable(retention), progress);
  } finally {
    snapshot.close();
  }
}

function verifySnapshot(snapshot: LogSnapshot, table: JobTable, progress: Progress): VerifyResult {
  const { directory, bytes } = snapshot;
  const owner = findLiveOwner(directory) ?? null;
  const stats = new LogStats(new Replay(table), (readBytes) => progress.report('Verifying', readBytes, bytes));
  const findings = examine(snapshot, stats);
  const { storeId, segments, frames, records } = stats;
  const { counts: jobs, queues } = countJobs(table);
  const numbersLeft = findings.segmentNumbersLeft;
  return {
    report: {
      directory,
      owner,
      storeId: storeId === undefined ? null : Buffer.from(storeId).toString('hex'),
      bytes,
      segments,
      frames,
      records,
      jobs,
      queues,
      entries: table.entries.count(),
      ...findings,
    },
    tag: storeId && storeTag(storeId),
    needsRenumbering: numbersLeft !== null && areSegmentNumbersScarce(SEGMENT_NUMBER_MAX - numbersLeft),
  };
}

function examine(snapshot: LogSnapshot, stats: LogStats): Findings {
  try {
    const found = examineLog(snapshot, snapshot.directory, stats);
    const lastSegment = lastSegmentOf(found);
    return {
      unusedSegment: found.unused?.name ?? null,
      segmentNumbersLeft: lastSegment === undefined ? null : SEGMENT_NUMBER_MAX - lastSegment,
      retired: found.retired.map(({ name }) => name),
      temporary: found.temporary,
      verdict: judge(snapshot, found),
    };
  } catch (error) {
    const verdict = verdictOf(error);
    if (verdict === undefined) throw error;
    return { unusedSegment: null, segmentNumbersLeft: null, retired: [], temporary: [], verdict };
  }
}

/** Opening the store reuses the number of a segment without frames. */
function lastSegmentOf({ segments, unused }: LogExamination): number | undefined {
  return unused === undefined ? segments.at(-1)?.header.segmentNumber : unused.header.segmentNumber - 1;
}
