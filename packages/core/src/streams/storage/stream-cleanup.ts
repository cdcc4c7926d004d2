import type { EntryPage, EntryWrite, JobStore } from '@holdfast/contract';
import { compareKeys, guardedDeletion, readKeys, readPrefix, STORE_LIMITS } from '@holdfast/contract/internal';
import { commitAll } from '../../flows/coordinator/flow-change.js';
import { chunksOf } from '../../runtime/chunks.js';
import type { Pass } from '../../runtime/pass-loop.js';
import {
  type Checked,
  checkDueEntries,
  ENTRIES_PER_PASS,
  missing,
  missingOrReplaced,
  withoutFences,
} from '../../steps/coordinator/orphans.js';
import { pollPauseMs } from '../../steps/coordinator/step-passes.js';
import { headWrite, STREAMS_NAMESPACE, type StreamHead, streamKeys } from './stream-records.js';

/** Deletes the streams of deleted jobs, on the same schedule as their steps. */
export function streamCleanupPass(store: JobStore, maintenanceMs: number): Pass {
  return {
    task: 'stream retention',
    namespaces: [STREAMS_NAMESPACE],
    pauseMs: pollPauseMs(maintenanceMs),
    run: () => checkDueEntries(store, STREAMS_NAMESPACE, streamKeys.heads, (page) => deleteOrphans(store, page, false)),
  };
}

/** Deletes now what the cleanup pass would delete within a day, and the streams of jobs that were replaced. */
export async function deleteStreamsOfMissingJobs(store: JobStore): Promise<void> {
  for await (const page of readPrefix(store, STREAMS_NAMESPACE, streamKeys.heads, ENTRIES_PER_PASS)) {
    let current = withoutFences(page);
    const keys = current.entries.map(({ key }) => key);
    while (!(await deleteOrphans(store, current, true)).isComplete)
      current = withoutFences(await readKeys(store, STREAMS_NAMESPACE, keys));
  }
}

export async function deletePages(store: JobStore, prefixes: readonly string[]): Promise<void> {
  const keys: string[] = [];
  for (const prefix of prefixes) {
    for await (const { entries } of readPrefix(store, STREAMS_NAMESPACE, prefix))
      keys.push(...entries.map(({ key }) => key));
  }
  await deleteKeys(store, keys);
}

export async function deleteKeys(store: JobStore, keys: readonly string[]): Promise<void> {
  const deletions = keys.map((key): EntryWrite => ({ namespace: STREAMS_NAMESPACE, key, value: null }));
  for (const writes of chunksOf(deletions, STORE_LIMITS.entriesMax)) await store.commit({ writes, essential: true });
}

/** Deletes a head after its pages, so that a crash leaves no page without a head. */
async function deleteOrphans(
  store: JobStore,
  { entries, nowMs }: Pick<EntryPage, 'entries' | 'nowMs'>,
  includesReplaced: boolean,
): Promise<Checked> {
  const heads = entries.map(({ value }): StreamHead => JSON.parse(value));
  const deleted = await missing(store, heads);
  const orphans = includesReplaced ? await missingOrReplaced(store, heads) : deleted;
  // A replacement may be writing pages of its own.
  const pagesOf = (head: StreamHead): string =>
    deleted.has(head) ? streamKeys.pages(head.jobId) : streamKeys.pages(head.jobId, head.identity);
  await deletePages(store, await prefixesInUse(store, [...orphans].map(pagesOf)));
  const deletions = entries
    .filter((_, index) => orphans.has(heads[index]!))
    .map((entry) => ({ writes: [guardedDeletion(STREAMS_NAMESPACE, entry)], decide: [] }));
  const postponements = heads.flatMap((head, index) =>
    orphans.has(head) ? [] : headWrite(head, entries[index]!.version, nowMs),
  );
  return { isComplete: await commitAll(store, deletions), postponements };
}

/** Most streams are short and have no pages. Each read finds the next key, which rules out all prefixes before it. */
async function prefixesInUse(store: JobStore, prefixes: readonly string[]): Promise<string[]> {
  const used: string[] = [];
  let next: string | undefined = '';
  for (const prefix of prefixes.toSorted(compareKeys)) {
    if (compareKeys(next, prefix) < 0) {
      const { entries } = await store.entries({ namespace: STREAMS_NAMESPACE, prefix: '', after: prefix, limit: 1 });
      next = entries[0]?.key;
      if (next === undefined) break;
    }
    if (next.startsWith(prefix)) used.push(prefix);
  }
  return used;
}
