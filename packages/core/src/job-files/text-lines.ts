import { decoderFor } from './text-decoder.js';

/** Large enough for the largest payload with every character escaped twice. */
const LINE_LENGTH_MAX = 8 * 1024 * 1024;

/** A line of a file, numbered from 1, or why it cannot be read. */
export type TextLine = { readonly line: number } & ({ readonly text: string } | { readonly problem: string });

type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** Splits a file into lines, at any line ending. Reading ends at a line that has invalid bytes or is too long. */
export async function* textLines(chunks: Chunks): AsyncGenerator<TextLine> {
  let line = 1;
  let pending = '';
  let endedWithCr = false;
  for await (const { text, problem } of decoded(chunks)) {
    const [first, ...others] = (endedWithCr ? text.replace(/^\n/, '') : text).split(/\r\n?|\n/);
    if (text !== '') endedWithCr = text.endsWith('\r');
    pending += first;
    for (const next of others) {
      yield { line: line++, text: pending };
      pending = next;
    }
    if (problem !== undefined || pending.length > LINE_LENGTH_MAX) {
      yield { line, problem: problem ?? 'The line is longer than 8 MiB. Write one job on each line.' };
      return;
    }
  }
  yield { line, text: pending };
}

/** Yields the text of each chunk. With a `problem`, the text ends before the invalid bytes. */
async function* decoded(chunks: Chunks): AsyncGenerator<{ readonly text: string; readonly problem?: string }> {
  let strict: ReturnType<typeof decoderFor> | undefined;
  // The strict decoder does not say where it failed. This one puts a replacement character there.
  let lenient: typeof strict;
  for await (const [bytes, stream] of withWholeMark(chunks)) {
    strict ??= decoderFor(bytes);
    lenient ??= new TextDecoder(strict.encoding);
    const text = lenient.decode(bytes, { stream });
    try {
      strict.decode(bytes, { stream });
    } catch {
      const problem = `The line is not valid ${strict.encoding.toUpperCase()}. Save the file as UTF-8.`;
      yield { text: text.split('\ufffd', 1)[0]!, problem };
      return;
    }
    yield { text };
  }
}

/** Joins the first chunks until they can hold a byte order mark of UTF-16. */
async function* withWholeMark(chunks: Chunks): AsyncGenerator<readonly [bytes: Uint8Array, hasMore: boolean]> {
  let start: Uint8Array | undefined = new Uint8Array();
  for await (const chunk of chunks) {
    const bytes: Uint8Array = start === undefined ? chunk : Buffer.concat([start, chunk]);
    start = start !== undefined && bytes.length < 2 ? bytes : undefined;
    if (start === undefined) yield [bytes, true];
  }
  yield [start ?? new Uint8Array(), false];
}
