import type { Entry, EntryPage } from '../entries.js';
import type { JobStore } from '../job-store.js';
import { STORE_LIMITS } from './bounds.js';

/** Reads any number of keys. Unknown ones are left out. `nowMs` is from the last read. */
export async function readKeys(
  store: JobStore,
  namespace: string,
  keys: readonly string[],
): Promise<Pick<EntryPage, 'entries' | 'nowMs'>> {
  const entries: Entry[] = [];
  for (let from = 0; ;) {
    const batch = keys.slice(from, from + STORE_LIMITS.entriesMax);
    const page = await store.entries({ namespace, keys: batch });
    entries.push(...page.entries);
    from += page.more ? batch.indexOf(page.entries.at(-1)!.key) + 1 : batch.length;
    if (from >= keys.length) return { entries, nowMs: page.nowMs };
  }
}

/** Yields all pages of the entries with a prefix. There is always at least one. */
export async function* readPrefix(
  store: JobStore,
  namespace: string,
  prefix: string,
  limit: number = STORE_LIMITS.entriesMax,
): AsyncGenerator<EntryPage> {
  let page = await store.entries({ namespace, prefix, limit });
  yield page;
  while (page.more) {
    page = await store.entries({ namespace, prefix, limit, after: page.entries.at(-1)!.key });
    yield page;
  }
}

export async function storeTime(store: Pick<JobStore, 'entries'>): Promise<number> {
  return (await store.entries({ namespace: 'holdfast', keys: [] })).nowMs;
}
