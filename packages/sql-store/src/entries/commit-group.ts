import type { Commit, WrittenEntry } from '@holdfast/contract';
import { matchesVersion } from '@holdfast/contract/internal';
import { bytesOf } from '../enqueue/enqueue-call.js';
import type { CallSize } from '../enqueue/group-commit.js';
import type { CheckedJob } from '../enqueue/new-jobs.js';
import { isLimitWrite } from '../limits/settings-changes.js';
import type { EnqueuedRow } from '../rows/enqueue-rows.js';
import type { EntryKeyRow, NewEntryRow } from '../rows/entry-rows.js';
import type { JobIds } from '../rows/job-ids.js';
import type { Queries } from '../statements.js';
import { commitRows, keyOf } from './commit-rows.js';

/** One call of `commit`. */
export interface CommitCall extends Commit {
  /** The jobs of all writes, in order. */
  readonly jobs: readonly CheckedJob[];
  /** The version of the entries that it writes. */
  readonly version: string;
  /** No transaction is started for the call after this monotonic time. */
  readonly deadlineMs: number;
}

/** A commit that changes existing jobs or limits runs alone, because it competes with workers for locks. */
export function runsAlone({ writes, cancel, decide, moveToBack }: Commit): boolean {
  return Boolean(cancel?.ids.length || decide?.length || moveToBack?.length) || writes.some(isLimitWrite);
}

export function sizeOf(call: CommitCall): CallSize {
  const { writes, jobs } = call;
  return {
    rows: runsAlone(call) ? Number.POSITIVE_INFINITY : writes.length + jobs.length,
    bytes: writes.reduce((sum, { value }) => sum + (value?.length ?? 0), bytesOf(jobs)),
    names: writes.map((write) => nameOf(keyOf(write))),
  };
}

/** Returns the calls that would not conflict if they ran one after another. Their stripes must be locked. */
export async function withoutConflicts(queries: Queries, calls: readonly CommitCall[]): Promise<CommitCall[]> {
  const keys = calls.flatMap(({ writes }) => writes.filter(({ ifVersion }) => ifVersion !== undefined).map(keyOf));
  const rows = keys.length === 0 ? [] : await queries.run('entryVersions', [keys]);
  const versions = new Map<string, string | undefined>(rows.map((row) => [nameOf(keys[row.position]!), row.version]));
  return calls.filter(({ writes, version }) => {
    if (!writes.every((write) => matchesVersion(write, versions.get(nameOf(keyOf(write)))))) return false;
    for (const write of writes) versions.set(nameOf(keyOf(write)), write.value === null ? undefined : version);
    return true;
  });
}

/**
 * Returns the net change of each entry, and the result of each call.
 * @param enqueued the jobs of all calls, in order
 */
export function groupRows(calls: readonly CommitCall[], enqueued: readonly EnqueuedRow[], jobIds: JobIds) {
  const puts = new Map<string, NewEntryRow>();
  const deletes = new Map<string, EntryKeyRow>();
  const written = new Map<CommitCall, readonly WrittenEntry[]>();
  let taken = 0;
  for (const call of calls) {
    const rows = commitRows(call.writes, enqueued.slice(taken, taken + call.jobs.length), jobIds, call.version);
    taken += call.jobs.length;
    written.set(call, rows.written);
    // Only the group's first write of an entry can require that the table lacks it.
    for (const row of rows.puts) {
      const name = nameOf(row);
      puts.set(name, { ...row, is_new: !deletes.delete(name) && (puts.get(name) ?? row).is_new });
    }
    for (const row of rows.deletes) {
      const name = nameOf(row);
      if (!puts.get(name)?.is_new) deletes.set(name, row);
      puts.delete(name);
    }
  }
  return { puts: [...puts.values()], deletes: [...deletes.values()], written };
}

function nameOf({ namespace, entry_key }: EntryKeyRow): string {
  return `${namespace.length} ${namespace}${entry_key}`;
}
