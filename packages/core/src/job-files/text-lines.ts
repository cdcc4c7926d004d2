import { isUtf8 } from 'node:buffer';

/** Large enough for the largest payload with every character escaped twice. */
const LINE_LENGTH_MAX = 8 * 1024 * 1024;

/** A line of a file, numbered from 1, or why it cannot be read. */
export type TextLine = { readonly line: number } & ({ readonly text: string } | { readonly problem: string });

type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/**
 * Splits a file into lines. Accepts UTF-8 and UTF-16, with or without a byte order mark, and any line ending. Bytes
 * that are invalid in the encoding are reported and never replaced. Reading ends at a line that is too long.
 */
export async function* textLines(chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): AsyncGenerator<TextLine> {
  let splitter: LineSplitter | undefined;
  let head = Buffer.alloc(0);
  for await (const chunk of chunks) {
    if (splitter === undefined) {
      head = Buffer.concat([head, chunk]);
      if (head.length < 2) continue;
      splitter = new LineSplitter(encodingOf(head));
      yield* splitter.push(head);
    } else {
      yield* splitter.push(chunk);
    }
    if (splitter.pendingLength > LINE_LENGTH_MAX) {
      yield { line: splitter.line, problem: 'The line is longer than 8 MiB. Write one job on each line.' };
      return;
    }
  }
  if (splitter === undefined) yield { line: 1, text: head.toString('latin1') };
  else yield splitter.end();
}

/** JSON starts with an ASCII character, so a zero byte identifies UTF-16 without a byte order mark. */
function encodingOf([first, second]: Uint8Array): Encoding {
  if (first === 0 || (first === 0xfe && second === 0xff)) return 'utf-16be';
  return second === 0 || (first === 0xff && second === 0xfe) ? 'utf-16le' : 'utf-8';
}

/** Splits at code units and then decodes, so that an encoding error has a line number. */
class LineSplitter {
  line = 1;
  readonly #encoding: Encoding;
  #pending = '';
  #oddByte: Uint8Array = new Uint8Array();
  #endedWithCr = false;

  constructor(encoding: Encoding) {
    this.#encoding = encoding;
  }

  get pendingLength(): number {
    return this.#pending.length;
  }

  *push(chunk: Uint8Array): Generator<TextLine> {
    const units = this.#codeUnits(chunk);
    if (units === '') return;
    const parts = (this.#endedWithCr ? units.replace(/^\n/, '') : units).split(/\r\n?|\n/);
    this.#endedWithCr = units.endsWith('\r');
    for (const [index, part] of parts.entries()) {
      if (index > 0) yield this.#takeLine();
      this.#pending += part;
    }
  }

  end(): TextLine {
    if (this.#oddByte.length === 0) return this.#takeLine();
    return { line: this.line, problem: 'The file ends in the middle of a UTF-16 character. Save it again.' };
  }

  /** Returns one character for each code unit, which in UTF-8 is a byte. */
  #codeUnits(chunk: Uint8Array): string {
    const bytes = Buffer.concat([this.#oddByte, chunk]);
    if (this.#encoding === 'utf-8') return bytes.toString('latin1');
    const complete = bytes.subarray(0, bytes.length & ~1);
    this.#oddByte = bytes.subarray(complete.length);
    return (this.#encoding === 'utf-16be' ? complete.swap16() : complete).toString('utf16le');
  }

  #takeLine(): TextLine {
    const [line, text] = [this.line++, this.#decode(this.#pending)];
    this.#pending = '';
    // In concatenated files a byte order mark can start any line.
    if (text !== undefined) return { line, text: text.replace(/^\ufeff/, '') };
    const encoding = this.#encoding === 'utf-8' ? 'UTF-8' : 'UTF-16';
    return { line, problem: `The line is not valid ${encoding}. Save the file as UTF-8.` };
  }

  #decode(units: string): string | undefined {
    if (this.#encoding !== 'utf-8') return units.isWellFormed() ? units : undefined;
    const bytes = Buffer.from(units, 'latin1');
    return isUtf8(bytes) ? bytes.toString('utf8') : undefined;
  }
}
