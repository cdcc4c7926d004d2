import { maskedSpans, type Span, withoutSpans } from './masked-spans.js';
import { REDACTED } from './redact-json.js';

/** A shorter value is an everyday word or number, and the gap would reveal it: "Attempt [redacted] of 5". */
export const HIDDEN_LENGTH_MIN = 4;
/** A shorter value is hidden only as a whole word, and so is every number. */
const IN_WORD_LENGTH_MIN = 6;
/** A longer value is indexed in chunks, which bounds the work at each position of a text. */
const CHUNK_LENGTH = 64;
/** A text that needs more is hidden from there on, so that a crafted payload cannot block the event loop. */
const LOOKUPS_PER_CHARACTER = 4;
/** Stores truncate errors and log lines. A text of this length may end in the first characters of a value. */
const TRUNCATED = { textLength: 100, valueLength: 8 } as const;

/** Scripts without case write no spaces between words, so their letters do not continue a word. Nor does an escape. */
const AFTER_WORD = /(?<=[\p{LC}\p{N}])(?<!%[\dA-F]{2}|\\[nrt])/uy;
const BEFORE_WORD = /[\p{LC}\p{N}]/uy;
const HTML_ESCAPES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

export interface HiddenValue {
  readonly text: string;
  readonly isNumber: boolean;
}

/** The forms that start with the same characters. */
interface Bucket {
  /** Whether each form must be a whole word. */
  readonly forms: Map<string, boolean>;
  readonly lengths: Set<number>;
}

/**
 * The values that are hidden in one job, for finding them where a text quotes them without their key. They are indexed
 * by prefix, because a regular expression for 10,000 values takes a second.
 */
export class HiddenValues {
  static readonly NONE = new HiddenValues([]);

  readonly values: readonly HiddenValue[];
  #index: Map<string, Bucket> | undefined;

  constructor(values: readonly HiddenValue[]) {
    this.values = values.filter(({ text }) => text.length >= HIDDEN_LENGTH_MIN && !REDACTED.includes(text));
  }

  and(others: HiddenValues): HiddenValues {
    if (others === this || others.values.length === 0) return this;
    return this.values.length === 0 ? others : new HiddenValues([...this.values, ...others.values]);
  }

  /**
   * @param shown `text` after the other rules. Both read the original, because either may remove a part of what the
   * other recognizes: the value "Bearer" marks a token, and `password=` hides only the first word of a value.
   * @param mayBeTruncated whether the text may end in the middle of a value
   */
  hide(text: string, shown: string, mayBeTruncated: boolean): string {
    if (this.values.length === 0) return shown;
    const spans = [...this.#spansIn(text), ...(mayBeTruncated ? this.#truncatedValueIn(text) : [])];
    return spans.length === 0 ? shown : withoutSpans(text, [...spans, ...maskedSpans(text, shown)]);
  }

  has(text: string): boolean {
    return this.values.length > 0 && this.#bucketAt(text, 0)?.forms.has(text) === true;
  }

  /** How much of a text that is still being written can be shown, without the start of a value. */
  finishedLength(text: string): number {
    const at = this.#unfinishedAt(text, HIDDEN_LENGTH_MIN);
    if (at === text.length) return at;
    // Chunks and values can overlap, and one that is cut short would not be found.
    return this.#spansIn(text).reduceRight((cut, [start, end]) => (start < cut && cut < end ? start : cut), at);
  }

  /** Where the end of a text starts to spell a value without finishing it, or else the text's length. */
  #unfinishedAt(text: string, lengthMin: number): number {
    for (let at = Math.max(0, text.length - CHUNK_LENGTH); at <= text.length - lengthMin; at++) {
      const rest = text.slice(at);
      const forms = this.#bucketAt(text, at)?.forms.keys();
      if (forms?.some((form) => form !== rest && form.startsWith(rest))) return at;
    }
    return text.length;
  }

