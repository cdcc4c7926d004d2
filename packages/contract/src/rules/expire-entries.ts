import type { Entry, EntryWrite } from '../entries.js';
import type { JobStore } from '../job-store.js';
import { STORE_LIMITS } from './bounds.js';

interface ExpiryOptions {
  /** The number of due entries in one commit. */
  readonly limit?: number;
  /** Lets the commits use the reserved space of a full disk. */
  readonly essential?: boolean;
  /** The keys that are deleted with an entry. */
  readonly companionsOf?: (entry: Entry) => readonly string[];
}

/**
 * Deletes the due entries of a namespace. It stops at a conflict, which means that another process has renewed one of
 * them or is deleting them too.
 */
export async function expireEntries(store: JobStore, namespace: string, options: ExpiryOptions = {}): Promise<void> {
  const { limit = STORE_LIMITS.entriesMax, companionsOf = () => [], ...commitOptions } = options;
  for (;;) {
    const { entries, more } = await store.entries({ namespace, due: true, limit });
    const writes = entries.flatMap((entry) => [
      guardedDeletion(namespace, entry),
      ...companionsOf(entry).map((key) => ({ namespace, key, value: null })),
    ]);
    if (writes.length === 0) return;
    if ((await store.commit({ writes, ...commitOptions })).outcome === 'conflict' || !more) return;
  }
}

/** Deletes an entry, and conflicts if it has changed since it was read. */
export function guardedDeletion(namespace: string, { key, version }: Entry): EntryWrite {
  return { namespace, key, value: null, ifVersion: version };
}
