import { HIDDEN_LENGTH_MIN, type HiddenValue, HiddenValues } from './hidden-values.js';
import { maskedSpans } from './masked-spans.js';
import { scalarsOfJson } from './redact-json.js';

/** A part of a job as it is stored, and after redaction. Only a string has values. */
export type Change = readonly [stored: unknown, shown: unknown];

/**
 * The values that redaction has removed from parts of a job, except those that the payload shows under another key.
 * @param content applies the rules for a string, which may hide only a part of it, such as the token of a link
 */
export function removedValues(
  changes: readonly Change[],
  shownPayload: unknown,
  content: (text: string) => string,
): HiddenValues {
  const changed = changes.filter(([stored, shown]) => typeof stored === 'string' && stored !== shown);
  if (changed.length === 0) return HiddenValues.NONE;
  const inPayload = textsOf(shownPayload);
  const removed = changed.flatMap(([stored, shown]) => {
    const visible = shown === shownPayload ? inPayload : textsOf(shown);
    return scalarsOfJson(String(stored)).values.flatMap((value): HiddenValue[] => {
      if (value.text.length < HIDDEN_LENGTH_MIN || visible.has(value.text)) return [];
      const masked = content(value.text);
      const parts = maskedSpans(value.text, masked).map((span) => ({
        text: value.text.slice(...span),
        isNumber: false,
      }));
      return visible.has(masked) && parts.length > 0 ? parts : [value, ...parts];
    });
  });
  return new HiddenValues(removed.filter(({ text }) => !inPayload.has(text)));
}

/** Keys count as shown, because the name of a field would reveal what its gap stands for. */
function textsOf(part: unknown): Set<string> {
  const { keys, values } = scalarsOfJson(typeof part === 'string' ? part : '');
  return new Set([...keys, ...values.map(({ text }) => text)]);
}
