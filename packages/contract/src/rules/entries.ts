import type { Entry, EntryWrite } from '../entries.js';
import { STORE_LIMITS as LIMITS } from './bounds.js';

/** Orders keys by their UTF-8 bytes. `<` does not: it sorts surrogate pairs before U+E000 to U+FFFF. */
export function compareKeys(one: string, other: string): number {
  const shared = Math.min(one.length, other.length);
  for (let index = 0; index < shared; index++) {
    if (one.charCodeAt(index) !== other.charCodeAt(index)) return one.codePointAt(index)! - other.codePointAt(index)!;
  }
  return one.length - other.length;
}

/** Whether a write may replace the entry, given its current version or `undefined` if it does not exist. */
export function matchesVersion({ ifVersion }: Pick<EntryWrite, 'ifVersion'>, version: string | undefined): boolean {
  return ifVersion === undefined || ifVersion === (version ?? null);
}

/** Takes entries up to `limit` and the size limit of a page. It reads at most one entry more than it returns. */
export function takeEntryPage(matching: Iterable<Entry>, limit: number): { entries: Entry[]; more: boolean } {
  const entries: Entry[] = [];
  let bytes = 0;
  for (const entry of matching) {
    bytes += Buffer.byteLength(entry.value);
    if (entries.length === limit || bytes > LIMITS.entryPageBytesMax) return { entries, more: true };
    entries.push(entry);
  }
  return { entries, more: false };
}
