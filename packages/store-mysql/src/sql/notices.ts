import { NOTICES_NAMESPACE, type Notice, noticeKey, noticeValue } from '@holdfast/contract/internal';
import { newVersion, resultIn } from '@holdfast/sql-store';
import { countCommits } from './entry-ledger.js';
import { insertRows } from './inserts.js';
import { drawEndNumbers, insertEnds, type JobEnd } from './job-ends.js';
import type { LiveRow } from './job-tables.js';
import type { Change, Moment, StatementContext } from './statement-context.js';

/** A change that is reported if the job has a notice tag. */
export type NoticedChange =
  JobEnd | { readonly state: 'removed' | 'revived'; readonly job: Pick<LiveRow, 'notice_tag'> };

/** Like `insertEnds`, and writes the notices of the jobs under their end numbers. */
export async function endJobs(db: StatementContext, change: Change, ends: readonly JobEnd[]): Promise<void> {
  await insertNotices(db, change, ends, await insertEnds(db, change, ends));
}

/** Writes notices under new end numbers, in order. The jobs must be locked, so that each job's notices sort by time. */
export async function writeNotices(
  db: StatementContext,
  moment: Moment,
  changes: readonly NoticedChange[],
): Promise<void> {
  const tagged = changes.filter(({ job }) => job.notice_tag !== null);
  await insertNotices(db, moment, tagged, await drawEndNumbers(db, tagged.length));
}

async function insertNotices(
  db: StatementContext,
  { atMs }: Moment,
  changes: readonly NoticedChange[],
  endNumbers: readonly number[],
): Promise<void> {
  const entries = changes.flatMap((change, index) => {
    const tag = change.job.notice_tag;
    if (tag === null) return [];
    const value = noticeValue(noticeOf(change, tag, atMs));
    const key = { namespace: NOTICES_NAMESPACE, entry_key: noticeKey(endNumbers[index]!) };
    return [{ ...key, value, value_size: Buffer.byteLength(value), version: newVersion(), job_numbers: '' }];
  });
  await insertRows(db, 'hf.entry', entries);
  await countCommits(db, entries);
}

function noticeOf(change: NoticedChange, tag: string, atMs: number): Notice {
  if (change.state === 'completed') return { tag, atMs, event: 'completed', ...resultIn(change.result) };
  if (change.state !== 'dead') return { tag, atMs, event: change.state };
  return { tag, atMs, event: 'dead', error: { class: change.error.error_class, message: change.error.error_message } };
}
