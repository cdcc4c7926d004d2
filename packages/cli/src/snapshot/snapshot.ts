import { randomBytes } from 'node:crypto';
import { DEFAULT_RETENTION } from '@holdfast/contract/rules';
import {
  type BackupPlan,
  examineLog,
  forkSegmentHeader,
  LogBackup,
  type LogExamination,
  type LogSnapshot,
  NodeFileSystem,
  requireSegmentNumber,
  type SegmentHeader,
} from '@holdfast/core/log';
import { Replay } from '@holdfast/core/records';
import type { CommandContext } from '../command-context.js';
import type { SnapshotCommand } from '../command-line.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { newJobTable } from '../new-job-table.js';
import { requireEmptyTarget } from '../repair/target.js';
import { openSource } from '../source/open-source.js';
import { counted } from '../terminal/format.js';

/** Makes a point-in-time copy of an undamaged log. The store may be open meanwhile. */
export async function snapshot(command: SnapshotCommand, context: CommandContext): Promise<ExitCode> {
  const { directory, target } = command;
  requireEmptyTarget(directory, target, 'snapshot');
  const source = openSource(directory);
  try {
    const { report } = copyLog(source, target, context);
    context.progress.clear();
    if (command.json) context.out.jsonLines({ ...report, source: directory });
    else {
      context.out.line(
        `Created a snapshot of ${directory} in ${target}: ${counted(report.segments, 'segment')}, ${counted(report.bytes, 'byte')}.`,
      );
      context.out.line(
        'The snapshot will not reuse any id or token that the original store assigns in its next 1,000 opens.',
      );
    }
    await context.out.flush();
    return EXIT.ok;
  } finally {
    source.close();
  }
}

/** @throws LogCorruptError if the log is damaged, before anything is copied */
function copyLog(source: LogSnapshot, target: string, { progress, now }: CommandContext): LogBackup {
  const replay = new Replay(newJobTable(DEFAULT_RETENTION));
  const { bytes: all } = source;
  let read = 0;
  const found = examineLog(source, source.directory, {
    record: (record) => {
      replay.record(record);
      read += record.recordBytes;
      progress.report('Reading', read, all);
    },
    segment: (_, header) => replay.segment(header),
  });
  const plan = planOf(found, now());
  const fileSystem = new NodeFileSystem();
  fileSystem.createDirectory(target);
  const random = { fraction: () => 0, bytes: (count: number) => new Uint8Array(randomBytes(count)) };
  const backup = new LogBackup(plan, { source, fileSystem, target, random });
  try {
    const { bytes } = backup.report;
    while (backup.step()) progress.report('Copying', backup.copiedBytes, bytes);
  } catch (error) {
    backup.undo();
    throw error;
  }
  return backup;
}

/** A torn write at the end was never acknowledged, so it is not copied. */
function planOf({ segments, unused }: LogExamination, nowMs: number): BackupPlan {
  const tail = segments.at(-1);
  const newest = unused?.header ?? tail?.header;
  if (newest === undefined) throw new Error('The log has no segments.');
  const next = tail === undefined ? newest : { ...newest, ...factsOf(tail) };
  requireSegmentNumber(next.segmentNumber);
  const minSegment = segments[0]?.header.segmentNumber ?? next.segmentNumber;
  return {
    segments: segments.map(({ file, end }) => ({ file, bytes: end, mayLink: false })),
    next: forkSegmentHeader({ ...next, createdAtMs: nowMs }, minSegment),
  };
}

function factsOf({ header, end, lastSeq, lastCrc }: NonNullable<LogExamination['segments'][number]>) {
  const facts: Partial<SegmentHeader> = {
    segmentNumber: header.segmentNumber + 1,
    firstSeq: lastSeq + 1,
    previousSegment: header.segmentNumber,
    previousEnd: end,
    previousLastSeq: lastSeq,
    previousCrc: lastCrc,
  };
  return facts;
}
