import { contentHash } from './content-hash.js';
import { LineError } from './line-error.js';
import { type ParsedLine, parseLine } from './parse-line.js';
import { textLines } from './text-lines.js';

/** Opens the file. An import reads it twice. */
export type ImportSource = () => AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

export interface ValidLine extends ParsedLine {
  readonly line: number;
  /** The import's own key. It is the same whenever this job is imported, also from a file whose other lines were edited. */
  readonly key: string;
}

export interface InvalidLine {
  readonly line: number;
  readonly problem: string;
}

const NULL_BYTES = 'The line has null bytes, as UTF-16 without a byte order mark does. Save the file as UTF-8.';

const IMPORT_KEY = /^import:[\w-]{24}(:\d+)?$/;

/** Whether a dedupe key is the `key` of a line, and so not the application's. */
export function isImportKey(key: string): boolean {
  return IMPORT_KEY.test(key);
}

/** Parses each line that is not blank. @param queue Replaces the queue of every line. */
export async function* importLines(source: ImportSource, queue?: string): AsyncGenerator<ValidLine | InvalidLine> {
  const occurrences = new Map<string, number>();
  for await (const read of textLines(source())) {
    if ('problem' in read) yield read;
    else if (read.text.includes('\0')) yield { line: read.line, problem: NULL_BYTES };
    else if (read.text.trim() !== '') yield parsed(read.line, read.text.trim(), queue, occurrences);
  }
}

function parsed(
  line: number,
  text: string,
  queue: string | undefined,
  occurrences: Map<string, number>,
): ValidLine | InvalidLine {
  try {
    const found = parseLine(text, queue);
    return { ...found, line, key: `import:${identity(found, occurrences)}` };
  } catch (error) {
    if (error instanceof LineError) return { line, problem: error.message };
    throw error;
  }
}

/** Equal lines with an id are one job, as in overlapping exports. Equal lines without an id are separate jobs. */
function identity({ job, id }: ParsedLine, occurrences: Map<string, number>): string {
  if (id !== undefined) return contentHash(job, `id ${id}`);
  const hash = contentHash(job, `at ${job.runAtMs ?? 0}`);
  const occurrence = (occurrences.get(hash) ?? 0) + 1;
  occurrences.set(hash, occurrence);
  return `${hash}:${occurrence}`;
}
