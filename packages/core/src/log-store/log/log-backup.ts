import { basename, join } from 'node:path';
import type { Random, SnapshotReport } from '@holdfast/contract';
import { LIMITS } from '../bounds.js';
import type { FileSystem, LogFile } from './disk/file-system.js';
import { isWithin } from './disk/is-within.js';
import { codeOf } from './disk/system-error.js';
import type { SegmentHeader } from './format/segment-header.js';
import { COPY_SUFFIX, segmentName, TEMPORARY_SUFFIX } from './format/segment-name.js';
import { requireSegmentNumber } from './format/segment-numbers.js';
import type { LogOptions } from './log-options.js';
import type { LogExamination } from './recovery/log-examination.js';
import type { SealedSegment } from './recovery/recovery.js';
import { randomSalt } from './recovery/recovery.js';
import { EPOCHS_SKIPPED } from './recovery/restored-backup.js';
import type { ReadSegment } from './recovery/segment-chain.js';
import { createSegment, writeFully } from './writing/segment-writer.js';

/** The sealed segments to copy, oldest first, and the header of the empty segment that will follow them. */
export interface BackupPlan {
  readonly segments: readonly { readonly file: string; readonly bytes: number; readonly mayLink: boolean }[];
  readonly next: Omit<SegmentHeader, 'salt'>;
}

export interface BackupPlace {
  /** The file system from which the segments are read. */
  readonly source: Pick<FileSystem, 'open'>;
  readonly fileSystem: FileSystem;
  readonly target: string;
  readonly random: Random;
}

/**
 * A restored backup must not reuse tokens or IDs that the original log issues after the backup. The backup therefore
 * skips `EPOCHS_SKIPPED` epochs and this many IDs, and `restoredFloors` skips more when it is opened.
 */
export const IDS_SKIPPED = 2 ** 30;

const CHUNK_BYTES = 1024 * 1024;
/** The maximum number of hard links created per step. */
const FILES_PER_STEP = 64;
/** Errors that mean that hard links are unavailable, so the file must be copied. EISDIR comes from FAT on Windows. */
const NO_LINK = ['EXDEV', 'EPERM', 'ENOTSUP', 'EOPNOTSUPP', 'EMLINK', 'ENOSYS', 'EACCES', 'EISDIR'];

/**
 * Returns a header for a copy of a log, with its epoch and ID floor advanced so that they cannot collide with the
 * original's.
 */
export function forkSegmentHeader(next: Omit<SegmentHeader, 'salt'>, minSegment: number): Omit<SegmentHeader, 'salt'> {
  const epoch = Math.max(next.epoch, Math.min(next.epoch + EPOCHS_SKIPPED, LIMITS.epochMax - 2));
  return { ...next, epoch, idFloor: next.idFloor + IDS_SKIPPED, tokenFloor: epoch * 2 ** 32, minSegment };
}

/** The header of an empty segment that follows the log. */
export function successorHeader({ segments, unused }: LogExamination): SegmentHeader {
  const tail = segments.at(-1);
  const newest = unused?.header ?? tail?.header;
  if (newest === undefined) throw new Error('The log has no segments.');
  const next = tail === undefined ? newest : { ...newest, ...successorFields(tail) };
  requireSegmentNumber(next.segmentNumber);
  return { ...next, minSegment: segments[0]?.header.segmentNumber ?? next.segmentNumber };
}

function successorFields({ header, end, lastSeq, lastCrc }: ReadSegment): Partial<SegmentHeader> {
  return {
    segmentNumber: header.segmentNumber + 1,
    firstSeq: lastSeq + 1,
    previousSegment: header.segmentNumber,
    previousEnd: end,
    previousLastSeq: lastSeq,
    previousCrc: lastCrc,
  };
}

/**
 * Prepares the backup of a running log's sealed segments.
 * @throws Error if the target is unsuitable
 */
export function backupOfSealed(
  kept: readonly SealedSegment[],
  active: SegmentHeader,
  target: string,
  { directory, fileSystem, random, now }: LogOptions,
): LogBackup {
  prepareTarget(fileSystem, directory, target);
  // Opening the backup replaces its last segment, which this log would pin if both shared the file.
  const copied = fileSystem.pinsOpenFiles ? kept.at(-1)?.file : undefined;
  const segments = kept.map(({ file, bytes }) => ({ file, bytes, mayLink: file !== copied }));
  const minSegment = kept[0]?.segmentNumber ?? active.segmentNumber;
  const next = forkSegmentHeader({ ...active, createdAtMs: now() }, minSegment);
  return new LogBackup({ segments, next }, { source: fileSystem, fileSystem, target, random });
}

/**
 * Creates the backup directory if necessary.
 * @throws Error if the target is not empty or is inside the log's directory
 */
function prepareTarget(fileSystem: FileSystem, directory: string, target: string): void {
  if (isWithin(fileSystem, directory, target))
    throw new Error("it is inside the store's directory; choose a directory outside it");
  fileSystem.createDirectory(target);
  if (fileSystem.list(target).length > 0)
    throw new Error('it exists and is not empty; choose a new or empty directory');
}

/**
 * Copies sealed segments into an empty directory, one chunk per step. Each file gets its final name only once it is
 * complete and durable. An empty last segment is created after all the others; without it the directory is rejected as
 * corrupt, so a partial backup can never be mistaken for a complete one.
 */
