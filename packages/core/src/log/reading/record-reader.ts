import { LogCorruptError } from '@holdfast/contract';
import { LIMITS } from '../../limits.js';
import type { FileSystem, LogFile } from '../disk/file-system.js';
import { RECORD_HEADER_BYTES, RecordCursor, recordMatches } from '../format/record-codec.js';
import type { LogRecord } from '../log-record.js';
import { type FilePiece, type ReadAhead, readPiece } from './read-ahead.js';

/** Descriptors kept open for reading. */
const OPEN_FILES_MAX = 32;
/** Read at once when the length is not known: enough for most records, also with the stack of an error. */
const GUESS_BYTES = 2048;

/** Reads single records of sealed segments. Keeps the files it used last open. */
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

  /** The file is about to be removed: an open descriptor would keep its bytes on the disk. */
  forget(path: string): void {
    this.#files.get(path)?.close();
    this.#files.delete(path);
  }

  close(): void {
    for (const file of this.#files.values()) file.close();
    this.#files.clear();
  }

  /** Last in a map is last used. */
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

/** Where a record lies in a file. */
export interface RecordPlace {
  readonly path: string;
  readonly offset: number;
  readonly location: number;
  /** Where the bytes of the file end that do not change any more; left out of a file of which none do. */
  readonly writtenEnd?: number;
}

/**
 * A record whose bytes stay, checked.
 * @param recordBytes its length where that is known; another one is damage then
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
  const first = readPiece(file, place.offset, GUESS_BYTES);
  if (first.buffer.length < RECORD_HEADER_BYTES) return checkedRecord(first, undefined, place);
  const found = RECORD_HEADER_BYTES + first.view.getUint32(0, true);
  // A damaged length must not make anything large.
  if (found <= first.buffer.length || found > LIMITS.frameBytesMax) return checkedRecord(first, undefined, place);
  return checkedRecord(readPiece(file, place.offset, found), undefined, place);
}

/** The record at a place in a piece of its file, checked. @throws LogCorruptError */
export function checkedRecord(
  { buffer: bytes, view, start }: FilePiece,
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
    throw new LogCorruptError(place.path, place.offset, 'a record has another length than it had');
  }
  if (cursor.recordBytes > left || !recordMatches(bytes, view, at, cursor.recordBytes)) {
    throw new LogCorruptError(place.path, place.offset, 'a record does not match its checksum');
  }
  return cursor;
}
