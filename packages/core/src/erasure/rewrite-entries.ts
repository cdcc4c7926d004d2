import type { Entry, EntryWrite, JobStore } from '@holdfast/contract';
import { readKeys, readPrefix } from '@holdfast/contract/internal';
import { commitAll } from '../flows/coordinator/flow-change.js';

/** Returns the entry's new value, `null` to delete it, or `undefined` to leave it. */
type Rewrite = (entry: Entry) => string | null | undefined;

/** Rewrites the entries with a prefix, and reads again those that another process changes meanwhile. */
export async function rewriteEntries(
  store: JobStore,
  namespace: string,
  prefix: string,
  rewrite: Rewrite,
): Promise<void> {
  const writeOf = (entry: Entry): EntryWrite[] => {
    const { key, version: ifVersion, dueAtMs } = entry;
    const value = rewrite(entry);
    if (value === undefined || value === entry.value) return [];
    return [{ namespace, key, value, ifVersion, ...(value !== null && dueAtMs !== undefined && { dueAtMs }) }];
  };
  for await (const { entries } of readPrefix(store, namespace, prefix)) {
    let writes = entries.flatMap(writeOf);
    while (
      !(await commitEach(
        store,
        writes.map((write) => [write]),
      ))
    ) {
      const keys = writes.map(({ key }) => key);
      writes = (await readKeys(store, namespace, keys)).entries.flatMap(writeOf);
    }
  }
}

/** Commits each list of writes atomically, in as few commits as possible. Returns whether nothing conflicted. */
export function commitEach(store: JobStore, changes: readonly (readonly EntryWrite[])[]): Promise<boolean> {
  return commitAll(
    store,
    changes.map((writes) => ({ writes, decide: [] })),
  );
}
