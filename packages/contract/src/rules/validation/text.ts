import { inWords, typeOnly } from '../../described-value.js';
import { asTooLarge, type HoldfastError } from '../../errors.js';
import type { Payload } from '../../job.js';
import { mustBe } from '../../messages.js';
import { STORE_LIMITS as LIMITS } from '../bounds.js';

/**
 * Returns why a string cannot be stored, or `undefined` if it can. UTF-8 cannot encode a lone surrogate, so storing one
 * would silently change it.
 */
export function textProblem(text: string, bytesMax: number): string | undefined {
  // A UTF-16 unit takes at most three bytes, so short strings need no exact count.
  if (text.length * 3 > bytesMax && Buffer.byteLength(text) > bytesMax) {
    return tooLarge(bytesMax, Buffer.byteLength(text));
  }
  return text.isWellFormed() ? undefined : mustBe('valid Unicode', inWords('a string with a lone surrogate'));
}

/** Like `textProblem`, but requires a non-empty string. */
export function nameProblem(name: string, bytesMax: number): string | undefined {
  return typeof name === 'string' && name !== '' ? textProblem(name, bytesMax) : mustBe('a non-empty string', name);
}

/** Returns why a payload or a result cannot be stored, or `undefined` if it can. Never quotes the content. */
export function payloadProblem(payload: Payload, bytesMax: number = LIMITS.payloadBytesMax): string | undefined {
  if (typeof payload === 'string') return textProblem(payload, bytesMax);
  if (!(payload instanceof Uint8Array)) return mustBe('a string or a Uint8Array', typeOnly(payload));
  if (isDetached(payload)) return mustBe('readable', inWords('a Uint8Array with a detached buffer'));
  return payload.length > bytesMax ? tooLarge(bytesMax, payload.length) : undefined;
}

/** Returns the error for a payload that has a `payloadProblem`, with the status 413 if it is too large. */
export function payloadError(error: HoldfastError, payload: Payload, bytesMax: number): HoldfastError {
  return payloadBytes([payload]) > bytesMax ? asTooLarge(error) : error;
}

/** @param bytes The size, or an estimate such as "more than 2048". */
export function tooLarge(bytesMax: number, bytes: number | string): string {
  return mustBe(`at most ${bytesMax} bytes`, inWords(`${bytes} bytes`));
}

/** Whether the buffer was transferred to another thread. It then looks empty. */
function isDetached(bytes: Uint8Array): boolean {
  // Reading `buffer` would move a small array off the JavaScript heap.
  return bytes.length === 0 && (bytes.buffer as ArrayBuffer).detached === true;
}

/** Returns the total UTF-8 size of the items' payloads if it exceeds `bytesMax`, otherwise `undefined`. */
export function bytesBeyond<Item>(
  items: readonly Item[],
  payloadOf: (item: Item) => Payload | undefined,
  bytesMax: number,
): number | undefined {
  let units = 0;
  for (const item of items) units += payloadOf(item)?.length ?? 0;
  // A UTF-16 unit takes at most three bytes, so most calls need no exact count.
  if (units * 3 <= bytesMax) return undefined;
  const bytes = payloadBytes(items.map(payloadOf));
  return bytes > bytesMax ? bytes : undefined;
}

/** Returns the total size of the payloads in UTF-8. Invalid payloads are rejected later, not here. */
export function payloadBytes(payloads: readonly (Payload | undefined)[]): number {
  let bytes = 0;
  for (const payload of payloads)
    bytes += typeof payload === 'string' ? Buffer.byteLength(payload) : (payload?.length ?? 0);
  return bytes;
}

/** Returns `undefined` if the value is circular, has a BigInt, or is not an object. */
export function objectJson(value: unknown): string | undefined {
  try {
    const text = JSON.stringify(value);
    return text.startsWith('{') ? text : undefined;
  } catch {
    return undefined;
  }
}

/** Returns what keeps a value from being stored as a JSON object, or `undefined` if nothing does. */
export function jsonObjectProblem(value: unknown, bytesMax: number): string | undefined {
  const text = objectJson(value);
  return text === undefined
    ? mustBe('an object that can be written as JSON', typeOnly(value))
    : textProblem(text, bytesMax);
}
