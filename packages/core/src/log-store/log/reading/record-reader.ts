import { LogCorruptError } from '@holdfast/contract';
import { LIMITS } from '../../bounds.js';
import type { FileSystem, LogFile } from '../disk/file-system.js';
import { RECORD_HEADER_BYTES, RecordCursor, recordMatches } from '../format/record-codec.js';
import type { LogRecord } from '../log-record.js';
import { type FileBlock, type ReadAhead, readBlock } from './read-ahead.js';

/** Descriptors kept open for reading. */
const OPEN_FILES_MAX = 32;
/** The first read size for a record of unknown length. Most records fit, even those with a stack trace. */
const GUESS_BYTES = 2048;

/** An LRU cache of open segment files, for reading individual records. */
export class RecordReader {
  readonly #fileSystem: FileSystem;
  readonly #files = new Map<string, LogFile>();
  #last: LogFile | undefined;

  constructor(fileSystem: FileSystem) {
    this.#fileSystem = fileSystem;
  }

  file(path: string): LogFile {
    const known = this.#files.get(path);
    if (known !== undefined) {
      if (known !== this.#last) this.#use(path, known);
      return known;
    }
    this.#closeOldest();
    const file = this.#fileSystem.open(path, 'read');
    this.#use(path, file);
    return file;
  }

  /** Closes a file that is about to be removed; an open descriptor would keep its disk space allocated. */
  forget(path: string): void {
    this.#files.get(path)?.close();
    this.#files.delete(path);
  }

  close(): void {
    for (const file of this.#files.values()) file.close();
    this.#files.clear();
  }

  /** Moves the file to the end of the map, which is kept in order of use. */
  #use(path: string, file: LogFile): void {
    this.#files.delete(path);
    this.#files.set(path, file);
    this.#last = file;
  }

  #closeOldest(): void {
    if (this.#files.size < OPEN_FILES_MAX) return;
    for (const [path, file] of this.#files) {
      this.#files.delete(path);
      file.close();
      return;
    }
  }
}

export interface RecordPlace {
  readonly path: string;
  readonly offset: number;
  readonly location: number;
  /** The end of the immutable data in the active segment. Omitted for a sealed segment. */
  readonly writtenEnd?: number;
}

/**
 * Reads and verifies a record. Its bytes stay valid after later reads.
 * @param recordBytes the expected length, if known; a different length is corruption
 * @throws LogCorruptError
 */
export function readRecord(
  file: LogFile,
  place: RecordPlace,
  recordBytes: number | undefined,
  ahead: ReadAhead,
): LogRecord {
  if (recordBytes !== undefined) {
    return checkedRecord(ahead.read(file, place.offset, recordBytes, place.writtenEnd), recordBytes, place);
  }
  const first = readBlock(file, place.offset, GUESS_BYTES);
  if (first.buffer.length < RECORD_HEADER_BYTES) return checkedRecord(first, undefined, place);
  const found = RECORD_HEADER_BYTES + first.view.getUint32(0, true);
  // A corrupt length must not cause a huge allocation.
  if (found <= first.buffer.length || found > LIMITS.frameBytesMax) return checkedRecord(first, undefined, place);
  return checkedRecord(readBlock(file, place.offset, found), undefined, place);
}

/**
 * Verifies and returns a record inside a block.
 * @throws LogCorruptError
 */
export function checkedRecord(
  { buffer: bytes, view, start }: FileBlock,
  recordBytes: number | undefined,
  place: RecordPlace,
): LogRecord {
  const at = place.offset - start;
  const left = bytes.length - at;
  if (left < RECORD_HEADER_BYTES) throw new LogCorruptError(place.path, place.offset, 'a record is cut off');
  const cursor = new RecordCursor();
  cursor.buffer = bytes;
  cursor.view = view;
  cursor.point(at, place.location);
  if (cursor.recordBytes !== (recordBytes ?? cursor.recordBytes)) {
    throw new LogCorruptError(place.path, place.offset, 'a record does not have the expected length');
  }
  if (cursor.recordBytes > left || !recordMatches(bytes, view, at, cursor.recordBytes)) {
    throw new LogCorruptError(place.path, place.offset, 'a record does not match its checksum');
  }
  return cursor;
}
