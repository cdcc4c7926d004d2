/**
 * A job that is past its expiry holds no key, but stays in its table until a sweep cancels it. A claim that read the
 * clock before the expiry could still start it. A call must therefore rule that out before it takes the key.
 */
import type { KeyHolderRow, KeyRow } from '../rows/enqueue-rows.js';
import type { Queries } from '../statements.js';

/** A job can be claimed just after its key was read. The key is then read again, up to this many times. */
export const KEY_READS_MAX = 50;

export function keysKeepChanging(): Error {
  return new Error(
    `Could not lock the jobs that hold these dedupe keys: they changed state ${KEY_READS_MAX} times in a row.`,
  );
}

/** @returns false if one of the jobs has changed since it was read, so that its key must be read again */
export async function confirmExpired(queries: Queries, numbers: readonly number[]): Promise<boolean> {
  return numbers.length === 0 || (await queries.run('backdateExpiry', [numbers])).length === numbers.length;
}

/** The jobs that hold these keys, which the transaction must have locked. */
export async function unexpiredHolders(queries: Queries, keys: readonly KeyRow[]): Promise<KeyHolderRow[]> {
  for (let reads = 0; reads < KEY_READS_MAX; reads++) {
    const holders = await queries.run('keyHolders', [keys]);
    const expired = holders.filter(({ is_expired }) => is_expired).map(({ number }) => number);
    if (await confirmExpired(queries, [...new Set(expired)])) return holders.filter(({ is_expired }) => !is_expired);
  }
  throw keysKeepChanging();
}
