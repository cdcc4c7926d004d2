/** Each incident is an entry with the key `kind/time/subject`, so storing it again changes nothing. */
import type { EntryWrite, Incident, JobStore, LeaseExpiry } from '@holdfast/contract';
import { HEARTBEAT_NAMESPACES, isInternalQueue, logReport, STORE_LIMITS } from '@holdfast/contract/internal';

export const INCIDENTS_NAMESPACE = HEARTBEAT_NAMESPACES.incidents;
export const INCIDENT_KINDS = [
  'started',
  'stopped',
  'crashed',
  'takeover',
  'diskFull',
  'leaseExpired',
  'leaseInterrupted',
] as const;

/** The limit applies to each kind, so that a flood of one kind does not push out the others. */
export const INCIDENTS_KEPT = STORE_LIMITS.entriesMax;

export interface IncidentQuery {
  readonly fromMs?: number | undefined;
  /** Inclusive. */
  readonly toMs?: number | undefined;
  /** Default: all that are kept. */
  readonly limit?: number;
}

/** Lists the stored incidents of one kind, newest first. */
export async function readIncidents<Kind extends Incident['kind']>(
  store: JobStore,
  kind: Kind,
  { fromMs = 0, toMs = Infinity, limit = INCIDENTS_KEPT }: IncidentQuery = {},
): Promise<(Incident & { readonly kind: Kind })[]> {
  const query = { namespace: INCIDENTS_NAMESPACE, prefix: `${kind}/`, limit };
  // An ascending read returns nothing older than the range, which makes polling for recent incidents cheap.
  const since = await store.entries({ ...query, after: keyAt(kind, fromMs) });
  const page = since.more ? await store.entries({ ...query, descending: true, after: keyAt(kind, toMs + 1) }) : since;
  const incidents = page.entries.map(({ value }) => JSON.parse(value) as Incident & { readonly kind: Kind });
  if (page === since) incidents.reverse();
  return incidents.filter(({ atMs }) => atMs >= fromMs && atMs <= toMs);
}

/**
 * Lists the lost leases of the application's queues, including those that are not stored yet, by when the store noticed
 * them, newest first. A lease is in the range if any time from its last sign of life until then is.
 */
export async function readLeaseExpiries(
  store: JobStore,
  { fromMs = 0, toMs = Infinity, limit = INCIDENTS_KEPT }: IncidentQuery = {},
  kind: 'leaseExpired' | 'leaseInterrupted' = 'leaseExpired',
): Promise<LeaseExpiry[]> {
  const reported = kind === 'leaseExpired' ? store.leaseExpiries() : interruptedLeases(store);
  // A loss can be noticed, and so be stored, long after the range.
  const query = { fromMs, limit: toMs === Infinity ? limit : INCIDENTS_KEPT };
  const [latest, stored] = await Promise.all([reported, readIncidents(store, kind, query)]);
  const all = [...latest, ...stored.map(({ kind: _kind, ...expiry }) => expiry)];
  const distinct = new Map(all.map((expiry) => [`${expiry.atMs}/${expiry.id}/${expiry.attempt}`, expiry]));
  return [...distinct.values()]
    .filter((expiry) => expiry.atMs >= fromMs && lostAtMs(expiry) <= toMs && !isInternalQueue(expiry.queue))
    .sort((one, other) => other.atMs - one.atMs)
    .slice(0, limit);
}

/** The time that operators are shown for a lost lease. */
export function lostAtMs({ atMs, lastSeenAtMs = atMs }: LeaseExpiry): number {
  return lastSeenAtMs;
}

/** @param subject Distinguishes incidents of the same kind and time. */
export function incidentWrite(incident: Incident, subject = ''): EntryWrite {
  const key = `${keyAt(incident.kind, incident.atMs)}/${subject}`;
  return { namespace: INCIDENTS_NAMESPACE, key, value: JSON.stringify(incident) };
}

/** Returns the deletions of the crashes that were recorded for a subject. */
export async function crashRetractions(store: JobStore, subject: string): Promise<EntryWrite[]> {
  const namespace = INCIDENTS_NAMESPACE;
  const { entries } = await store.entries({ namespace, prefix: 'crashed/', descending: true, limit: INCIDENTS_KEPT });
  return entries.filter(({ key }) => key.endsWith(`/${subject}`)).map(({ key }) => ({ namespace, key, value: null }));
}

/** Deletes the incidents of a kind that are older than `beforeMs` or exceed `INCIDENTS_KEPT`. */
export async function trimIncidents(store: JobStore, kind: Incident['kind'], beforeMs: number): Promise<void> {
  const namespace = INCIDENTS_NAMESPACE;
  for (;;) {
    const { entries, total = 0 } = await store.entries({ namespace, prefix: `${kind}/`, limit: 250, count: true });
    const old = entries.filter(({ key }, index) => index < total - INCIDENTS_KEPT || key < keyAt(kind, beforeMs));
    if (old.length === 0) return;
    await store.commit({ writes: old.map(({ key }) => ({ namespace, key, value: null })) });
  }
}

async function interruptedLeases(store: JobStore): Promise<readonly LeaseExpiry[]> {
  return (await logReport(store))?.interruptedLeases ?? [];
}

function keyAt(kind: Incident['kind'], atMs: number): string {
  const time = Math.min(Math.max(0, Math.floor(atMs)), Number.MAX_SAFE_INTEGER);
  return `${kind}/${String(time).padStart(16, '0')}`;
}
