import type { EntryWrite, Retention } from '@holdfast/contract';
import { DEATH_COPIES_BYTES_MAX, deathCopyEntries, deathEntry, needsDeathCopies } from '@holdfast/contract/internal';
import type { DeadJobRow } from '../queries/query-statements.js';
import { payloadOf } from '../rows/columns.js';
import { newVersion } from '../rows/entry-rows.js';
import { errorIn } from '../rows/error-columns.js';
import { factsOf } from '../rows/job-facts.js';
import type { JobIds } from '../rows/job-ids.js';
import type { ContentRow, StoredJobRow } from '../rows/job-rows.js';
import type { Queries } from '../statements.js';
import { commitRows } from './commit-rows.js';

/** Payloads are copied in batches of about this size, to limit the memory that they take. */
const BATCH_BYTES = 4 * 1024 * 1024;

export interface DeathNoticeParts {
  readonly jobIds: JobIds;
  readonly retention: { readonly cached: Retention };
}

/**
 * Writes a death notice for each of these jobs that is dead, in the transaction that has just changed them. The keys
 * are new, so no stripe is locked.
 * @returns whether it wrote any
 */
export async function writeDeathNotices(
  queries: Queries,
  { jobIds, retention }: DeathNoticeParts,
  changed: readonly { readonly number: number; readonly waits_ms: number | null }[],
): Promise<boolean> {
  const numbers = changed.filter(({ waits_ms }) => waits_ms === null).map(({ number }) => number);
  const rows = numbers.length === 0 ? [] : await queries.run('deadJobs', [numbers]);
  if (rows.length === 0) return false;
  const version = newVersion();
  const create = async (writes: readonly EntryWrite[]) => {
    const { puts } = commitRows(writes, [], jobIds, version);
    await queries.run('reserveEntry', [puts[0]!]);
    await queries.run('createEntries', [puts]);
  };
  const notices = new Map(rows.map((row) => [row.number, noticeOf(row, jobIds, version)]));
  await create([...notices.values()]);
  for (const batch of copyBatches(rows.filter(({ queue }) => needsDeathCopies(retention.cached, queue)))) {
    const contents = await queries.run('endedContents', [batch]);
    await create(contents.flatMap((row) => copyOf(row, notices.get(row.number)!.key)));
  }
  return true;
}

function noticeOf(row: DeadJobRow, jobIds: JobIds, version: string): EntryWrite {
  const { queue, name, priority, attempts: attempt, max_attempts: maxAttempts, group_key: group } = row;
  const job = { id: jobIds.id(row.number), queue, name, priority, attempt, maxAttempts, ...(group && { group }) };
  const { error = { class: '', message: '' } } = errorIn({ ...row, error_stack: null });
  return deathEntry({ job: { ...job, enqueuedAtMs: row.enqueued_at_ms }, error }, row.updated_at_ms, version);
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
