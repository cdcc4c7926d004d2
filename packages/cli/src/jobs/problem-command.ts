import { filterToken } from '@holdfast/contract/internal/filter';
import type { StoreCommand } from '../source/run-on-store.js';
import { withoutPasswords } from '../source/store-place.js';

export type Place = Pick<StoreCommand<string>, 'store' | 'schema'>;

/** The command line that shows what a page of the dashboard does, if there is one. */
export function commandFor(path: string, place: Place): string | undefined {
  const [page = '', search] = path.split('?');
  const words = wordsFor(page, Object.fromEntries(new URLSearchParams(search)));
  return words && commandLine(place, words);
}

/** Quoted for a POSIX shell. */
export function commandLine(
  { store, schema }: Place,
  [name = '', ...operands]: readonly string[],
  flags: readonly string[] = [],
): string {
  const values = [withoutPasswords(store), ...operands];
  const options = [...flags, ...(schema === undefined ? [] : [`--schema=${schema}`])];
  const words = values.some((value) => value.startsWith('-')) ? [...options, '--', ...values] : [...values, ...options];
  return ['holdfast', name, ...words].map(quoted).join(' ');
}

function wordsFor(page: string, parameters: Readonly<Record<string, string | undefined>>): string[] | undefined {
  const { state, queue, name, q, job, key } = parameters;
  switch (page) {
    case '/jobs':
      if (state === undefined && job !== undefined) return ['show-job', job];
      return ['jobs', ...terms({ state, queue, name }), ...(q === undefined ? [] : [q])];
    case '/dead':
      return ['jobs', ...terms({ state: 'dead', queue })];
    case '/queue':
      return name === undefined ? undefined : ['limits', name];
    case '/schedule':
      return queue === undefined || key === undefined ? undefined : ['show-schedule', queue, key];
    case '/schedules':
      return ['schedules'];
    case '/flows':
      return ['flows', 'running'];
    default:
      return undefined;
  }
}

function terms(values: Readonly<Record<string, string | undefined>>): string[] {
  return Object.entries(values).flatMap(([key, value]) => (value === undefined ? [] : filterToken(key, value)));
}

function quoted(word: string): string {
  return /^[\w@:=./+-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}
