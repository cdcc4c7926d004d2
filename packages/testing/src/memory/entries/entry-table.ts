import type {
  EntriesByDueTime,
  EntriesByPrefix,
  Entry,
  EntryPage,
  EntryQuery,
  EntryWrite,
  JobId,
  WrittenEntry,
} from '@holdfast/contract';
import { compareKeys, matchesVersion, takeEntryPage } from '@holdfast/contract/rules';

type DueEntry = Entry & { readonly dueAtMs: number };

/** The entries of all namespaces. Arguments must already be validated. Every listing scans and sorts its namespace. */
export class EntryTable {
  readonly #namespaces = new Map<string, Map<string, Entry>>();
  #lastVersion = 0;

  read(query: EntryQuery, nowMs: number): EntryPage {
    const entries = this.#namespaces.get(query.namespace) ?? new Map<string, Entry>();
    if ('keys' in query) return { ...pageOf(query.keys.flatMap((key) => entries.get(key) ?? [])), nowMs };
    const all = [...entries.values()];
    return { ...('due' in query ? duePage(all, query, nowMs) : prefixPage(all, query)), nowMs };
  }

  /** Whether the entry has the version that the write expects. */
  allows(write: EntryWrite): boolean {
    return matchesVersion(write, this.#namespaces.get(write.namespace)?.get(write.key)?.version);
  }

  write({ namespace, key, value, dueAtMs }: EntryWrite, jobIds: readonly JobId[]): WrittenEntry {
    const entries = this.#namespaces.getOrInsertComputed(namespace, () => new Map<string, Entry>());
    if (value === null) {
      entries.delete(key);
      return { jobIds: [] };
    }
    const version = `v${++this.#lastVersion}`;
    entries.set(key, { key, value, version, ...(dueAtMs === undefined ? {} : { dueAtMs }), jobIds: [...jobIds] });
    return { version, jobIds };
  }

  /** @returns the namespaces that had been written to */
  clear(): string[] {
    const namespaces = [...this.#namespaces.keys()];
    this.#namespaces.clear();
    return namespaces;
  }
}

function prefixPage(all: readonly Entry[], { prefix, limit, after, descending, count }: EntriesByPrefix) {
  const compare = (one: string, other: string) => (descending ? compareKeys(other, one) : compareKeys(one, other));
  const matching = all.filter(({ key }) => key.startsWith(prefix));
  const following = matching.filter(({ key }) => after === undefined || compare(key, after) > 0);
  following.sort((one, other) => compare(one.key, other.key));
  return { ...pageOf(following, limit), ...(count ? { total: matching.length } : {}) };
}

function duePage(all: readonly Entry[], { limit }: EntriesByDueTime, nowMs: number) {
  const timed = all.filter((entry): entry is DueEntry => entry.dueAtMs !== undefined);
  timed.sort((one, other) => one.dueAtMs - other.dueAtMs || compareKeys(one.key, other.key));
  const due = timed.filter(({ dueAtMs }) => dueAtMs <= nowMs);
  const next = timed[due.length];
  return { ...pageOf(due, limit), ...(next === undefined ? {} : { nextDueAtMs: next.dueAtMs }) };
}

/** Copies the leading entries that fit into a page. */
function pageOf(matching: readonly Entry[], limit: number = matching.length): Pick<EntryPage, 'entries' | 'more'> {
  const { entries, more } = takeEntryPage(matching, limit);
  return { entries: entries.map((entry) => ({ ...entry, jobIds: [...entry.jobIds] })), more };
}
