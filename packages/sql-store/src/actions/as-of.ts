import { STORE_LIMITS } from '@holdfast/contract/internal';
import type { MetaRow } from '../statements.js';

/**
 * The format of an `asOf` token: `prefix.xmin.xmax.open-open-…`. Numbers are in base 36; all but `xmin` are offsets
 * from it.
 */
const AS_OF = /^([a-z0-9]+)\.([0-9a-z]{1,13})\.([0-9a-z]{1,13})\.((?:[0-9a-z]{1,13}(?:-[0-9a-z]{1,13})*)?)$/;
const RADIX = 36;

/** Ties an `asOf` token to one store on one database server. */
export function asOfPrefix({ store_id, cluster = '0' }: Pick<MetaRow, 'store_id' | 'cluster'>): string {
  return `${store_id}${BigInt(cluster).toString(RADIX)}`;
}

/**
 * Encodes a database snapshot (`xmin:xmax:xip,xip,…`) as an `asOf` token. A job counts as changed since the token if
 * the snapshot cannot see the transaction that changed it. If the open transactions do not all fit, `xmax` is lowered
 * to the first one left out, which can only remove jobs from the plan.
 */
export function encodeAsOf(snapshot: string, prefix: string): string {
  const [first = '0', end = '0', open = ''] = snapshot.split(':');
  const base = BigInt(first);
  const bytesMax = STORE_LIMITS.searchTextBytesMax - prefix.length - 2 * 14;
  const kept: string[] = [];
  let length = 0;
  for (const transaction of open === '' ? [] : open.split(',')) {
    const since = (BigInt(transaction) - base).toString(RADIX);
    length += since.length + 1;
    if (length > bytesMax) return [prefix, base.toString(RADIX), since, kept.join('-')].join('.');
    kept.push(since);
  }
  return [prefix, base.toString(RADIX), (BigInt(end) - base).toString(RADIX), kept.join('-')].join('.');
}

/** Decodes an `asOf` token. Returns `undefined` if this store cannot have issued it. */
export function decodeAsOf(asOf: string, prefix: string): { readonly text: string; readonly end: string } | undefined {
  const [, tokenPrefix, base = '', since = '', open = ''] = asOf.match(AS_OF) ?? [];
  if (tokenPrefix !== prefix) return undefined;
  const first = numberIn(base);
  const transactions = open === '' ? [] : open.split('-').map((text) => first + numberIn(text));
  const end = first + numberIn(since);
  // The database would reject such a snapshot with an error of its own.
  if (first === 0n || !isAscending([...transactions, end])) return undefined;
  return { text: `${first}:${end}:${transactions.join(',')}`, end: String(end) };
}

function isAscending(numbers: readonly bigint[]): boolean {
  return numbers.every((number, index) => index === 0 || number > numbers[index - 1]!);
}

function numberIn(text: string): bigint {
  let number = 0n;
  for (const digit of text) number = number * BigInt(RADIX) + BigInt(Number.parseInt(digit, RADIX));
  return number;
}
