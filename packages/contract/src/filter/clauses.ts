import { type FilterContext, type Key, keyOf, type Meaning, stateFilterOf, unknownKey } from './keys.js';
import { type Term, termsOf } from './terms.js';
import { ID_SHAPE, jobIdOf, knownName, unitMs } from './values.js';

/** One or more terms that form one condition, such as `age:<5 min`. */
export interface Clause {
  readonly source: string;
  readonly meaning: Meaning;
}

const DATE_START = /^(\d{4}-\d\d?-\d\d?|\d\d?[./]\d\d?[./]\d{4})(?:$|[T,]|\.\.)/;
const TIME_PART = /^(?:\d\d?:|\.\.|[+-]\d\d:?\d\d$|(?:[ap]m|utc|z)(?:$|\.\.))/i;

export function clausesOf(text: string, context: FilterContext): readonly Clause[] {
  const terms = [...termsOf(text)];
  const clauses: Clause[] = [];
  for (let term = terms.shift(); term !== undefined; term = terms.shift()) {
    if (term.key !== undefined) clauses.push(keyed(term.key, term, terms, context));
    else if (term.isQuoted) clauses.push(keyed('text', term, terms, context));
    else if (DATE_START.test(term.value)) clauses.push(keyed('enqueued', term, terms, context));
    else {
      const more = takeWhile(terms, (next) => isWord(next) && !DATE_START.test(next.value));
      clauses.push(...bareWords([term, ...more], context));
    }
  }
  return clauses;
}

/** Removes from `following` the terms that belong to the value. */
function keyed(name: string, term: Term, following: Term[], context: FilterContext): Clause {
  const key = keyOf(name);
  if (key === undefined) return { source: term.source, meaning: unknownKey(name) };
  const isDetached = term.value === '' && !term.isQuoted && following[0]?.key === undefined;
  const first = (isDetached ? following.shift() : undefined) ?? term;
  const more = first.isQuoted ? [] : restOfValue(key, first, following, context);
  const value = [first.value, ...more.map(({ source }) => source)].join(' ');
  const source = sourceOf([...new Set([term, first]), ...more]);
  return { source, meaning: value === '' ? `"${source}" needs a value.` : key.read(value, context) };
}

function restOfValue({ spans }: Key, first: Term, following: Term[], context: FilterContext): readonly Term[] {
  if (spans === 'phrase') {
    // A word that only ends in a colon, as in "failed with status: 503", is part of the message.
    const isProse = (next: Term) =>
      next.key === undefined ? !/^(AND|OR)$/.test(next.source) && !isId(next.value, context) : isLabel(next);
    return takeWhile(following, isProse);
  }
  if (spans === undefined) return [];
  let previous = first.value;
  return takeWhile(following, (next) => {
    const continues = isWord(next) && continuesQuantity(previous, next.value);
    previous = next.value;
    return continues;
  });
}

function continuesQuantity(previous: string, word: string): boolean {
  if (/^([<>]=?|\.\.)$/.test(previous) || TIME_PART.test(word)) return true;
  if (previous.endsWith('..')) return DATE_START.test(word);
  if (/\d$/.test(previous)) return unitMs(word) !== undefined;
  return unitMs(/^\d+([a-z]+)$/i.exec(word)?.[1] ?? '') !== undefined;
}

/**
 * States, queues, names and ids are recognised at both ends of a run of words. The rest is one phrase to search for.
 */
function bareWords(terms: readonly Term[], context: FilterContext): readonly Clause[] {
  const words = terms.filter(({ value }) => value !== 'AND');
  const operator = words.find(({ value }) => value === 'OR' || value === 'NOT')?.value;
  if (operator !== undefined) {
    const meaning = `${operator} is not supported: a job must match every term. Put text in quotes to search for it.`;
    return [{ source: sourceOf(terms), meaning }];
  }
  const meanings = words.map(({ value }) => recognised(value, context));
  const start = meanings.indexOf(undefined);
  const end = meanings.lastIndexOf(undefined) + 1;
  return words.flatMap(({ source }, index) => {
    const meaning = meanings[index];
    if (meaning !== undefined && (index < start || index >= end)) return [{ source, meaning }];
    if (index !== start) return [];
    const phrase = sourceOf(terms.slice(terms.indexOf(words[start]!), terms.indexOf(words[end - 1]!) + 1));
    return [{ source: phrase, meaning: { text: phrase.normalize() } }];
  });
}

function recognised(word: string, context: FilterContext): Meaning | undefined {
  const state = stateFilterOf(word);
  const queue = knownName(word, context.queues ?? []);
  const name = knownName(word, context.names ?? []);
  // A queue or a job name "retrying" has always been read as such, and saved filters must select the same jobs.
  if (state !== undefined && !(state.retrying && (queue ?? name) !== undefined)) {
    return queue === undefined ? state : `"${word}" is both a state and a queue. Write state:${word} or queue:${word}.`;
  }
  if (queue !== undefined) return { queue };
  if (name !== undefined) return { name };
  if (isId(word, context)) return { id: jobIdOf(word) };
  const [, key = '', comparison] = /^([a-z]+)([<>].*)$/i.exec(word) ?? [];
  return keyOf(key)?.spans === 'quantity' ? keyOf(key)?.read(comparison ?? '', context) : undefined;
}

function isId(word: string, { sampleId }: FilterContext): boolean {
  const id = jobIdOf(word);
  if (!ID_SHAPE.test(id)) return false;
  if (sampleId !== undefined) return id.split('-')[0] === sampleId.split('-')[0];
  return word.startsWith('#') || /^(?=.*\d)\w{5}-/.test(id);
}

function isWord({ key, isQuoted }: Term): boolean {
  return key === undefined && !isQuoted;
}

function isLabel({ key = '', value }: Term): boolean {
  return value === '' && (keyOf(key) === undefined || /^(error|status)$/i.test(key));
}

function takeWhile(terms: Term[], belongs: (term: Term) => boolean): readonly Term[] {
  const end = terms.findIndex((term) => !belongs(term));
  return terms.splice(0, end === -1 ? terms.length : end);
}

function sourceOf(terms: readonly Term[]): string {
  return terms.map(({ source }) => source).join(' ');
}
