import { termsOf } from '@holdfast/contract/internal/filter';
import type { KnownNames } from '../jobs-view.js';
import { FILTER_KEYS, token } from './filter-tokens.js';

export interface Completion {
  /** The suggested token or token prefix. */
  readonly insert: string;
  readonly meaning: string;
  /** The full filter text after accepting the suggestion. Ends in a space if the token is complete. */
  readonly fullText: string;
}

const VALUES_MAX = 10;
const STATES = ['scheduled', 'upcoming', 'ready', 'running', 'retrying', 'completed', 'dead', 'cancelled'];

/** Suggests completions for the last word: filter keys, or the values of a facet after its key. */
export function completionsOf(text: string, { queues, names }: KnownNames): readonly Completion[] {
  const inWord = text !== '' && !/\s$/.test(text);
  const word = inWord ? (termsOf(text).at(-1)?.source ?? '') : '';
  const before = text.slice(0, text.length - word.length);
  const [, key, start = ''] = /^([^:]*):(.*)$/s.exec(word.toLowerCase().replaceAll('"', '')) ?? [];
  if (key === undefined) {
    return FILTER_KEYS.filter(([one]) => one.startsWith(word.toLowerCase()) && one !== word).map(
      ([insert, example, meaning]) => ({ insert, meaning: `${meaning} · ${example}`, fullText: `${before}${insert}` }),
    );
  }
  const values = key === 'queue' ? queues : key === 'name' ? names : key === 'state' ? STATES : undefined;
  return [...new Set(values)]
    .filter((value) => value.toLowerCase().includes(start) && token(key, value) !== word)
    .slice(0, VALUES_MAX)
    .map((value) => ({ insert: token(key, value), meaning: '', fullText: `${before}${token(key, value)} ` }));
}
