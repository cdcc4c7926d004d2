/** Finds the entries of deleted jobs. No notice reports a deletion, so each entry is checked at its due time. */
import { type EntryPage, type EntryWrite, type JobStore, StoreFullError } from '@holdfast/contract';
import { identityOf, readPrefix } from '@holdfast/contract/internal';
import { statesOf } from '../../flows/storage/current-states.js';
import { jobDetails } from '../../job-files/matching-jobs.js';
import { idleFor, type PassResult } from '../../runtime/pass-loop.js';
import { isFence, type Lifetime } from '../storage/step-records.js';

/** Few enough that a job which resumes meanwhile seldom makes the commit conflict. */
export const ENTRIES_PER_PASS = 250;

export interface Checked {
  /** Whether no deletion conflicted. */
  readonly isComplete: boolean;
  /** The writes that schedule the next check of the entries that remain. */
  readonly postponements: EntryWrite[];
}

/**
 * Passes the due entries of a namespace to `check`, which deletes those that are no longer needed.
 * @param prefix That of all entries with a due time.
 */
export async function checkDueEntries(
  store: JobStore,
  namespace: string,
  prefix: string,
  check: (page: EntryPage) => Promise<Checked>,
): Promise<PassResult> {
  // A full disk accepts only deletions, and needs them now. All entries are therefore checked, and none is postponed.
  const sweep = async (): Promise<PassResult> => {
    for await (const page of readPrefix(store, namespace, prefix)) await check(page);
    return idleFor(Number.POSITIVE_INFINITY);
  };
  if (store.health().status === 'full') return sweep();
  const page = await store.entries({ namespace, due: true, limit: ENTRIES_PER_PASS });
  const { isComplete, postponements: writes } = await check(page);
  try {
    const isPostponed = writes.length === 0 || (await store.commit({ writes })).outcome === 'committed';
    if (!isComplete || !isPostponed) return { outcome: 'conflict' };
  } catch (error) {
    if (error instanceof StoreFullError) return sweep();
    throw error;
  }
  return page.more ? { outcome: 'progress' } : idleFor((page.nextDueAtMs ?? Number.POSITIVE_INFINITY) - page.nowMs);
}

type Entries = Pick<EntryPage, 'entries' | 'nowMs'>;

/** A fence holds no data, and must stay until it is due, because a run may not know yet that its job is erased. */
export function withoutFences({ entries, nowMs }: Entries): Entries {
  return {
    entries: entries.filter(({ value, dueAtMs }) => dueAtMs === undefined || !isFence(JSON.parse(value))),
    nowMs,
  };
}

/** The records whose jobs have been deleted. */
export async function missing<Stored extends Lifetime>(
  store: JobStore,
  records: readonly Stored[],
): Promise<Set<Stored>> {
  const ofJobs = records.filter(({ jobId }) => jobId !== undefined);
  const states = await statesOf(
    store,
    ofJobs.map(({ jobId }) => jobId!),
  );
  return new Set(ofJobs.filter((_, index) => states[index] === 'missing'));
}

export async function missingOrReplaced<Stored extends Lifetime>(
  store: JobStore,
  records: readonly Stored[],
): Promise<Set<Stored>> {
  const orphans = await missing(store, records);
  const identified = records.filter((record) => record.jobId && record.identity && !orphans.has(record));
  for await (const job of jobDetails(store, [...new Set(identified.map(({ jobId }) => jobId!))])) {
    const identity = identityOf(job);
    for (const record of identified) if (record.jobId === job.id && record.identity !== identity) orphans.add(record);
  }
  return orphans;
}
