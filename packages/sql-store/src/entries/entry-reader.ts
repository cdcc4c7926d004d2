import type { EntriesByPrefix, Entry, EntryPage, EntryQuery } from '@holdfast/contract';
import { compareKeys, STORE_LIMITS } from '@holdfast/contract/internal';
import { type EntryPageRow, entryOf, type KeyRange } from '../rows/entry-rows.js';
import type { JobIds } from '../rows/job-ids.js';
import type { Queries } from '../statements.js';

/** Sorts after every key: it repeats the highest code point, which takes 4 bytes, beyond the longest key. */
const AFTER_ALL_KEYS = '\u{10FFFF}'.repeat(STORE_LIMITS.entryKeyBytesMax / 4 + 1);

export async function readEntries(queries: Queries, jobIds: JobIds, query: EntryQuery): Promise<EntryPage> {
  const [page] = await runQuery(queries, query);
  if (page === undefined) throw new Error('The database returned no row for a page of entries.');
  const { total = null, next_due_at_ms = null } = page;
  const rows = 'limit' in query ? page.entries.slice(0, query.limit) : page.entries;
  return {
    entries: rows.map((row) => entryOf(row, jobIds)),
    more: page.matched > rows.length,
    nowMs: page.at_ms,
    ...(total === null ? {} : { total }),
    ...(next_due_at_ms === null ? {} : { nextDueAtMs: next_due_at_ms }),
  };
}

/** Reads one entry beyond the limit, to learn whether there are more. */
function runQuery(queries: Queries, query: EntryQuery): Promise<readonly EntryPageRow[]> {
  const { namespace } = query;
  if ('keys' in query) return queries.run('entriesByKey', [namespace, query.keys]);
  if ('due' in query) return queries.run('dueEntries', [namespace, query.limit + 1]);
  const { prefix, limit, descending = false, count } = query;
  const all = { from: prefix, before: prefix + AFTER_ALL_KEYS };
  return queries.run('entriesInRange', [namespace, remaining(all, query), descending, limit + 1, count ? all : null]);
}

/** The part of the range that follows `after` in the requested order. */
function remaining(range: KeyRange, { after, descending }: EntriesByPrefix): KeyRange {
  if (after === undefined) return range;
  if (descending) return compareKeys(after, range.before) < 0 ? { ...range, before: after } : range;
  // No string sorts between a key and the same key followed by NUL.
  return compareKeys(after, range.from) < 0 ? range : { ...range, from: `${after}\0` };
}

/** Reads all entries with a prefix, page by page. */
export async function readPrefix(
  queries: Queries,
  jobIds: JobIds,
  namespace: string,
  prefix: string,
): Promise<Entry[]> {
  const entries: Entry[] = [];
  for (let position = {}; ; position = { after: entries.at(-1)!.key }) {
    const page = await readEntries(queries, jobIds, { namespace, prefix, limit: STORE_LIMITS.entriesMax, ...position });
    entries.push(...page.entries);
    if (!page.more) return entries;
  }
}
