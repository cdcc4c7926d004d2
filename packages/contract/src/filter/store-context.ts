import type { JobStore } from '../job-store.js';
import { STORE_LIMITS } from '../rules/bounds.js';
import type { FilterContext } from './keys.js';
import { type Term, termsOf } from './terms.js';
import { ID_SHAPE, jobIdOf, stateOf } from './values.js';

/** Bounds the queries that one filter causes. Further words are searched for as text, which includes job names. */
const NAME_LOOKUPS_MAX = 8;

/** Reads from a store what `parseFilter` needs to recognise the queues, job names and ids in `text`. */
export async function filterContextOf(
  store: Pick<JobStore, 'browse' | 'queues'>,
  text: string,
): Promise<Pick<FilterContext, 'queues' | 'names' | 'sampleId'>> {
  const terms = termsOf(text);
  const newest = async (name?: string) => (await store.browse(name === undefined ? {} : { name }, { limit: 1 })).rows;
  const hasId = terms.some(({ key, value }) => key === undefined && ID_SHAPE.test(jobIdOf(value)));
  const [queues, sample, named] = await Promise.all([
    store.queues(),
    hasId ? newest() : [],
    Promise.all(possibleNames(terms).map(newest)),
  ]);
  return {
    queues: queues.map(({ name }) => name),
    names: named.flat().map(({ name }) => name),
    sampleId: sample[0]?.id,
  };
}

function possibleNames(terms: readonly Term[]): readonly string[] {
  const spellings = terms
    .filter(({ key, value, isQuoted }) => (key === undefined ? !isQuoted && !stateOf(value) : /^name$/i.test(key)))
    .flatMap(({ value }) => [value, value.normalize(), value.normalize('NFD'), value.normalize().toLowerCase()]);
  return [...new Set(spellings)].filter(isValidName).slice(0, NAME_LOOKUPS_MAX);
}

function isValidName(name: string): boolean {
  return /^[^\p{Cc}\p{Cs}]+$/u.test(name) && new TextEncoder().encode(name).length <= STORE_LIMITS.jobNameBytesMax;
}
