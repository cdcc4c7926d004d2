/** Reads and changes the notices that workers report. */
import type { Entry, EntryWrite, JobDetail, JobError, JobStore } from '@holdfast/contract';
import {
  type CancelNotice,
  DEATH_NOTICE_KEPT_MS,
  DEATHS_NAMESPACE,
  type DeathNotice,
  deathCopyEntries,
  deathCopyKeys,
  deathEntry,
  deathValue,
  type JobNotice,
  parseDeath,
  STORE_LIMITS,
  storeTime,
} from '@holdfast/contract/internal';

/** How long other workers leave a claimed notice alone. */
export const CLAIM_MS = 60_000;
/** Deleting a notice with its copy takes three writes. */
const EXPIRY_BATCH = Math.floor(STORE_LIMITS.entriesMax / 3);

type EntryHead = Pick<Entry, 'key' | 'version' | 'dueAtMs'>;
export type StoredDeath = JobNotice & EntryHead;
export type StoredCount = CancelNotice & EntryHead & { readonly count: number };

/** The time until a notice can be claimed. A clock that was set far back ends the claim instead of prolonging it. */
export function claimedForMs({ claim }: JobNotice, nowMs: number): number {
  return claim === undefined || Math.abs(nowMs - claim.atMs) >= CLAIM_MS ? 0 : claim.atMs + CLAIM_MS - nowMs;
}

/** Writes the notice that a store omits after `fail`, for a caller that has no `dead` listeners of its own. */
export async function addDeath(store: JobStore, job: JobDetail, error: JobError): Promise<void> {
  const nowMs = await storeTime(store);
  const notice = deathEntry({ job: { ...job, attempt: job.attempts }, error }, nowMs, `failed-${Math.floor(nowMs)}`);
  await store.commit({ writes: [notice, ...deathCopyEntries(notice.key, job, nowMs)], essential: true });
}

/** Claims all of the notices, or none if one has changed since it was read. */
export async function claimDeaths(store: JobStore, deaths: readonly StoredDeath[], nowMs: number): Promise<boolean> {
  const writes = deaths.map((death) => {
    const claim = { count: (death.claim?.count ?? 0) + 1, atMs: nowMs };
    return renewal(death, deathValue({ ...death, claim }), nowMs);
  });
  return (await store.commit({ writes, essential: true })).outcome === 'committed';
}

/**
 * Resets counts of expiries, or none if one has changed since it was read. Each stays claimed, so that all processes
 * together log it at most once a minute, and is deleted if no job has expired by then.
 */
export async function resetCounts(store: JobStore, counts: readonly StoredCount[], nowMs: number): Promise<boolean> {
  const claim = { count: 1, atMs: nowMs };
  const writes = counts.map((stored) =>
    stored.count === 0
      ? { ...deletion(stored), ifVersion: stored.version }
      : renewal(stored, deathValue({ ...stored, count: 0, claim }), nowMs),
  );
  return (await store.commit({ writes, essential: true })).outcome === 'committed';
}

export async function deleteDeaths(store: JobStore, deaths: readonly StoredDeath[]): Promise<void> {
  await store.commit({
    writes: deaths.flatMap((death) => [deletion(death), ...copyDeletions(death)]),
    essential: true,
  });
}

/**
 * Deletes a batch of the due entries, but keeps the notices of jobs that are still dead for another period. The
 * retention of dead jobs therefore bounds the notices that no worker handles. Returns the deaths that it has dropped.
 * @param isHandled whether a worker is going to report the notice, which is then kept
 */
export async function expireDeaths(
  store: JobStore,
  isHandled: (notice: JobNotice) => boolean,
): Promise<{ expired: DeathNotice[]; more: boolean }> {
  const query = { namespace: DEATHS_NAMESPACE, due: true, limit: EXPIRY_BATCH } as const;
  const { entries, more, nowMs } = await store.entries(query);
  if (entries.length === 0) return { expired: [], more };
  const notices = entries.map(({ value }) => parseDeath(value));
  const readable = notices.filter((notice) => notice !== undefined);
  const states = await store.jobStates(readable.map(({ job }) => job.id));
  const kept = new Set<JobNotice | undefined>(
    readable.filter((notice, index) => states[index] === 'dead' || isHandled(notice)),
  );
  const writes = entries.map((entry, index) =>
    kept.has(notices[index]) ? renewal(entry, entry.value, nowMs) : { ...deletion(entry), ifVersion: entry.version },
  );
  const dueKeys = new Set(entries.map(({ key }) => key));
  const dropped = entries.filter((_, index) => notices[index] !== undefined && !kept.has(notices[index]));
  writes.push(...dropped.flatMap(copyDeletions).filter(({ key }) => !dueKeys.has(key)));
  // Renewals recur, so they must not use up the reserve of a full disk.
  const { outcome } = await store.commit({ writes, essential: kept.size < entries.length });
  if (outcome === 'conflict') return { expired: [], more: true };
  return { expired: readable.filter((notice) => 'error' in notice).filter((notice) => !kept.has(notice)), more };
}

function renewal({ key, version, dueAtMs: earliestMs = 0 }: EntryHead, value: string, nowMs: number): EntryWrite {
  const dueAtMs = Math.max(earliestMs, Math.ceil(nowMs) + DEATH_NOTICE_KEPT_MS);
  return { namespace: DEATHS_NAMESPACE, key, value, dueAtMs, ifVersion: version };
}

function copyDeletions(notice: Pick<Entry, 'key'>): EntryWrite[] {
  return deathCopyKeys(notice.key).map((key) => deletion({ key }));
}

function deletion({ key }: Pick<Entry, 'key'>): EntryWrite {
  return { namespace: DEATHS_NAMESPACE, key, value: null };
}
