import type { JobDetail } from '@holdfast/contract';
import { type CompletedLease, type FailedLease, runAtOf } from '@holdfast/sql-store';
import { insertNumbered, insertRows, type NewRow } from './inserts.js';
import { BY_END, commonColumns, deleteRows, type EndedRow, type LeaseRow, type LiveRow, slices } from './job-tables.js';
import { sql } from './sql-text.js';
import type { Change, StatementContext } from './statement-context.js';

export type Failure = Pick<FailedLease, 'error_class' | 'error_message' | 'kind' | 'kind_message' | 'kind_frame'>;

/** A live job and its outcome. */
export type JobEnd =
  | { readonly state: 'completed'; readonly job: LeaseRow; readonly result: CompletedLease }
  | { readonly state: 'dead'; readonly job: LiveRow; readonly error: Failure }
  | { readonly state: 'cancelled'; readonly job: LiveRow; readonly cause: NonNullable<JobDetail['cancelCause']> };

/**
 * Inserts jobs into `ended` in order, and the dead ones into their dead groups.
 * @returns the end numbers, or none if no job is dead or has a notice tag, because reading them costs a statement
 */
export async function insertEnds(db: StatementContext, change: Change, ends: readonly JobEnd[]): Promise<number[]> {
  const rows = ends.map((end) => endedRow(end, change));
  if (!ends.some(({ state, job }) => state === 'dead' || job.notice_tag !== null)) {
    await insertRows(db, 'hf.ended', rows);
    return [];
  }
  const endNumbers = await insertNumbered(db, 'hf.ended', rows);
  const deaths = ends.flatMap((end, index) =>
    end.state === 'dead' ? [{ ...end, endNumber: endNumbers[index]! }] : [],
  );
  await joinDeadGroups(db, deaths, change.atMs);
  return endNumbers;
}

function endedRow(end: JobEnd, { atMs, changedIn }: Change): NewRow {
  const { number, queue_id, name, priority, attempts } = end.job;
  const acked = end.state === 'completed' ? end : undefined;
  return {
    number,
    queue_id,
    name,
    priority,
    attempts,
    ...commonColumns(end.job),
    run_at_ms: runAtOf(end.job),
    ended_at_ms: atMs,
    changed_in: changedIn,
    state: end.state,
    cancel_cause: end.state === 'cancelled' ? end.cause : null,
    result_text: acked?.result.result_text ?? null,
    result_bytes: acked?.result.result_bytes ?? null,
    result_size: acked?.result.result_size ?? 0,
    token: acked?.job.token ?? null,
    worker: acked?.job.worker ?? null,
    leased_at_ms: acked?.job.leased_at_ms ?? null,
  };
}

/** Fingerprints are locked in a fixed order, so that two calls cannot deadlock on them. */
async function joinDeadGroups(
  db: StatementContext,
  dead: readonly { readonly job: LiveRow; readonly error: Failure; readonly endNumber: number }[],
  atMs: number,
): Promise<void> {
  const kinds = new Map(
    dead.map(({ error: { kind, error_class, kind_message, kind_frame } }) => [
      kind,
      { kind, error_class, message: kind_message, frame: kind_frame },
    ]),
  );
  const inOrder = [...kinds.values()].sort((one, other) => (one.kind < other.kind ? -1 : 1));
  await insertRows(db, 'hf.death_kind', inOrder, ' on duplicate key update kind = kind');
  const deaths = dead.map(({ job: { number, queue_id, name, group_key, group_position }, error, endNumber }) => ({
    number,
    kind: error.kind,
    queue_id,
    name,
    group_key,
    group_position,
    end_number: endNumber,
    died_at_ms: atMs,
  }));
  await insertDeaths(db, deaths);
}

/** Adds each job's dedupe key, or '' if it has none. In the rows of earlier releases, that column is null. */
export async function insertDeaths(db: StatementContext, deaths: readonly NewRow[]): Promise<void> {
  for (const slice of slices(deaths)) {
    const numbers = slice.map(({ number }) => Number(number));
    const keyed = await db.rows<{ number: number; dedupe_key: string }>(sql`
      select number, dedupe_key from hf.job force index (primary) where number in (${numbers}) and dedupe_key is not null`);
    const keys = new Map(keyed.map(({ number, dedupe_key }) => [number, dedupe_key]));
    const rows = slice.map((row, index) => ({ ...row, dedupe_key: keys.get(numbers[index]!) ?? '' }));
    await insertRows(db, 'hf.death', rows);
  }
}

/** Deletes jobs from `ended` and from their dead groups. */
export async function deleteEnds(db: StatementContext, rows: readonly EndedRow[]): Promise<void> {
  const endNumbers = rows.map(({ end_number }) => end_number);
  await deleteRows(db, 'ended', endNumbers, BY_END);
  const dead = rows.filter(({ state }) => state === 'dead').map(({ number }) => number);
  await deleteRows(db, 'death', dead);
}

/** A row of `ended` that only uses up an end number, and is deleted at once. */
export const NO_END = {
  number: 0,
  queue_id: 0,
  name: '',
  priority: 0,
  attempts: 0,
  run_at_ms: 0,
  changed_in: 0,
  state: 'cancelled',
  ended_at_ms: 0,
};

/** Draws increasing end numbers. Only an insert advances the counter. */
export async function drawEndNumbers(db: StatementContext, count: number): Promise<number[]> {
  const endNumbers = await insertNumbered(db, 'hf.ended', new Array<NewRow>(count).fill(NO_END));
  await deleteRows(db, 'ended', endNumbers, BY_END);
  return endNumbers;
}
