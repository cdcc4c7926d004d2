import type { Entry, EntryWrite, Retention } from '@holdfast/contract';
import {
  type Cancellation,
  cancelEntry,
  DEATH_COPIES_BYTES_MAX,
  DEATHS_NAMESPACE,
  type DeathNotice,
  deathCopyEntries,
  deathEntry,
  expiryCountEntry,
  expiryCountKey,
  listenedUntilMs,
  listenerKeys,
  listenerPrefix,
  needsDeathCopies,
  STORE_LIMITS,
} from '@holdfast/contract/internal';
import type { EndedJobRow } from '../queries/query-statements.js';
import { payloadOf } from '../rows/columns.js';
import { newVersion } from '../rows/entry-rows.js';
import { errorIn } from '../rows/error-columns.js';
import { factsOf } from '../rows/job-facts.js';
import type { JobIds } from '../rows/job-ids.js';
import type { ContentRow, StoredJobRow } from '../rows/job-rows.js';
import type { Queries } from '../statements.js';
import { commitRows } from './commit-rows.js';
import { readEntries } from './entry-reader.js';
import { stripesOf } from './stripes.js';

/** Payloads are copied in batches of about this size, to limit the memory that they take. */
const BATCH_BYTES = 4 * 1024 * 1024;

export interface DeathNoticeParts {
  readonly jobIds: JobIds;
  readonly retention: { readonly cached: Retention };
}

interface PlannedNotice {
  readonly row: EndedJobRow;
  readonly entry: EntryWrite;
  readonly needsCopy: boolean;
}

/** Whether any worker has recorded a listener for `cancelled`. If none has, a cancellation needs no transaction. */
export async function hasCancelListeners(queries: Queries, jobIds: JobIds): Promise<boolean> {
  const query = { namespace: DEATHS_NAMESPACE, prefix: listenerPrefix('cancelled'), limit: 1 };
  return (await readEntries(queries, jobIds, query)).entries.length > 0;
}

/**
 * Writes the notices of those jobs that are dead or cancelled, in the transaction that has just changed them.
 * @param changed must not include a job that was cancelled while it ran, which its worker reports
 * @param cancellation applies to the jobs that are cancelled
 * @returns whether it wrote any
 */
export async function writeDeathNotices(
  queries: Queries,
  { jobIds, retention }: DeathNoticeParts,
  changed: readonly { readonly number: number; readonly waits_ms?: number | null }[],
  cancellation?: Cancellation,
): Promise<boolean> {
  const numbers = changed.filter(({ waits_ms }) => typeof waits_ms !== 'number').map(({ number }) => number);
  const rows = numbers.length === 0 ? [] : await queries.run('endedJobs', [numbers]);
  const version = newVersion();
  const notices: PlannedNotice[] = [];
  for (const row of rows.filter(({ state }) => state === 'dead')) {
    const { error = { class: '', message: '' } } = errorIn({ ...row, error_stack: null });
    const entry = deathEntry({ job: jobOf(row, jobIds), error }, row.updated_at_ms, version);
    notices.push({ row, entry, needsCopy: needsDeathCopies(retention.cached, row.queue) });
  }
  const cancelled = rows.filter(({ state }) => state === 'cancelled');
  const counted: EndedJobRow[] = [];
  if (cancellation !== undefined && cancelled.length > 0) {
    const keys = cancelled.flatMap((row) => listenerKeys(cancellation, row));
    const listeners = await entriesByKey(queries, jobIds, keys);
    for (const row of cancelled) {
      const untilMs = listenedUntilMs(cancellation, row, row.updated_at_ms, (key) => listeners.get(key)?.dueAtMs);
      const notice = { job: jobOf(row, jobIds), cancellation };
      if (untilMs !== undefined) notices.push({ row, entry: cancelEntry(notice, untilMs, version), needsCopy: true });
      else if (cancellation.by === 'expiry') counted.push(row);
    }
  }
  if (counted.length > 0) await countExpiries(queries, jobIds, counted);
  if (notices.length > 0) await createNotices(queries, jobIds, notices, version);
  return counted.length + notices.length > 0;
}

/** The keys are new, so no stripe is locked. */
async function createNotices(
  queries: Queries,
  jobIds: JobIds,
  notices: readonly PlannedNotice[],
  version: string,
): Promise<void> {
  const create = async (writes: readonly EntryWrite[]) => {
    const { puts } = commitRows(writes, [], jobIds, version);
    await queries.run('reserveEntry', [puts[0]!]);
    await queries.run('createEntries', [puts]);
  };
  await create(notices.map(({ entry }) => entry));
  const keys = new Map(notices.map(({ row, entry }) => [row.number, entry.key]));
  for (const batch of copyBatches(notices.filter(({ needsCopy }) => needsCopy).map(({ row }) => row))) {
    const contents = await queries.run('endedContents', [batch]);
    await create(contents.flatMap((row) => copyOf(row, keys.get(row.number)!)));
  }
}

/** This locks stripes after jobs. That cannot deadlock, because no commit to their namespace changes a job. */
async function countExpiries(queries: Queries, jobIds: JobIds, rows: readonly EndedJobRow[]): Promise<void> {
  const jobs = rows.map((row) => jobOf(row, jobIds));
  const byKey = Map.groupBy(jobs, expiryCountKey);
  const keys = [...byKey.keys()];
  const stripes = stripesOf(keys.map((entry_key) => ({ namespace: DEATHS_NAMESPACE, entry_key })));
  await queries.run('lockStripes', [stripes]);
  const stored = await entriesByKey(queries, jobIds, keys);
  const writes = Array.from(byKey, ([key, expired]) =>
    expiryCountEntry(expired.at(-1)!, expired.length, stored.get(key)?.value, rows[0]!.updated_at_ms),
  );
  await queries.run('writeEntries', [commitRows(writes, [], jobIds).puts, [], stripes]);
}

/** These entries are too small to fill a page. */
async function entriesByKey(queries: Queries, jobIds: JobIds, keys: readonly string[]): Promise<Map<string, Entry>> {
  const found = new Map<string, Entry>();
  for (const unread = [...new Set(keys)]; unread.length > 0;) {
    const query = { namespace: DEATHS_NAMESPACE, keys: unread.splice(0, STORE_LIMITS.entriesMax) };
    for (const entry of (await readEntries(queries, jobIds, query)).entries) found.set(entry.key, entry);
  }
  return found;
}

function jobOf(row: EndedJobRow, jobIds: JobIds): DeathNotice['job'] {
  const { queue, name, priority, attempts: attempt, attempt_limit: maxAttempts, group_key: group } = row;
  const job = { id: jobIds.id(row.number), queue, name, priority, attempt, maxAttempts, ...(group && { group }) };
  return { ...job, enqueuedAtMs: row.enqueued_at_ms };
}

function copyOf(row: ContentRow, noticeKey: string): EntryWrite[] {
  const payload = payloadOf(row.payload_text, row.payload_bytes);
  return deathCopyEntries(noticeKey, { payload, ...factsOf(row) }, row.updated_at_ms);
}

/** The numbers of the jobs that fit into `DEATH_COPIES_BYTES_MAX`. */
function copyBatches(rows: readonly StoredJobRow[]): number[][] {
  const batches: number[][] = [];
  let bytes = 0;
  for (const { number, payload_size } of rows) {
    if (bytes + payload_size > DEATH_COPIES_BYTES_MAX) continue;
    if (bytes >= batches.length * BATCH_BYTES) batches.push([]);
    batches.at(-1)!.push(number);
    bytes += payload_size;
  }
  return batches;
}
