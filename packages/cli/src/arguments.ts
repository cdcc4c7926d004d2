import { expandHome } from './source/home-path.js';
import { type StorePlace, storePlace } from './source/store-place.js';

/*
 * What the parsers of all commands share. Their errors are plain ones, which `parseCommandLine` turns into usage
 * errors.
 */

export const FLAG = { type: 'boolean' } as const;
export const TEXT = { type: 'string' } as const;
export const HELP = { help: { type: 'boolean', short: 'h' } } as const;

export function knownPlace(word: string): StorePlace {
  const place = storePlace(word);
  if (typeof place === 'string') return place;
  // The word is not shown: in a malformed URL the password cannot be found and hidden.
  if (place.scheme === undefined) throw new Error('The address of a database begins with postgres:// or mysql://.');
  throw new Error(`A store is in a directory, or at a postgres:// or mysql:// URL, and not at ${place.scheme}://.`);
}

/** A directory or the URL of a database. */
export function storeArgument(word: string | undefined): string {
  if (word === undefined || word === '') throw new Error('The directory or the address of the store is missing.');
  knownPlace(word);
  return expandHome(word);
}

export function parseInteger(option: string, text: string): number {
  const value = Number(text);
  if (/^\d+$/.test(text) && Number.isSafeInteger(value)) return value;
  throw new Error(`${option} is "${text}", but must be a whole number.`);
}
