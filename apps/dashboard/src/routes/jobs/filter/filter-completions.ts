import { termsOf } from '@holdfast/contract/filter';
import { FILTER_KEYS, token } from './filter-tokens.js';

export interface Completion {
  /** The suggested token or token prefix. */
  readonly insert: string;
  readonly meaning: string;
  /** The full filter text after accepting the suggestion. Ends in a space if the token is complete. */
  readonly fullText: string;
}

const SHOWN_MAX = 10;

/** Suggests completions for the last word: filter keys, or queue names after `queue:`. */
export function completionsOf(text: string, queues: readonly string[]): readonly Completion[] {
  const inWord = text !== '' && !/\s$/.test(text);
  const word = inWord ? (termsOf(text).at(-1)?.source ?? '') : '';
  const before = text.slice(0, text.length - word.length);
  if (word.toLowerCase().startsWith('queue:')) {
    const prefix = word.slice('queue:'.length).replaceAll('"', '').toLowerCase();
    return queues
      .filter((queue) => queue.toLowerCase().includes(prefix) && token('queue', queue) !== word)
      .slice(0, SHOWN_MAX)
      .map((queue) => ({ insert: token('queue', queue), meaning: '', fullText: `${before}${token('queue', queue)} ` }));
  }
  if (word.includes(':')) return [];
  return FILTER_KEYS.filter(([key]) => key.startsWith(word.toLowerCase()) && key !== word).map(
    ([key, example, meaning]) => ({ insert: key, meaning: `${meaning} · ${example}`, fullText: `${before}${key}` }),
  );
}
