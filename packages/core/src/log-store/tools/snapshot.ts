import { join } from 'node:path';
import type { SnapshotReport } from '@holdfast/contract';
import { DEFAULT_RETENTION } from '@holdfast/contract/internal';
import { systemRandom } from '../../runtime/system-random.js';
import { prepareCopyDirectory } from '../log/copy-directory.js';
import { lockDirectory } from '../log/locking/directory-lock.js';
import { type BackupPlan, forkSegmentHeader, LogBackup, successorHeader } from '../log/log-backup.js';
import { NodeFileSystem } from '../log/node-file-system.js';
import type { LogSnapshot } from '../log/reading/log-snapshot.js';
import { examineAndReplay, examineLog, type LogExamination } from '../log/recovery/log-examination.js';
import { randomSalt } from '../log/recovery/recovery.js';
import { createSegment } from '../log/writing/segment-writer.js';
import { newJobTable, replayInto } from './job-tables.js';
import { openSource, requireLog } from './source-log.js';
import { requireEmptyTarget } from './target/empty-target.js';
import type { CopyOptions } from './tool-options.js';

/**
 * Makes a point-in-time copy of a log. The store may be open meanwhile.
 * @throws LogCorruptError if the log is damaged, before anything is copied
 */
export function snapshotLog(options: CopyOptions): SnapshotReport {
  requireEmptyTarget(options.directory, options.target, 'snapshot');
  const source = openSource(options.directory);
  try {
    return copyLog(source, options);
  } finally {
    source.close();
  }
}

/** Adds the empty segment with which a snapshot ends, so that the log opens as a restored snapshot. */
export function skipLogIds(directory: string): void {
  // Locking would create a file in a mistyped directory.
  requireLog(directory);
  const fileSystem = new NodeFileSystem();
  const lock = lockDirectory(fileSystem, directory);
  try {
    const found = examineLog(fileSystem, directory, { record: () => {} });
    for (const name of found.temporary) fileSystem.remove(join(directory, name));
    createSegment(fileSystem, directory, { ...forkedHeader(found), salt: randomSalt(systemRandom) }).file.close();
  } finally {
    lock.unlock();
  }
}

function copyLog(source: LogSnapshot, { target, progress, now }: CopyOptions): SnapshotReport {
  const replay = replayInto(newJobTable(DEFAULT_RETENTION), source, progress);
  const { found } = examineAndReplay(source, source.directory, replay);
  const plan = planOf(found, now());
  const fileSystem = new NodeFileSystem();
  prepareCopyDirectory(fileSystem, target, source.directory);
  fileSystem.createDirectory(target);
  const backup = new LogBackup(plan, { source, fileSystem, target, random: systemRandom });
  try {
    const { bytes } = backup.report;
    while (backup.step()) progress.report('Copying', backup.copiedBytes, bytes);
  } catch (error) {
    backup.undo();
    throw error;
  }
  return backup.report;
}

/** A torn write at the end was never acknowledged, so it is not copied. */
function planOf(found: LogExamination, nowMs: number): BackupPlan {
  return {
    segments: found.segments.map(({ file, end }) => ({ file, bytes: end, mayLink: false })),
    next: { ...forkedHeader(found), createdAtMs: nowMs },
  };
}

/** The header of an empty segment that follows the log, and skips ids and tokens. */
function forkedHeader(found: LogExamination): BackupPlan['next'] {
  const next = successorHeader(found);
  return forkSegmentHeader(next, next.minSegment);
}
