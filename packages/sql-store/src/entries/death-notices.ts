import { deathEntry } from '@holdfast/contract/internal';
import { newVersion } from '../rows/entry-rows.js';
import type { JobIds } from '../rows/job-ids.js';
import type { Queries } from '../statements.js';
import { commitRows } from './commit-rows.js';

/**
 * Writes a death notice for each of these jobs that is dead, in the transaction that has just changed them. The keys
 * are new, so no stripe is locked.
 * @returns whether it wrote any
 */
export async function writeDeathNotices(
  queries: Queries,
  jobIds: JobIds,
  changed: readonly { readonly number: number; readonly waits_ms: number | null }[],
): Promise<boolean> {
  const numbers = changed.filter(({ waits_ms }) => waits_ms === null).map(({ number }) => number);
  const rows = numbers.length === 0 ? [] : await queries.run('deadJobs', [numbers]);
  if (rows.length === 0) return false;
  const version = newVersion();
  const writes = rows.map((row) => {
    const { queue, name, priority, attempts: attempt, max_attempts: maxAttempts, group_key: group } = row;
    const job = { id: jobIds.id(row.number), queue, name, priority, attempt, maxAttempts, ...(group && { group }) };
    const error = { class: row.error_class ?? '', message: row.error_message ?? '' };
    return deathEntry({ job: { ...job, enqueuedAtMs: row.enqueued_at_ms }, error }, row.updated_at_ms, version);
  });
  const { puts } = commitRows(writes, [], jobIds, version);
  await queries.run('reserveEntry', [puts[0]!]);
  await queries.run('createEntries', [puts]);
  return true;
}
