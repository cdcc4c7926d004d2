import type { Payload } from '../../job.js';
import { STORE_LIMITS as LIMITS } from '../limits.js';

/**
 * Returns why a string cannot be stored, or `undefined` if it can. UTF-8 cannot encode a lone surrogate, so storing one
 * would silently change it.
 */
export function textProblem(text: string, bytesMax: number): string | undefined {
  // A UTF-16 unit takes at most three bytes, so short strings need no exact count.
  if (text.length * 3 > bytesMax && Buffer.byteLength(text) > bytesMax) {
    return `is ${Buffer.byteLength(text)} bytes long in UTF-8, but must be at most ${bytesMax}`;
  }
  return text.isWellFormed() ? undefined : 'contains a lone surrogate, which UTF-8 cannot encode';
}

/** Returns why a payload cannot be stored, or `undefined` if it can. */
export function payloadProblem(payload: Payload): string | undefined {
  if (typeof payload === 'string') return textProblem(payload, LIMITS.payloadBytesMax);
  if (!(payload instanceof Uint8Array)) return 'must be a string or a Uint8Array';
  if (isDetached(payload)) return 'has a detached buffer';
  if (payload.length <= LIMITS.payloadBytesMax) return undefined;
  return `is ${payload.length} bytes long, but must be at most ${LIMITS.payloadBytesMax}`;
}

/**
 * Whether the buffer was transferred to another thread. It then looks empty, and on Node 20 only a copy reveals the
 * difference.
 */
export function isDetached(bytes: Uint8Array): boolean {
  if (bytes.length > 0) return false;
  try {
    bytes.set(bytes);
    return false;
  } catch {
    return true;
  }
}

/** Describes the valid values, worded to follow "must be". */
export function storableText(bytesMax: number): string {
  return `a string of at most ${bytesMax} bytes in UTF-8 without lone surrogates`;
}

export function storablePayload(bytesMax: number): string {
  return `${storableText(bytesMax)}, or a Uint8Array within the same limit`;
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
