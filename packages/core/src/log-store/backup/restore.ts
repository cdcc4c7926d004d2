import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { BackupError, LogCorruptError } from '@holdfast/contract';
import { systemClock } from '../../runtime/system-clock.js';
import { systemRandom } from '../../runtime/system-random.js';
import { codeOf } from '../log/disk/system-error.js';
import { COPY_SUFFIX, parseSegmentName, segmentName } from '../log/format/segment-name.js';
import { lockDirectory } from '../log/locking/directory-lock.js';
import { IDS_SKIPPED, successorHeader } from '../log/log-backup.js';
import { NodeFileSystem } from '../log/node-file-system.js';
import { examineLog } from '../log/recovery/log-examination.js';
import { randomSalt } from '../log/recovery/recovery.js';
import { createSegment, writeFully } from '../log/writing/segment-writer.js';
import { Archive, type BackupHead, inParallel, timeOfObject } from './archive.js';
import type { BackupAddress } from './backup-options.js';
import { BACKUP_FOLDER, LocalState } from './local-state.js';
import { UnreachableError } from './targets/target.js';

export interface RestoreOptions {
  readonly address: BackupAddress;
  readonly directory: string;
  /** Default: the latest state. */
  readonly atMs?: number | undefined;
  onProgress?(doneBytes: number, allBytes: number): void;
}

export interface RestoreReport {
  /** The time of the restored state. */
  readonly atMs: number;
  readonly segments: number;
  readonly bytes: number;
}

/** Each open uses an epoch, and the lost log may have been opened without reaching the backup. */
const EPOCHS_AHEAD = 100;

export function hasLog(directory: string): boolean {
  return existsSync(directory) && readdirSync(directory).some((name) => parseSegmentName(name) !== undefined);
}

/** Creates a log from a backup, which it only reads. An interrupted restore leaves nothing that can be opened. */
export async function restoreLog(options: RestoreOptions): Promise<RestoreReport> {
  const { address, directory } = options;
  rejectExistingLog(directory);
  const archive = new Archive(address);
  const { latest, chosen } = await choose(archive, options.atMs);
  const seen = { id: latest.id, atMs: systemClock.now() };
  const fileSystem = new NodeFileSystem();
  const staging = join(directory, BACKUP_FOLDER, 'restoring');
  // A store does not start empty beside a file with this suffix.
  const guard = join(directory, `restore${COPY_SUFFIX}`);
  fileSystem.createDirectory(directory);
  const lock = lockDirectory(fileSystem, directory);
  try {
    rejectExistingLog(directory);
    if (!existsSync(guard)) fileSystem.open(guard, 'create').close();
    rmSync(staging, { recursive: true, force: true });
    fileSystem.createDirectory(staging);
    const bytes = await download(archive, chosen, staging, options.onProgress);
    skipUsedIds(archive, latest, staging);
    const local = new LocalState(directory, address);
    local.markRestored(latest.id);
    local.update({ seen });
    // Newest first, because a log that lacks its first segments is rejected.
    for (const name of readdirSync(staging).sort().reverse()) {
      fileSystem.rename(join(staging, name), join(directory, name));
      fileSystem.syncDirectory(directory);
    }
    fileSystem.remove(guard);
    return { atMs: chosen.atMs, segments: chosen.segments.length, bytes };
  } finally {
    rmSync(staging, { recursive: true, force: true });
    lock.unlock();
  }
}

function rejectExistingLog(directory: string): void {
  if (hasLog(directory))
    throw new BackupError(
      'BACKUP_CONFLICT',
      `${directory} already contains a log. Move it away, or choose another directory.`,
    );
}

async function choose(archive: Archive, atMs: number | undefined): Promise<{ latest: BackupHead; chosen: BackupHead }> {
  const points = atMs === undefined ? [] : await archive.list('points');
  const { head: latest, version } = await archive.latest().catch(async (error) => {
    if (points.length === 0 || codeOf(error) !== 'BACKUP_DAMAGED') throw error;
    return { head: await archive.point(points.at(-1)!), version: null };
  });
  if (latest === undefined) throw new UnreachableError(archive.name, 'there is no backup. Check the location.', true);
  const isComplete = version !== null && latest.segments.length > 0;
  if (isComplete && latest.atMs <= (atMs ?? latest.atMs)) return { latest, chosen: latest };
  if (atMs === undefined) {
    if (version === null) throw archive.damage('head is missing');
    throw archive.damage('its first copy of the log is not complete', 'Start the application on the original log.');
  }
  const point = points.findLast((name) => timeOfObject(name) <= atMs);
  if (point !== undefined) return { latest, chosen: await archive.point(point) };
  const oldest = new Date(points[0] === undefined ? latest.atMs : timeOfObject(points[0])).toISOString();
  throw new BackupError(
    'BACKUP_CONFLICT',
    `The backup at ${archive.name} reaches back only to ${oldest}. Choose a later time.`,
  );
}

/** @returns the size of the log */
async function download(
  archive: Archive,
  { segments, tail }: BackupHead,
  directory: string,
  onProgress: RestoreOptions['onProgress'],
): Promise<number> {
  const fileSystem = new NodeFileSystem();
  const write = (number: number, bytes: Uint8Array, position: number): void => {
    const path = join(directory, segmentName(number));
    const file = fileSystem.open(path, existsSync(path) ? 'write' : 'create');
    try {
      writeFully(file, bytes, position);
      file.sync();
    } finally {
      file.close();
    }
  };
  const tailBytes = Buffer.from(tail, 'base64');
  const allBytes = segments.reduce((sum, { pieces }) => sum + (pieces.at(-1)?.end ?? 0), tailBytes.length);
  let doneBytes = tailBytes.length;
  await inParallel(
    segments.flatMap(({ number, pieces }) => pieces.map((piece) => ({ number, ...piece }))),
    async ({ number, name, end }) => {
      const bytes = await archive.piece(name);
      write(number, bytes, end - bytes.length);
      doneBytes += bytes.length;
      onProgress?.(doneBytes, allBytes);
    },
  );
  const last = segments.at(-1)!;
  write(last.number, tailBytes, last.pieces.at(-1)?.end ?? 0);
  return allBytes;
}

/** Validates the log, and ends it with a segment whose ids and tokens are beyond those of any later state. */
function skipUsedIds(archive: Archive, latest: BackupHead, directory: string): void {
  const fileSystem = new NodeFileSystem();
  try {
    const next = successorHeader(examineLog(fileSystem, directory, {}));
    const epoch = latest.epoch + EPOCHS_AHEAD;
    const createdAtMs = systemClock.now();
    const idFloor = Math.max(latest.idFloor + IDS_SKIPPED, createdAtMs * 1000);
    const header = {
      ...next,
      epoch,
      idFloor,
      tokenFloor: epoch * 2 ** 32,
      createdAtMs,
      salt: randomSalt(systemRandom),
    };
    createSegment(fileSystem, directory, header).file.close();
  } catch (error) {
    throw error instanceof LogCorruptError ? archive.damage(`its log is invalid, because ${error.problem}`) : error;
  }
}
