import type { Payload } from '../job.js';
import type { JobError } from '../job-error.js';

/** The parts of a job that `JobFilter.text` searches. */
export interface SearchedJob {
  readonly name: string;
  /** Bytes are not searched. */
  readonly payload: Payload;
  /** Includes the full message, not only its summary. */
  readonly lastError?: SearchedError | undefined;
}

type SearchedError = Pick<JobError, 'class' | 'message'>;

const NON_ASCII = /[^\0-\x7f]/;
const JSON_START = /^\s*["[{]/;
const JSON_ESCAPE = /\\(?:u[\da-fA-F]{4}|["\\/bfnrt])/g;
const CONTROL_ESCAPES: Readonly<Record<string, string>> = { b: '\b', f: '\f', n: '\n', r: '\r', t: '\t' };

/** A substring search that ignores case and Unicode composition. Create it once and test many jobs with it. */
export class TextSearch {
  readonly #wanted: string;

  constructor(text: string) {
    this.#wanted = folded(text);
  }

  /** The definition of `JobFilter.text`. */
  inJob({ name, payload, lastError }: SearchedJob): boolean {
    return this.inText(name) || this.inPayload(payload) || this.inError(lastError);
  }

  /** The definition of `JobFilter.errorText`. Searches the error as it is displayed: `Class: message`. */
  inError(error: SearchedError | undefined): boolean {
    return error !== undefined && this.inText(`${error.class}: ${error.message}`);
  }

  /** JSON is searched with its escapes decoded. A search term with a backslash also matches the raw JSON. */
  inPayload(payload: Payload): boolean {
    if (typeof payload !== 'string') return false;
    if (!payload.includes('\\') || !JSON_START.test(payload)) return this.inText(payload);
    return (
      this.inText(payload.replace(JSON_ESCAPE, unescaped)) || (this.#wanted.includes('\\') && this.inText(payload))
    );
  }

  inText(text: string): boolean {
    return folded(text).includes(this.#wanted);
  }
}

/** Unicode normalization form C. Skips ASCII, where normalizing would cost more than the search. */
export function composed(text: string): string {
  return NON_ASCII.test(text) ? text.normalize() : text;
}

function folded(text: string): string {
  const lower = text.toLowerCase();
  // The lower case of a Greek sigma depends on its position in the word, which a substring does not preserve.
  return NON_ASCII.test(lower) ? lower.normalize().replaceAll('ς', 'σ') : lower;
}

function unescaped(sequence: string): string {
  const kind = sequence.charAt(1);
  return kind === 'u' ? String.fromCharCode(Number.parseInt(sequence.slice(2), 16)) : (CONTROL_ESCAPES[kind] ?? kind);
}
