import { createHash } from 'node:crypto';

/** @typedef {import('@holdfast/testing').SeededRandom} SeededRandom */
/** @typedef {string | Uint8Array} Payload */

const LETTERS = 'abcdefghijklmnopqrstuvwxyz {}":,0123456789äπ\u0000';

/**
 * Creates a payload that starts with its key and has random filler.
 * @param {string} key
 * @param {SeededRandom} random
 * @returns {Payload}
 */
export function makePayload(key, random) {
  const letters = LETTERS[random.below(LETTERS.length)] ?? '';
  const text = `${key}\n${letters.repeat(random.chance(0.03) ? random.below(60_000) : random.below(300))}`;
  return random.chance(0.3) ? Buffer.from(text) : text;
}

/**
 * Returns the key and hash that the journal records for a payload.
 * @param {Payload} payload
 */
export function seenPayload(payload) {
  const kind = typeof payload === 'string' ? 'text' : 'bytes';
  const bytes = Buffer.from(payload);
  const end = bytes.indexOf(10);
  return {
    key: bytes.toString('utf8', 0, end === -1 ? 40 : end),
    hash: createHash('sha1').update(kind).update(bytes).digest('base64'),
  };
}
