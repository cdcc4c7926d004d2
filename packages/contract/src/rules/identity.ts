/**
 * Job ids and lease tokens are numbers inside a store and opaque strings outside it.
 *
 * An id includes its store's tag, so ids from two stores cannot be confused. A token is an epoch and a counter in
 * fixed-width hexadecimal, so later tokens sort higher as strings and applications can use them as fencing tokens. SQL
 * stores have no epochs: their tokens start at epoch 0.
 *
 * All persistent stores use the same formats, so moving a store changes no id (docs/operations/moving-stores.md).
 */

const TAG_LETTERS = 'abcdefghjkmnpqrstvwxyz0123456789';
const TAG_LENGTH = 5;
const DASH = '-'.charCodeAt(0);
const POINT = '.'.charCodeAt(0);
const DIGIT_0 = '0'.charCodeAt(0);
const DIGIT_9 = '9'.charCodeAt(0);
const LETTER_A = 'a'.charCodeAt(0);
const LETTER_Z = 'z'.charCodeAt(0);
const ID_DIGITS_MAX = 11;
const EPOCH_DIGITS = 6;
const TOKEN_LENGTH = 15;
const COUNTERS = 2 ** 32;
/** 21 bits of epoch plus 32 bits of counter fit exactly in a double. */
const EPOCH_MAX = 2 ** 21 - 1;
const HEX_CODES = Uint8Array.from('0123456789abcdef', (digit) => digit.charCodeAt(0));

/** Derives a store's five-character tag from its 16-byte id. */
export function storeTag(storeId: Uint8Array): string {
  let tag = '';
  for (let index = 0; index < TAG_LENGTH; index++) tag += TAG_LETTERS[(storeId[index] ?? 0) & 31];
  return tag;
}

export function formatId(tag: string, id: number): string {
  return `${tag}-${id.toString(36)}`;
}

/**
 * Returns the job number, or `undefined` if `text` is not an id of this store. Avoids regular expressions, which would
 * dominate the cost of an ack.
 */
export function parseId(tag: string, text: string): number | undefined {
  const from = tag.length + 1;
  if (!text.startsWith(tag) || text.charCodeAt(tag.length) !== DASH) return undefined;
  if (text.length === from || text.length > from + ID_DIGITS_MAX || text.charCodeAt(from) === DIGIT_0) return undefined;
  const id = parseDigits(text, from, text.length, 36);
  return Number.isSafeInteger(id) ? id : undefined;
}

/** Sorts the ids of one store oldest first. They end in a counter without leading zeros. */
export function compareIds(one: string, other: string): number {
  return one.length - other.length || (one < other ? -1 : Number(one > other));
}

export function makeToken(epoch: number, counter: number): number {
  return epoch * COUNTERS + counter;
}

/**
 * Builds the string in one call. Concatenation would create a rope, which V8 must flatten before the ack can parse it.
 */
export function formatToken(token: number): string {
  const epoch = Math.floor(token / COUNTERS);
  const counter = token | 0;
  // biome-ignore format: a line for each part of the text
  return String.fromCharCode(
    hex(epoch, 5), hex(epoch, 4), hex(epoch, 3), hex(epoch, 2), hex(epoch, 1), hex(epoch, 0),
    POINT,
    hex(counter, 7), hex(counter, 6), hex(counter, 5), hex(counter, 4), hex(counter, 3), hex(counter, 2), hex(counter, 1), hex(counter, 0),
  );
}

/** Returns the token's number, or 0 (which no lease has) if `text` is malformed. */
export function parseToken(text: string): number {
  if (text.length !== TOKEN_LENGTH || text.charCodeAt(EPOCH_DIGITS) !== POINT) return 0;
  const epoch = parseDigits(text, 0, EPOCH_DIGITS, 16);
  const counter = parseDigits(text, EPOCH_DIGITS + 1, TOKEN_LENGTH, 16);
  return epoch <= EPOCH_MAX && !Number.isNaN(counter) ? makeToken(epoch, counter) : 0;
}

/** Returns the character code of one hexadecimal digit. Place 0 is the least significant. */
function hex(value: number, place: number): number {
  return HEX_CODES[(value >> (4 * place)) & 15]!;
}

/**
 * Parses a range of `text` as a number. Returns NaN if a character is not a digit or lowercase letter within the radix.
 */
function parseDigits(text: string, from: number, to: number, radix: number): number {
  let value = 0;
  for (let index = from; index < to; index++) {
    const digit = digitOf(text.charCodeAt(index));
    if (digit >= radix) return Number.NaN;
    value = value * radix + digit;
  }
  return value;
}

/** Returns 36, which is a digit in no radix, for any other character. */
function digitOf(code: number): number {
  if (code >= DIGIT_0 && code <= DIGIT_9) return code - DIGIT_0;
  return code >= LETTER_A && code <= LETTER_Z ? code - LETTER_A + 10 : 36;
}
