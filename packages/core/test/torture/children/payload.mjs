import { createHash } from 'node:crypto';
import { BUILT_IN_LEVELS } from '@holdfast/contract/rules';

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
 * Returns the key and hash that the journal records for a job. The hash also covers its levels, meta and headers.
 * @param {Pick<import('@holdfast/contract').NewJob, 'payload' | 'levels' | 'meta' | 'headers'>} job
 */
export function seenPayload({ payload, levels = BUILT_IN_LEVELS, meta, headers }) {
  const head = JSON.stringify([typeof payload === 'string' ? 'text' : 'bytes', levels, meta, headers]);
  const bytes = Buffer.from(payload);
  const end = bytes.indexOf(10);
  return {
    key: bytes.toString('utf8', 0, end === -1 ? 40 : end),
    hash: createHash('sha1').update(head).update(bytes).digest('base64'),
  };
}
