/** Records which jobs a bulk operation has changed. See ../records/README.md. */
import {
  type Entry,
  type EntryWrite,
  type JobDetail,
  type JobId,
  type JobStore,
  StoreFullError,
} from '@holdfast/contract';
import { guardedDeletion } from '@holdfast/contract/internal';
import { OPERATION_RETENTION_MS } from './operation-record.js';

const namespace = 'holdfast.operation-jobs';
/** An entry takes batches until it has this many jobs. Each batch rewrites it, so it is kept small. */
const ENTRY_JOBS = 250;
const INDEX_DIGITS = 8;
const RECHECK_MS = 86_400_000;
const EXPIRED_PER_COMMIT = 200;

/** An entry holds a list of these. The field names are stored. */
export interface ChangedJobs {
  readonly ids: readonly JobId[];
  /** In a retry: by the store's clock, these jobs had been retried at this time, and not yet again. */
  readonly retriedAtMs?: number;
}

/** The time is `ChangedJobs.retriedAtMs`. */
export type OperationJobs = Map<JobId, number | undefined>;

export interface OperationJobsPage {
  readonly jobs: OperationJobs;
  readonly more: boolean;
  /** Continues after the last full entry, so the next page can repeat jobs. */
  readonly after: string | undefined;
}

/**
 * Adding a job twice is harmless.
 * @returns `false` if the disk is full. The reserve is left to the operation, which may be freeing space.
 */
export async function addOperationJobs(
  store: JobStore,
  operation: string,
  added: readonly ChangedJobs[],
): Promise<boolean> {
  try {
    while (added.length > 0) {
      const { entries, nowMs } = await readLast(store, operation);
      const [last] = entries;
      const open = last === undefined || isFull(last) ? undefined : last;
      const index = last === undefined ? 0 : Number(last.key.slice(-INDEX_DIGITS)) + 1;
      const write = {
        namespace,
        key: open?.key ?? `${operation}/${String(index).padStart(INDEX_DIGITS, '0')}`,
        value: JSON.stringify([...(open ? batchesIn(open) : []), ...added]),
        dueAtMs: Math.floor(nowMs) + OPERATION_RETENTION_MS,
        ifVersion: open?.version ?? null,
      };
      if ((await store.commit({ writes: [write] })).outcome === 'committed') break;
    }
    return true;
  } catch (error) {
    if (error instanceof StoreFullError) return false;
    throw error;
  }
}

/** Changes whenever jobs are added. `undefined` if the operation has none. */
export async function versionOfOperationJobs(store: JobStore, operation: string): Promise<string | undefined> {
  const [last] = (await readLast(store, operation)).entries;
  return last && `${last.key} ${last.version}`;
}

/** Reads about `count` jobs, in the order in which they were changed. */
export async function readOperationJobs(
  store: JobStore,
  operation: string,
  count: number,
  after?: string,
): Promise<OperationJobsPage> {
  const query = { namespace, prefix: `${operation}/`, limit: Math.ceil(count / ENTRY_JOBS), ...(after && { after }) };
  const { entries, more } = await store.entries(query);
  const jobs: OperationJobs = new Map();
  for (const { ids, retriedAtMs } of entries.flatMap(batchesIn)) for (const id of ids) jobs.set(id, retriedAtMs);
  return { jobs, more, after: entries.findLast(isFull)?.key ?? after };
}

/** A job that was retried again, or overwritten by an enqueue, no longer shows the result of the earlier retry. */
export function hasRestartedSince(retriedAtMs: number | undefined, { acts, enqueuedAtMs }: JobDetail): boolean {
  const startedAtMs = acts.findLast(({ act }) => act === 'redrive')?.atMs ?? enqueuedAtMs;
  return retriedAtMs !== undefined && startedAtMs > retriedAtMs;
}

/** Deletes the jobs of expired operations. One that is long or paused outlives the due time of its first entries. */
export async function expireOperationJobs(
  store: JobStore,
  exists: (operation: string) => Promise<boolean>,
): Promise<void> {
  const checks = new Map<string, Promise<boolean>>();
  for (;;) {
    const { entries, more, nowMs } = await store.entries({ namespace, due: true, limit: EXPIRED_PER_COMMIT });
    const writes: EntryWrite[] = [];
    for (const entry of entries) {
      const isNeeded = await checks.getOrInsertComputed(entry.key.slice(0, entry.key.lastIndexOf('/')), exists);
      const renewal = isNeeded && { value: entry.value, dueAtMs: Math.floor(nowMs) + RECHECK_MS };
      writes.push({ ...guardedDeletion(namespace, entry), ...renewal });
    }
    if (writes.length === 0) return;
    if ((await store.commit({ writes, essential: true })).outcome === 'conflict' || !more) return;
  }
}

function readLast(store: JobStore, operation: string) {
  return store.entries({ namespace, prefix: `${operation}/`, limit: 1, descending: true });
}

function batchesIn({ value }: Entry): ChangedJobs[] {
  return JSON.parse(value);
}

function isFull(entry: Entry): boolean {
  return batchesIn(entry).reduce((sum, { ids }) => sum + ids.length, 0) >= ENTRY_JOBS;
}
