import { basename } from 'node:path';
import { LogCorruptError, LogVersionError } from '@holdfast/contract';
import { FrameReader } from '../../log/reading/frame-reader.js';
import type { LogSnapshot } from '../../log/reading/log-snapshot.js';
import { ReadWindow } from '../../log/reading/read-window.js';
import type { LogExamination } from '../../log/recovery/log-examination.js';

export type Verdict =
  /** Valid and closed cleanly. */
  | { readonly kind: 'clean' }
  /** Valid but not closed: the store is still open, or its process was killed. */
  | { readonly kind: 'unclosed' }
  | {
      readonly kind: 'torn';
      readonly file: string;
      readonly offset: number;
      readonly bytes: number;
      readonly firstSeq: number;
      readonly problem: string;
    }
  | { readonly kind: 'damaged'; readonly file: string; readonly offset: number; readonly problem: string }
  | { readonly kind: 'unknownFormat'; readonly file: string; readonly problem: string };

/** The verdict for a log that was read to its end. */
export function judge(snapshot: LogSnapshot, found: LogExamination): Verdict {
  const tail = found.segments.at(-1);
  if (tail !== undefined && tail.end < tail.dataEnd) {
    const reader = new FrameReader(snapshot.open(tail.file, 'read'), new ReadWindow(), tail.header);
    reader.position = tail.end;
    reader.nextSeq = tail.lastSeq + 1;
    reader.last = tail.last;
    reader.next();
    const place = { file: tail.name, offset: tail.end, bytes: tail.dataEnd - tail.end, firstSeq: tail.lastSeq + 1 };
    return { kind: 'torn', ...place, problem: reader.problem ?? 'there is no frame' };
  }
  return found.clean ? { kind: 'clean' } : { kind: 'unclosed' };
}

/** The verdict for an error that stopped the read. `undefined` if the error is not about the log's contents. */
export function verdictOf(error: unknown): Verdict | undefined {
  if (error instanceof LogCorruptError) {
    return { kind: 'damaged', file: basename(error.file), offset: error.offset, problem: error.problem };
  }
  if (error instanceof LogVersionError) {
    return { kind: 'unknownFormat', file: basename(error.file), problem: error.problem };
  }
  return undefined;
}
