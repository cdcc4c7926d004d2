import type { JobError } from '@holdfast/contract';
import { REDACTED } from './redact-json.js';

const WORD_OR_SIGN = /[\p{L}\p{N}]+|(\S)\1*/gu;

/**
 * A redacted text without the masks that redaction inserted. A search must match both this and the stored text, so if
 * the masks stayed, a search for "red" would reveal which secrets contain it.
 */
export function searchableText(shown: string, stored: string): string {
  const text = shown.replaceAll(REDACTED, '\0');
  if (shown === stored) return text;
  const isStored = new Map(stored.match(WORD_OR_SIGN)?.map((word) => [word, true]));
  return text.replace(WORD_OR_SIGN, (word) => {
    // A mask may leave part of a word, such as the last digits of a card number.
    if (!isStored.has(word)) isStored.set(word, stored.includes(word));
    return isStored.get(word) ? word : '\0';
  });
}

export function searchableError(shown: JobError | undefined, stored: JobError | undefined): JobError | undefined {
  if (shown === undefined || stored === undefined) return undefined;
  return { class: searchableText(shown.class, stored.class), message: searchableText(shown.message, stored.message) };
}
