import type { EntryWrite, WrittenEntry } from '@holdfast/contract';
import type { EnqueuedRow } from '../rows/enqueue-rows.js';
import { type EntryKeyRow, type NewEntryRow, newVersion } from '../rows/entry-rows.js';
import type { JobIds } from '../rows/job-ids.js';

export interface CommitRows {
  readonly puts: readonly NewEntryRow[];
  readonly deletes: readonly EntryKeyRow[];
  readonly written: readonly WrittenEntry[];
}

/**
 * Converts the writes of a commit to rows, and to the commit's result.
 * @param starts the enqueued jobs of all writes, in order
 */
export function commitRows(
  writes: readonly EntryWrite[],
  starts: readonly EnqueuedRow[],
  jobIds: JobIds,
  version = newVersion(),
): CommitRows {
  const puts: NewEntryRow[] = [];
  const deletes: EntryKeyRow[] = [];
  let taken = 0;
  const written = writes.map((write): WrittenEntry => {
    const { value, dueAtMs, ifVersion, jobs = [] } = write;
    const is_new = ifVersion === null;
    if (value === null) {
      // If such an entry exists by now, an application's transaction has created it after the check.
      if (!is_new) deletes.push(keyOf(write));
      return { jobIds: [] };
    }
    const numbers = starts.slice(taken, taken + jobs.length).map(({ number }) => number);
    taken += jobs.length;
    const columns = { value, value_size: Buffer.byteLength(value), version, due_at_ms: dueAtMs ?? null };
    puts.push({ ...keyOf(write), ...columns, job_numbers: numbers.join(','), is_new });
    return { version, jobIds: numbers.map((number) => jobIds.id(number)) };
  });
  return { puts, deletes, written };
}

export function keyOf({ namespace, key }: EntryWrite): EntryKeyRow {
  return { namespace, entry_key: key };
}
