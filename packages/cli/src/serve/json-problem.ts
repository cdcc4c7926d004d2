/** `JSON.parse` quotes the text in its errors, and gives no position for many of them. */

export interface JsonProblem {
  readonly line: number;
  readonly column: number;
  /** Never quotes the text. */
  readonly cause: string;
}

const SPACE = /[ \t\r\n]*/y;
const STRING_START = /"(?:[ !#-[\]-\uffff]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*/y;
const LITERAL = /(?:true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?)(?![\w.])/y;

/** What the rest of the text can start with, where something else was expected. */
const CAUSES: readonly (readonly [start: RegExp, cause: string])[] = [
  [/^$/, 'the file ends too early; check that all brackets are closed'],
  [/^(?:\/[/*]|#)/, 'comments are not allowed'],
  [/^['‘’“”„]/, 'names and strings need straight double quotes'],
  [/^\ufeff/, 'a byte order mark is allowed only once, at the start of the file'],
  [/^[\p{C}\p{Z}]/u, 'an invisible character, such as a no-break space, is not allowed here'],
];

/** Finds the first syntax error in a text. */
export function jsonProblem(text: string): JsonProblem | undefined {
  const scanner = new Scanner(text);
  const cause = scanner.value() ?? scanner.end();
  if (cause === undefined) return undefined;
  const lines = text.slice(0, scanner.offset).split(/\r\n?|\n/);
  return { line: lines.length, column: lines.at(-1)!.length + 1, cause };
}

/** Each method returns the cause of an error, with `offset` at its position, or `undefined` if there is no error. */
class Scanner {
  offset = 0;
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  value(): string | undefined {
    const next = this.#next();
    if (next === '{') return this.#list('}', () => this.#property());
    if (next === '[') return this.#list(']', () => this.value());
    if (next === '"') return this.#string();
    return this.#skip(LITERAL) ? undefined : this.#expected('a value, such as a number or a string in double quotes');
  }

  end(): string | undefined {
    return this.#next() === undefined ? undefined : this.#expected('the end of the file');
  }

  #list(closing: string, item: () => string | undefined): string | undefined {
    this.offset++;
    while (this.#next() !== closing) {
      const cause = item();
      if (cause !== undefined) return cause;
      if (this.#next() === closing) break;
      if (this.#next() !== ',') return this.#expected(`a comma or ${closing}`);
      const comma = this.offset++;
      if (this.#next() === closing) {
        this.offset = comma;
        return 'a trailing comma is not allowed';
      }
    }
    this.offset++;
    return undefined;
  }

  #property(): string | undefined {
    const cause = this.#next() === '"' ? this.#string() : this.#expected('a name in double quotes');
    if (cause !== undefined) return cause;
    if (this.#next() !== ':') return this.#expected('a colon');
    this.offset++;
    return this.value();
  }

  #string(): string | undefined {
    this.#skip(STRING_START);
    const next = this.#text[this.offset];
    if (next === '\\') return 'a backslash in a string must be written twice';
    if (next !== '"') return 'a string lacks its closing quote, or contains a line break or a tab';
    this.offset++;
    return undefined;
  }

  #expected(what: string): string {
    const rest = this.#text.slice(this.offset);
    return CAUSES.find(([start]) => start.test(rest))?.[1] ?? `expected ${what}`;
  }

  /** Skips white space, and returns the character after it. */
  #next(): string | undefined {
    this.#skip(SPACE);
    return this.#text[this.offset];
  }

  #skip(pattern: RegExp): boolean {
    pattern.lastIndex = this.offset;
    const isMatch = pattern.test(this.#text);
    if (isMatch) this.offset = pattern.lastIndex;
    return isMatch;
  }
}
