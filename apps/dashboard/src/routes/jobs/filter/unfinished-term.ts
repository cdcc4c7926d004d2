import { clausesOf } from '@holdfast/contract/internal/filter';
import type { KnownNames } from '../jobs-view.js';
import { FILTER_KEYS } from './filter-tokens.js';

/** A key, and at most the comparison of its value. */
const WITHOUT_VALUE = /^[^\s:]+:\s*[<>]?=?$/;

export interface TypedFilter {
  /** The text without its unfinished term. */
  readonly finished: string;
  /** The last term, if it is invalid but may become valid as typing continues, such as `queue:` or `state:de`. */
  readonly unfinished?: { readonly source: string; readonly hasValue: boolean };
}

export function splitUnfinished(text: string, known: KnownNames): TypedFilter {
  const clauses = clausesOf(text, { ...known, nowMs: 0 });
  const { source = '', meaning } = clauses.at(-1) ?? {};
  const hasValue = !WITHOUT_VALUE.test(source);
  const isBeingTyped = !/\s$/.test(text) && FILTER_KEYS.some(([key]) => source.toLowerCase().startsWith(key));
  if (typeof meaning !== 'string' || (hasValue && !isBeingTyped)) return { finished: text.trim() };
  const earlier = clauses.slice(0, -1).map((clause) => clause.source);
  return { finished: earlier.join(' '), unfinished: { source, hasValue } };
}
