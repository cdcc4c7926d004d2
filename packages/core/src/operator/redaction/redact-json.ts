/** The placeholder for a hidden value. */
export const REDACTED = '[redacted]';

const DEPTH_MAX = 200;
const QUOTE = 0x22;
const COMMA = 0x2c;
const BRACKET = 0x5b;
const BACKSLASH = 0x5c;
const BRACKET_END = 0x5d;
const BRACE = 0x7b;
const BRACE_END = 0x7d;

type IsSecret = (path: readonly string[], isNumber: boolean) => boolean;
type RedactScalar = (text: string, kind: 'key' | 'string' | 'number') => string;

/**
 * Replaces the values at secret paths, and passes keys and the other strings and numbers through `redactScalar`.
 * Preserves all other text, including large numbers and duplicate keys. Anything nested deeper than 200 levels is
 * hidden too. Returns `undefined` if the text is not JSON.
 */
export function redactJson(text: string, isSecret: IsSecret, redactScalar: RedactScalar): string | undefined {
  try {
    JSON.parse(text);
  } catch {
    return undefined;
  }
  return new JsonRedaction(text, isSecret, redactScalar).run();
}

/** The keys, strings and numbers of JSON, with numbers as they are written. Any other text is one string. */
export function scalarsOfJson(text: string): { keys: string[]; values: { text: string; isNumber: boolean }[] } {
  const found: ReturnType<typeof scalarsOfJson> = { keys: [], values: [] };
  const collect: RedactScalar = (scalar, kind) => {
    if (kind === 'key') found.keys.push(scalar);
    else found.values.push({ text: scalar, isNumber: kind === 'number' });
    return scalar;
  };
  if (redactJson(text, () => false, collect) === undefined) collect(text, 'string');
  return found;
}

/**
 * Scans valid JSON in a single pass over its characters, because payloads can be large and the scan blocks the event
 * loop.
 */
class JsonRedaction {
  readonly #text: string;
  readonly #isSecret: IsSecret;
  readonly #redactScalar: RedactScalar;
  /** The keys and array indexes that lead to the current position. */
  readonly #path: string[] = [];
  #at = 0;
  #copiedTo = 0;
  #out = '';

  constructor(text: string, isSecret: IsSecret, redactScalar: RedactScalar) {
    this.#text = text;
    this.#isSecret = isSecret;
    this.#redactScalar = redactScalar;
  }

  run(): string {
    this.#value();
    return this.#out + this.#text.slice(this.#copiedTo);
  }

  #value(): void {
    const first = this.#firstOfNext();
    if (first === QUOTE) this.#string('string');
    else if (startsNumber(first)) this.#number();
    else if (first !== BRACE && first !== BRACKET) this.#skipLiteral();
    else if (this.#path.length === DEPTH_MAX) this.#replace(() => this.#skipNested());
    else if (first === BRACE) this.#members();
    else this.#items();
  }

  #members(): void {
    this.#at++;
    while (this.#firstOfNext() !== BRACE_END) {
      this.#path.push(this.#string('key'));
      this.#firstOfNext();
      this.#at++;
      this.#inside();
    }
    this.#at++;
  }

  #items(): void {
    this.#at++;
    for (let index = 0; this.#firstOfNext() !== BRACKET_END; index++) {
      this.#path.push(String(index));
      this.#inside();
    }
    this.#at++;
  }

  /** Consumes the value at the current path and any comma after it, and pops the path. */
  #inside(): void {
    const isNumber = startsNumber(this.#firstOfNext());
    if (this.#isSecret(this.#path, isNumber)) this.#replace(() => this.#skipValue());
    else this.#value();
    this.#path.pop();
    if (this.#firstOfNext() === COMMA) this.#at++;
  }

  #replace(skip: () => void): void {
    const from = this.#at;
    skip();
    this.#write(from, REDACTED);
  }

  /** Outputs a string in place of the text between `from` and the current position. */
  #write(from: number, value: string): void {
    this.#out += this.#text.slice(this.#copiedTo, from) + JSON.stringify(value);
    this.#copiedTo = this.#at;
  }

  #skipValue(): void {
    const first = this.#text.charCodeAt(this.#at);
    if (first === QUOTE) this.#skipString();
    else if (first === BRACE || first === BRACKET) this.#skipNested();
    else this.#skipLiteral();
  }

  #skipNested(): void {
    let depth = 0;
    do {
      const here = this.#text.charCodeAt(this.#at);
      if (here === QUOTE) {
        this.#skipString();
        continue;
      }
      if (here === BRACE || here === BRACKET) depth++;
      if (here === BRACE_END || here === BRACKET_END) depth--;
      this.#at++;
    } while (depth > 0);
  }

  #skipLiteral(): void {
    while (this.#at < this.#text.length && !endsLiteral(this.#text.charCodeAt(this.#at))) this.#at++;
  }

  /** @returns whether the string contains an escape sequence */
  #skipString(): boolean {
    let isEscaped = false;
    for (this.#at++; ; this.#at++) {
      const here = this.#text.charCodeAt(this.#at);
      if (here === QUOTE) break;
      if (here !== BACKSLASH) continue;
      isEscaped = true;
      this.#at++;
    }
    this.#at++;
    return isEscaped;
  }

  /** Consumes and redacts a string, and returns its original value. */
  #string(kind: 'key' | 'string'): string {
    const from = this.#at;
    const isEscaped = this.#skipString();
    const source = this.#text.slice(from + 1, this.#at - 1);
    const value = isEscaped ? String(JSON.parse(`"${source}"`)) : source;
    const shown = this.#redactScalar(value, kind);
    if (shown !== value) this.#write(from, shown);
    return value;
  }

  #number(): void {
    const from = this.#at;
    this.#skipLiteral();
    const source = this.#text.slice(from, this.#at);
    if (this.#redactScalar(source, 'number') !== source) this.#write(from, REDACTED);
  }

  /** Skips whitespace and returns the code of the next character. */
  #firstOfNext(): number {
    while (isSpace(this.#text.charCodeAt(this.#at))) this.#at++;
    return this.#text.charCodeAt(this.#at);
  }
}

function startsNumber(code: number): boolean {
  return code === 0x2d || (code >= 0x30 && code <= 0x39);
}

function isSpace(code: number): boolean {
  return code === 0x20 || code === 0x0a || code === 0x0d || code === 0x09;
}

function endsLiteral(code: number): boolean {
  return code === COMMA || code === BRACKET_END || code === BRACE_END || isSpace(code);
}
