import { LogCorruptError, LogVersionError } from '@holdfast/contract';
import { type LogRecord, SKIPPABLE } from '../../log/log-record.js';
import { RecordError } from '../../state/records/record-body.js';

const WORD = 2 ** 32;
const SEGMENT_DIGITS = 10;

/** Runs `decode` for the record at `location`. A RecordError is rethrown as a LogCorruptError with file and offset. */
export function decodingAt<Value>(location: number, decode: () => Value): Value {
  try {
    return decode();
  } catch (error) {
    throw errorAt(location, error);
  }
}

/** Converts a RecordError into a LogCorruptError for the record at `location`. Other errors are returned unchanged. */
export function errorAt(location: number, error: unknown): unknown {
  if (!(error instanceof RecordError)) return error;
  return new LogCorruptError(fileAt(location), location % WORD, `the record ${error.message}`);
}

/** The name of the segment file that contains `location`. See docs/reference/log-format.md. */
function fileAt(location: number): string {
  return `${String(Math.floor(location / WORD)).padStart(SEGMENT_DIGITS, '0')}.segment`;
}

/** Checks a record of an unknown kind. @throws LogVersionError unless its writer marked it as safe to skip */
export function requireSkippable({ kind, flags, location }: LogRecord): void {
  if ((flags & SKIPPABLE) !== 0) return;
  throw new LogVersionError(fileAt(location), `it holds records of kind ${kind}, which this version does not know`);
}
