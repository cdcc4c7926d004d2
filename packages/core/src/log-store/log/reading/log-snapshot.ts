import { basename, join } from 'node:path';
import { StoreOpenError } from '@holdfast/contract';
import type { DirectoryEntry, FileSystem, LogFile } from '../disk/file-system.js';
import { readUpTo } from '../disk/read-up-to.js';
import { codeOf } from '../disk/system-error.js';
import { SEGMENT_HEADER_BYTES } from '../format/segment-header.js';
import { parseSegmentName } from '../format/segment-name.js';
import { missingSegment } from '../recovery/segment-chain.js';

/** A running store may add or remove a segment while a snapshot is being taken, which forces a retry. */
const TRIES_MAX = 100;

/**
 * A read-only FileSystem that shows a directory's segments at one point in time, even while a store is writing to them.
 * It opens all files up front and records their sizes, so later appends are invisible and removed files stay readable.
 *
 * A segment is sealed only after its successor exists. Files are therefore opened newest first, and an unchanged second
 * listing proves that they are consistent.
 */
export class LogSnapshot implements FileSystem {
  readonly directory: string;
  readonly #entries: readonly DirectoryEntry[];
  readonly #files: ReadonlyMap<string, SnapshotFile>;

  private constructor(directory: string, entries: readonly DirectoryEntry[], files: ReadonlyMap<string, SnapshotFile>) {
    this.directory = directory;
    this.#entries = entries;
    this.#files = files;
  }

  /** @throws the operating system's error if the directory or a file cannot be read */
  static take(fileSystem: Pick<FileSystem, 'list' | 'open'>, directory: string): LogSnapshot {
    for (let tries = 1; ; tries++) {
      const entries = fileSystem.list(directory);
      const files = new Map<string, SnapshotFile>();
      const complete = openLastFirst(fileSystem, directory, entries, files, tries === TRIES_MAX);
      const snapshot = new LogSnapshot(directory, entries, files);
      if (complete && sameSegments(entries, fileSystem.list(directory))) return snapshot;
      snapshot.close();
      if (tries === TRIES_MAX)
        throw new Error(
          `Could not take a snapshot of ${directory}: its segments changed during each of ${TRIES_MAX} attempts. Try again when the store is less busy.`,
        );
    }
  }

  /** Changes whenever the log is written to, because segments are only ever appended to, added or removed. */
  get fingerprint(): string {
    let written = 0;
    for (const file of this.#files.values()) written += file.dataEnd();
    return `${this.segmentNames.join()} ${written}`;
  }

  /** The total size of all segments. */
  get bytes(): number {
    let sum = 0;
    for (const file of this.#files.values()) sum += file.size();
    return sum;
  }

  /** Segment names in order, including entries that are not regular files. */
  get segmentNames(): readonly string[] {
    return segmentNames(this.#entries);
  }

  /**
   * Moves the segments that recovery may replace into memory and closes their files: the last one with frames, and an
   * unused one after it. Where open files are pinned, a long-lived snapshot would otherwise block the owner's restart.
   */
  detachTail(): void {
    for (const name of this.segmentNames.toReversed()) {
      const file = this.#files.get(join(this.directory, name));
      file?.detach();
      if (file?.size() !== SEGMENT_HEADER_BYTES) return;
    }
  }

  close(): void {
    for (const file of this.#files.values()) file.dispose();
  }

  list(): readonly DirectoryEntry[] {
    return this.#entries;
  }

  open(path: string, mode: 'read' | 'write' | 'create'): LogFile {
    if (mode !== 'read') return throwReadOnly();
    const file = this.#files.get(path);
    if (file !== undefined) return file;
    if (!this.segmentNames.includes(basename(path))) throw missingSegment(path);
    throw new StoreOpenError(
      path,
      'a segment must be a regular file. If this entry is not part of the log, move it out of the directory.',
    );
  }

  freeBytes(): undefined {
    return undefined;
  }

  tellSyncs(): void {}

  readonly removeInBackground = throwReadOnly;
  readonly createDirectory = throwReadOnly;
  readonly realPath = throwReadOnly;
  readonly link = throwReadOnly;
  readonly rename = throwReadOnly;
  readonly remove = throwReadOnly;
  readonly syncDirectory = throwReadOnly;
  readonly lock = throwReadOnly;
}

class SnapshotFile implements LogFile {
  #file: Pick<LogFile, 'read' | 'close'>;
  readonly #size: number;
  readonly #dataEnd: number;

  constructor(file: LogFile) {
    this.#file = file;
    // Read dataEnd before size, so that a frame that starts before dataEnd ends within size despite concurrent appends.
    this.#dataEnd = file.dataEnd();
    this.#size = file.size();
  }

  size(): number {
    return this.#size;
  }

  /** Readers must ignore frames that start past this offset: the preallocated space may have been overwritten since. */
  dataEnd(): number {
    return this.#dataEnd;
  }

  read(into: Uint8Array, position: number): number {
    const left = Math.max(0, this.#size - position);
    return this.#file.read(left < into.length ? into.subarray(0, left) : into, position);
  }

  /** Does nothing: the file stays open until the snapshot is closed. */
  close(): void {}

  detach(): void {
    const bytes = readUpTo(this, 0, this.#size);
    this.#file.close();
    this.#file = {
      read(into, position) {
        const part = bytes.subarray(position, position + into.length);
        into.set(part);
        return part.length;
      },
      close() {},
    };
  }

  dispose(): void {
    this.#file.close();
  }

  readonly write = throwReadOnly;
  readonly makeRoom = throwReadOnly;
  readonly truncate = throwReadOnly;
  readonly syncData = throwReadOnly;
  readonly syncDataInBackground = throwReadOnly;
  readonly sync = throwReadOnly;
  readonly isAt = throwReadOnly;
}

function throwReadOnly(): never {
  throw new Error('A log snapshot is read-only.');
}

/** @returns `false` if a file was removed after the listing */
function openLastFirst(
  fileSystem: Pick<FileSystem, 'open'>,
  directory: string,
  entries: readonly DirectoryEntry[],
  files: Map<string, SnapshotFile>,
  isLastTry: boolean,
): boolean {
  const regular = entries.filter(({ isFile }) => isFile);
  for (const name of segmentNames(regular).toReversed()) {
    const path = join(directory, name);
    try {
      files.set(path, new SnapshotFile(fileSystem.open(path, 'read')));
    } catch (error) {
      const vanished = codeOf(error) === 'ENOENT';
      if (vanished && !isLastTry) return false;
      for (const file of files.values()) file.dispose();
      throw error;
    }
  }
  return true;
}

function segmentNames(entries: readonly DirectoryEntry[]): string[] {
  return entries
    .map(({ name }) => name)
    .filter((name) => parseSegmentName(name) !== undefined)
    .sort();
}

function sameSegments(before: readonly DirectoryEntry[], after: readonly DirectoryEntry[]): boolean {
  return segmentNames(before).join('\n') === segmentNames(after).join('\n');
}