export class LogBackup {
  readonly #plan: BackupPlan;
  readonly #place: BackupPlace;
  readonly #made: string[] = [];
  #next = 0;
  #copying: { readonly from: LogFile; readonly to: LogFile; readonly temporary: string; done: number } | undefined;
  #linkedBytes = 0;
  #isLinking = true;
  #isDone = false;

  constructor(plan: BackupPlan, place: BackupPlace) {
    this.#plan = plan;
    this.#place = place;
  }

  get report(): SnapshotReport {
    const { segments } = this.#plan;
    const bytes = segments.reduce((sum, segment) => sum + segment.bytes, 0);
    return { directory: this.#place.target, segments: segments.length, bytes, linkedBytes: this.#linkedBytes };
  }

  /** Progress so far, out of `report.bytes`. */
  get copiedBytes(): number {
    const finished = this.#plan.segments.slice(0, this.#next).reduce((sum, { bytes }) => sum + bytes, 0);
    return finished + (this.#copying?.done ?? 0);
  }

  /** Does one step and returns whether more remain. After it throws, only `undo` may be called. */
  step(): boolean {
    for (let files = 0; files < FILES_PER_STEP && this.#next < this.#plan.segments.length; files++) {
      if (this.#copying === undefined && this.#link()) continue;
      this.#copyChunk();
      return true;
    }
    if (this.#next < this.#plan.segments.length) return true;
    if (!this.#isDone) this.#finish();
    return false;
  }

  /** Removes the partial backup, best effort. Whatever remains cannot be opened. */
  undo(): void {
    if (this.#isDone) return;
    const { fileSystem } = this.#place;
    this.#copying?.from.close();
    this.#copying?.to.close();
    const temporary = this.#copying === undefined ? [] : [this.#copying.temporary];
    this.#copying = undefined;
    for (const path of [...temporary, ...this.#made.splice(0)].reverse()) {
      try {
        fileSystem.remove(path);
      } catch {
        // Ignored: the error that caused the undo is more informative.
      }
    }
  }

  /** Tries to hard-link the next segment, and returns whether it succeeded. */
  #link(): boolean {
    const { file, bytes, mayLink } = this.#plan.segments[this.#next]!;
    if (!mayLink || !this.#isLinking) return false;
    const { fileSystem, target } = this.#place;
    const path = join(target, basename(file));
    try {
      fileSystem.link(file, path);
    } catch (error) {
      if (!NO_LINK.includes(codeOf(error))) throw error;
      this.#isLinking = false;
      return false;
    }
    this.#made.push(path);
    this.#linkedBytes += bytes;
    this.#next++;
    return true;
  }

  #copyChunk(): void {
    const { file, bytes } = this.#plan.segments[this.#next]!;
    const copying = this.#copying ?? this.#beginCopy(file);
    this.#copying = copying;
    const chunk = new Uint8Array(Math.min(CHUNK_BYTES, bytes - copying.done));
    const count = copying.from.read(chunk, copying.done);
    if (count === 0 && chunk.length > 0) throw new Error(`${file} was truncated while it was being copied`);
    writeFully(copying.to, chunk.subarray(0, count), copying.done);
    copying.done += count;
    if (copying.done === bytes) this.#endCopy(join(this.#place.target, basename(file)), copying.temporary);
    // Sync each chunk: a single sync at the end would block the store while a whole segment is flushed.
    else copying.to.syncData();
  }

  #beginCopy(file: string) {
    const { source, target } = this.#place;
    const temporary = join(target, `${basename(file)}${COPY_SUFFIX}`);
    const from = source.open(file, 'read');
    try {
      return { from, to: this.#create(temporary, basename(file)), temporary, done: 0 };
    } catch (error) {
      from.close();
      throw error;
    }
  }

  /**
   * Guards against a concurrent backup to the same target, since each would replace the other's files and delete them
   * on failure. Creating the temporary file is exclusive, and any earlier holder of that name has already renamed or
   * removed it, so checking for the final name afterwards is free of races.
   */
  #create(temporary: string, name: string): LogFile {
    const { fileSystem, target } = this.#place;
    const made = fileSystem.open(temporary, 'create');
    if (!fileSystem.list(target).some((entry) => entry.name === name)) return made;
    made.close();
    fileSystem.remove(temporary);
    const problem = `EEXIST: another backup created ${join(target, name)} at the same time; give each backup its own directory`;
    throw Object.assign(new Error(problem), { code: 'EEXIST' });
  }

  #endCopy(path: string, temporary: string): void {
    const { from, to } = this.#copying!;
    to.sync();
    from.close();
    to.close();
    this.#place.fileSystem.rename(temporary, path);
    this.#copying = undefined;
    this.#made.push(path);
    this.#next++;
  }

  #finish(): void {
    const { fileSystem, target, random } = this.#place;
    // All other entries must be durable before the last segment is created.
    fileSystem.syncDirectory(target);
    const header = { ...this.#plan.next, salt: randomSalt(random) };
    const path = join(target, segmentName(header.segmentNumber));
    this.#made.push(`${path}${TEMPORARY_SUFFIX}`, path);
    createSegment(fileSystem, target, header).file.close();
    this.#isDone = true;
  }
}
