import { readOr } from '../../errors/error-cause.js';
import { maskedSpans } from './masked-spans.js';
import { REDACTED } from './redact-json.js';

/** The fields in which streams carry a text in chunks. Joining others would extend a secret over unrelated values. */
const CHUNK_KEY = /delta$|^(?:text|content|chunk|data)$/i;

type Redact = (text: string) => string;

/**
 * Hides the secrets that span consecutive JSON values, as in `{"delta":"password="}` and `{"delta":"hunter2"}`.
 *
 * @param redact receives all chunks that have the same key, joined
 */
export function redactChunks(values: readonly string[], redact: Redact): string[] {
  const chunksByKey = new Map<string, string[]>();
  for (const json of values) {
    mapChunks(json, (key, chunk) => {
      if (!chunksByKey.has(key)) chunksByKey.set(key, []);
      chunksByKey.get(key)!.push(chunk);
      return chunk;
    });
  }
  const shown = new Map([...chunksByKey].map(([key, chunks]) => [key, redactJoined(chunks, redact).reverse()]));
  return values.map((json) => mapChunks(json, (key) => shown.get(key)!.pop()!));
}

/** Returns the same text if no chunk changes, or if it is not JSON. */
function mapChunks(json: string, map: (key: string, chunk: string) => string): string {
  let isChanged = false;
  const revive = (key: string, value: unknown): unknown => {
    if (typeof value !== 'string' || !CHUNK_KEY.test(key)) return value;
    const mapped = map(key, value);
    isChanged ||= mapped !== value;
    return mapped;
  };
  const value: unknown = readOr(undefined, () => JSON.parse(json, revive));
  return isChanged ? JSON.stringify(value) : json;
}

/** Together, the results show only the text that `redact` leaves. */
function redactJoined(chunks: readonly string[], redact: Redact): string[] {
  const text = chunks.join('');
  const isVisible = new Uint8Array(text.length).fill(1);
  for (const span of maskedSpans(text, redact(text))) isVisible.fill(0, ...span);
  let at = 0;
  return chunks.map((chunk) => {
    let shown = '';
    for (let index = 0; index < chunk.length; index++, at++) {
      if (isVisible[at]) shown += chunk[index];
      else if (index === 0 || isVisible[at - 1]) shown += REDACTED;
    }
    return shown;
  });
}