  #spansIn(text: string): Span[] {
    const spans: Span[] = [];
    let lookupsLeft = LOOKUPS_PER_CHARACTER * text.length + CHUNK_LENGTH;
    for (let at = 0; at <= text.length - HIDDEN_LENGTH_MIN; at++) {
      const bucket = this.#bucketAt(text, at);
      if (bucket === undefined) continue;
      for (const length of bucket.lengths) {
        const end = at + length;
        if (end > text.length) continue;
        if (--lookupsLeft < 0) return [...spans, [at, text.length]];
        const isWord = bucket.forms.get(text.slice(at, end));
        if (isWord === false || (isWord && !isAt(AFTER_WORD, text, at) && !isAt(BEFORE_WORD, text, end))) {
          spans.push([at, end]);
          break;
        }
      }
    }
    return spans;
  }

  #truncatedValueIn(text: string): Span[] {
    if (text.length < TRUNCATED.textLength) return [];
    // The cause of an error is in parentheses.
    const body = text.replace(/…?\)?$/, '');
    const start = this.#unfinishedAt(body, TRUNCATED.valueLength);
    return start < body.length ? [[start, body.length]] : [];
  }

  #bucketAt(text: string, at: number): Bucket | undefined {
    this.#index ??= indexOf(this.values);
    return this.#index.get(text.slice(at, at + HIDDEN_LENGTH_MIN));
  }
}

/** Each bucket lists its lengths in descending order, so that the longest form matches. */
function indexOf(values: readonly HiddenValue[]): Map<string, Bucket> {
  const forms = values.flatMap(({ text, isNumber }) =>
    [...new Set(isNumber ? [text] : formsOf(text))]
      .filter((form) => form.length >= HIDDEN_LENGTH_MIN)
      .flatMap(chunksOf)
      .map((form) => ({ form, isWord: isNumber || form.length < IN_WORD_LENGTH_MIN })),
  );
  const index = new Map<string, Bucket>();
  for (const { form, isWord } of forms.sort((one, other) => other.form.length - one.form.length)) {
    const prefix = form.slice(0, HIDDEN_LENGTH_MIN);
    const bucket = index.getOrInsertComputed(prefix, () => ({ forms: new Map(), lengths: new Set() }));
    bucket.forms.set(form, isWord && (bucket.forms.get(form) ?? true));
    bucket.lengths.add(form.length);
  }
  return index;
}

/** A value as it is, as programs encode it, and line by line, because the summary of an error separates lines. */
function formsOf(value: string): string[] {
  const bytes = Buffer.from(value);
  const encoded = [bytes.toString('base64').replace(/=+$/, ''), bytes.toString('base64url'), bytes.toString('hex')];
  if (/^[\w.-]*$/.test(value)) return [value, ...encoded];
  const whole = value.toWellFormed();
  const json = JSON.stringify(value).slice(1, -1);
  const html = value.replace(/[&<>"]/g, (sign) => HTML_ESCAPES[sign]!);
  return [
    value,
    ...encoded,
    ...value.split('\n').map((line) => line.trim()),
    ...[json, JSON.stringify(json).slice(1, -1)],
    ...[encodeURI(whole), encodeURIComponent(whole), String(new URLSearchParams({ '': whole })).slice(1)],
    ...["'", '&#39;', '&#x27;'].map((quote) => html.replaceAll("'", quote)),
    ...["''", "\\'"].map((quote) => value.replaceAll("'", quote)),
  ];
}

/** The last chunk overlaps the one before it, so that it is as distinctive as the others. */
function chunksOf(form: string): string[] {
  const count = Math.ceil(form.length / CHUNK_LENGTH);
  return Array.from({ length: count }, (_, index) =>
    index === count - 1 ? form.slice(-CHUNK_LENGTH) : form.slice(index * CHUNK_LENGTH, (index + 1) * CHUNK_LENGTH),
  );
}

function isAt(pattern: RegExp, text: string, at: number): boolean {
  pattern.lastIndex = at;
  return pattern.test(text);
}
