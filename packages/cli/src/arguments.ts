import { expandHome, type StorePlace, storePlace } from './source/store-place.js';

/*
 * Option types shared by all command parsers. Parsers throw plain errors, which `parseCommandLine` turns into usage
 * errors.
 */

export const FLAG = { type: 'boolean' } as const;
export const TEXT = { type: 'string' } as const;
export const HELP = { help: { type: 'boolean', short: 'h' } } as const;

export function knownPlace(word: string): StorePlace {
  const place = storePlace(word);
  if (typeof place === 'string') return place;
  // Do not echo the argument: a password in a malformed URL cannot be located and redacted.
  if (place.scheme === undefined) throw new Error('A database URL must start with postgres:// or mysql://.');
  throw new Error(`Unsupported URL scheme ${place.scheme}://. Use a directory, or a postgres:// or mysql:// URL.`);
}

/** Parses a store argument: a directory or a database URL. */
export function storeArgument(word: string | undefined): string {
  if (word === undefined || word === '') throw new Error('The store is missing. Give a directory or a database URL.');
  knownPlace(word);
  return expandHome(word);
}

export function parseInteger(option: string, text: string): number {
  const value = Number(text);
  if (/^\d+$/.test(text) && Number.isSafeInteger(value)) return value;
  throw new Error(`${option} must be a non-negative integer, but got "${text}".`);
}
