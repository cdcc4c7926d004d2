import type { Payload } from '../job.js';
import type { JobFilter, PayloadField } from '../job-selection.js';
import { composed, TextSearch } from './text-search.js';

const INTERNAL_PREFIX = 'holdfast.';

/** Whether Holdfast uses the queue itself. Queries and actions include such a queue only if they name it. */
export function isInternalQueue(queue: string): boolean {
  return queue.startsWith(INTERNAL_PREFIX);
}

/** Begins the fingerprint of a `RetryGroup`. That of a dead group begins with a digit. */
export const RETRY_FINGERPRINT_PREFIX = 'retry-';

export function isRetryFingerprint(fingerprint: string | undefined): boolean {
  return fingerprint?.startsWith(RETRY_FINGERPRINT_PREFIX) === true;
}

/**
 * Whether the filter needs a scan, because the counters per state, queue and name cannot give the number of matches.
 */
export function isSearch({ state: _state, queue: _queue, name: _name, ...more }: JobFilter): boolean {
  return Object.values(more).some((value) => value !== undefined);
}

/** Whether a message contains the text, ignoring case and Unicode composition. */
export function containsText(message: string, text: string): boolean {
  return new TextSearch(text).inText(message);
}

/**
 * Whether a JSON payload has a string, number, boolean or null at `path` whose string form equals `value`. The payload
 * must spell a number in the same way, so `1e3` does not match `1000`.
 */
export function payloadHas(payload: Payload, { path, value }: PayloadField): boolean {
  if (typeof payload !== 'string') return false;
  const wanted = composed(value);
  // A substring test rules out most payloads without parsing them, unless an escape could hide the value.
  if (!(payload.includes('\\') || payload.includes(value) || composed(payload).includes(wanted))) return false;
  let place: unknown;
  try {
    place = JSON.parse(payload);
  } catch {
    return false;
  }
  for (const name of path.split('.')) {
    if (typeof place !== 'object' || place === null || !Object.hasOwn(place, name)) return false;
    place = Reflect.get(place, name);
  }
  if (typeof place === 'string') return composed(place) === wanted;
  return (typeof place !== 'object' || place === null) && String(place) === value && payload.includes(value);
}
