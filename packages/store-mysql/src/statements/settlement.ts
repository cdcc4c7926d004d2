import type { Backoff } from '@holdfast/contract';
import { backoffMs } from '@holdfast/contract/internal';
import type { ExtendedLease, FailedLease, LeaseKey, LocatedRow, SettledRow } from '@holdfast/sql-store';
import { DEBOUNCED, markOf, withoutMark } from '@holdfast/sql-store/internal';
import { jobEvent, type NewEvent, writeEvents } from '../sql/event-writer.js';
import { insertRows } from '../sql/inserts.js';
import type { JobEnd } from '../sql/job-ends.js';
import {
  ATTEMPT_LIMIT,
  BY_TOKEN,
  deleteRows,
  entryColumns,
  type FreedRow,
  freeKeys,
  insertWaiting,
  type LeaseRow,
  ROW_COLUMNS,
  recordAttempts,
  STATE_ROWS,
  slices,
  type WaitingRow,
} from '../sql/job-tables.js';
import { LedgerEntry } from '../sql/ledger-entry.js';
import { endJobs } from '../sql/notices.js';
import { sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import { type Change, changeOf, type Moment, momentOf, type StatementContext } from '../sql/statement-context.js';
import { isCorrected } from './corrections.js';
import { isFollowed } from './followers.js';
import { tryLeases } from './lease-locks.js';

/** A lease row with the item that settles it. */
type Settling<Item extends LeaseKey> = LeaseRow & { readonly item: Item };

/** Locks and returns the live leases, in input order. */
async function liveLeases<Item extends LeaseKey>(
  db: StatementContext,
  items: readonly Item[],
): Promise<Settling<Item>[]> {
  const rows = new Map<number, LeaseRow>();
  const tokens = items.map(({ token }) => token).sort((one, other) => one - other);
  for (const slice of slices(tokens)) {
    const found = await db.rows<LeaseRow>(
      sql`select ${ROW_COLUMNS.lease} from hf.lease force index (primary)
        where token in (${slice}) order by token for update`,
    );
    for (const row of found) rows.set(row.token, row);
  }
  return items.flatMap((item) => {
    const row = rows.get(item.token);
    return row === undefined || row.number !== item.number ? [] : [{ ...row, item }];
  });
}

function settled(
  { number, token, queue_id, notice_tag }: LeaseRow,
  waitsMs: number | null,
  followed = false,
): SettledRow {
  const has_notice = waitsMs === null && notice_tag !== null;
  return { number, token, queue_id, waits_ms: waitsMs, is_followed: followed, has_notice };
}

function tokensOf(rows: readonly LeaseKey[]): number[] {
  return rows.map(({ token }) => token);
}

export const ack: Statement<'ack'> = {
  scope: 'transaction',
  async run(db, [items]) {
    const rows = await liveLeases(db, items);
    if (rows.length === 0) return [];
    const change = await changeOf(db);
    const ends = rows.map((job): JobEnd => ({ state: 'completed', job, result: job.item }));
    await endJobs(db, change, ends);
    await deleteRows(db, 'lease', tokensOf(rows), BY_TOKEN);
    const freed = await freeKeys(db, rows);
    await keepWindows(db, freed, change);
    const ledger = new LedgerEntry();
    for (const row of rows) {
      ledger.add(row.queue_id, 'total_completed');
      ledger.addJob(row, 'leased', -1);
      ledger.add(row.queue_id, 'completed');
    }
    await ledger.write(db, change);
    await writeEvents(
      db,
      change,
      rows.map((row) => jobEvent('completed', row)),
    );
    const followed = await isFollowed(db, freed);
    return rows.map((row) => settled(row, null, followed));
  },
};

/** `number` is assigned first, because each assignment sees the results of the earlier ones. */
const LATER_WINDOW = ` on duplicate key update
  number = if((values(until_ms), values(number)) > (until_ms, number), values(number), number),
  until_ms = greatest(until_ms, values(until_ms))`;

/** Opens the dedupe windows of completed jobs. If two jobs share a key, the window that ends later wins. */
async function keepWindows(db: StatementContext, freed: readonly FreedRow[], { atMs }: Moment): Promise<void> {
  const open = freed.filter(({ until_ms }) => until_ms > atMs);
  const windows = open.map(({ queue_id, dedupe_key, number, until_ms }) => ({
    queue_id,
    dedupe_key,
    number,
    until_ms,
  }));
  await insertRows(db, 'hf.key_window', windows, LATER_WINDOW);
}

interface RulesRow {
  readonly number: number;
  readonly cloned_from: number | null;
  readonly attempt_limit: number | null;
  readonly backoff_base_ms: number;
  readonly backoff_max_ms: number;
  readonly backoff_doubles: number;
  readonly backoff_jitter: Backoff['jitter'];
}

type ResolvedFailure = Settling<FailedLease> & {
  readonly state: 'scheduled' | 'dead' | 'cancelled';
  readonly retryAtMs: number;
};

/** Ends unsuccessful attempts. */
export const fail: Statement<'fail'> = {
  scope: 'transaction',
  async run(db, [items, outcome, unlessCorrected]) {
    const rows = await liveLeases(db, items);
    if (rows.length === 0 || (unlessCorrected && (await isCorrected(db, rows)))) return [];
    const change = await changeOf(db);
    const failures = await resolveFailures(db, rows, change);
    await recordFailures(db, failures, change, outcome);
    await deleteRows(db, 'lease', tokensOf(rows), BY_TOKEN);
    await countOrphanedLeases(db, rows, failures, change);
    const again = failures.filter(({ state }) => state === 'scheduled').map((row) => waiting(row, change));
    await insertWaiting(db, again, ({ run_at_ms }) => run_at_ms <= change.atMs);
    const ended = failures.filter(({ state }) => state !== 'scheduled');
    await endJobs(db, change, ended.map(endOf));
    const followed = await isFollowed(db, await freeKeys(db, ended));
    await countFailures(db, failures, change, outcome);
    await writeEvents(
      db,
      change,
      failures.flatMap((row) => [
        ...(outcome === 'leaseExpired' ? [failure(row, outcome)] : []),
        failure(row, endKind(row)),
      ]),
    );
    return failures.map((row) =>
      settled(row, row.state === 'scheduled' ? row.retryAtMs - change.atMs : null, followed),
    );
  },
};

/**
 * A rollback in the middle of an enqueue without a mark can leave a state row without a job. Its lease must end too, or
 * it would stay first among the overdue leases.
 */
async function countOrphanedLeases(
  db: StatementContext,
  rows: readonly LeaseRow[],
  failures: readonly ResolvedFailure[],
  moment: Moment,
) {
  const withJob = new Set(tokensOf(failures));
  const ledger = new LedgerEntry();
  for (const row of rows) if (!withJob.has(row.token)) ledger.addJob(row, 'leased', -1);
  await ledger.write(db, moment);
}

async function resolveFailures(
  db: StatementContext,
  rows: readonly Settling<FailedLease>[],
  { atMs }: Moment,
): Promise<ResolvedFailure[]> {
  const rules = new Map<number, RulesRow>();
  for (const slice of slices(rows.map(({ number }) => number))) {
    const found = await db.rows<RulesRow>(sql`
      select number, cloned_from, ${ATTEMPT_LIMIT}, backoff_base_ms, backoff_max_ms, backoff_doubles, backoff_jitter
      from hf.job j force index (primary) where number in (${slice})`);
    for (const row of found) rules.set(row.number, row);
  }
  return rows.flatMap((row) => {
    const rule = rules.get(row.number);
    return rule === undefined ? [] : [resolveFailure(db, row, rule, atMs)];
  });
}

function resolveFailure(
  db: StatementContext,
  row: Settling<FailedLease>,
  rule: RulesRow,
  atMs: number,
): ResolvedFailure {
  const { ending, retry_ms } = row.item;
  const isLast = rule.attempt_limit !== null && row.attempts >= rule.attempt_limit;
  const backoff: Backoff = {
    kind: rule.backoff_doubles === 1 ? 'exponential' : 'fixed',
    baseMs: rule.backoff_base_ms,
    maxMs: rule.backoff_max_ms,
    jitter: rule.backoff_jitter,
  };
  const retryMs = ending === 'delay' ? retry_ms : backoffMs(backoff, row.attempts, db.random);
  const state = ending === 'cancel' ? 'cancelled' : ending === 'dead' || isLast ? 'dead' : 'scheduled';
  const isHalfDone = rule.cloned_from === DEBOUNCED && markOf(row.group_position) === 'working';
  const group_position = state === 'dead' && !isHalfDone ? withoutMark(row.group_position) : row.group_position;
  return { ...row, state, group_position, retryAtMs: atMs + retryMs };
}

async function recordFailures(
  db: StatementContext,
  failures: readonly ResolvedFailure[],
  { atMs }: Moment,
  outcome: 'failed' | 'leaseExpired',
): Promise<void> {
  const ends = new Map(failures.map((row) => [row.token, row]));
  await recordAttempts(db, failures, atMs, ({ token }) => {
    const { state, item } = ends.get(token)!;
    const { error_class, error_message, error_stack, error_details } = item;
    return {
      outcome: state === 'cancelled' ? 'cancelled' : outcome,
      error_class,
      error_message,
      error_stack,
      error_details,
    };
  });
  if (outcome !== 'leaseExpired') return;
  const expiries = failures.map(({ number, queue_id, name, worker, attempts, lease_ms, deadline_ms, state, item }) => ({
    number,
    queue_id,
    name,
    worker,
    attempt: attempts,
    at_ms: atMs,
    late_ms: item.late_ms,
    renewed_at_ms: deadline_ms - lease_ms,
    then_state: state,
  }));
  await insertRows(db, 'hf.lease_expiry', expiries);
}

/** A retry keeps its rank. */
function waiting(row: ResolvedFailure, change: Change): WaitingRow {
  return { ...row, ...entryColumns(change), run_at_ms: row.retryAtMs, expires_at_ms: null };
}

function endOf(job: ResolvedFailure): JobEnd {
  return job.state === 'dead' ? { state: 'dead', job, error: job.item } : { state: 'cancelled', job, cause: 'handler' };
}

async function countFailures(
  db: StatementContext,
  failures: readonly ResolvedFailure[],
  moment: Moment,
  outcome: string,
): Promise<void> {
  const ledger = new LedgerEntry();
  for (const row of failures) {
    const { queue_id, state, retryAtMs } = row;
    ledger.addJob(row, 'leased', -1);
    if (state !== 'cancelled') ledger.add(queue_id, 'total_failed');
    if (outcome === 'leaseExpired') ledger.add(queue_id, 'total_expired');
    if (state === 'dead') ledger.add(queue_id, 'total_dead');
    if (state !== 'scheduled') ledger.add(queue_id, state);
    else ledger.addJob(row, retryAtMs <= moment.atMs ? 'ready' : 'scheduled');
  }
  await ledger.write(db, moment);
}

function endKind({ state }: ResolvedFailure): string {
  return state === 'scheduled' ? 'retried' : state;
}

function failure(row: ResolvedFailure, kind: string): NewEvent {
  const { attempts, worker, item } = row;
  const { error_class, error_message } = item;
  return { ...jobEvent(kind, row), attempt: attempts, worker, error_class, error_message };
}

/** Returns jobs to their queue without counting the attempt. */
export const release: Statement<'release'> = {
  scope: 'transaction',
  async run(db, [items, unlessCorrected]) {
    const rows = await liveLeases(db, items);
    if (rows.length === 0 || (unlessCorrected && (await isCorrected(db, rows)))) return [];
    const change = await changeOf(db);
    await recordAttempts(db, rows, change.atMs, () => ({ outcome: 'released' }));
    await deleteRows(db, 'lease', tokensOf(rows), BY_TOKEN);
    const again = rows.map((row) => ({
      ...row,
      ...entryColumns(change),
      attempts: row.attempts - 1,
      run_at_ms: change.atMs + row.item.delay_ms,
      expires_at_ms: null,
    }));
    await insertWaiting(db, again, ({ run_at_ms }) => run_at_ms <= change.atMs);
    const ledger = new LedgerEntry();
    for (const row of again) {
      ledger.add(row.queue_id, 'leased', -1);
      ledger.addJob(row, row.item.delay_ms > 0 ? 'scheduled' : 'ready');
    }
    await ledger.write(db, change);
    return rows.map((row) => ({ ...settled(row, row.item.delay_ms), at_ms: change.atMs }));
  },
};

/** The new deadline counts from now. Deadlines are not indexed, so the update touches no index. */
export const extend: Statement<'extend'> = {
  scope: 'transaction',
  async run(db, [items]) {
    const tried = await tryLeases(db, items);
    const rows = tried.filter((row) => !row.is_locked);
    if (rows.length === 0) return tried;
    const { atMs } = await momentOf(db);
    const alike = new Map<string, ExtendedLease[]>();
    for (const row of rows) {
      const name = `${row.lease_ms} ${row.times}`;
      alike.set(name, [...(alike.get(name) ?? []), row]);
    }
    for (const group of alike.values()) {
      const { lease_ms, times } = group[0]!;
      for (const slice of slices(tokensOf(group))) {
        await db.rows(sql`
          update hf.lease force index (primary)
          set lease_ms = ${lease_ms}, deadline_ms = ${atMs + lease_ms}, extensions = extensions + ${times} where token in (${slice})`);
      }
    }
    return tried;
  },
};

/** The queue and state of each job, which explain why a settlement or an action skipped it. */
export const locate: Statement<'locate'> = {
  scope: 'autocommit',
  async run(db, [numbers]) {
    const seen = await locateIn(db, numbers);
    if (db.latest === undefined) return seen;
    // An application's transaction can complete jobs itself. For any other state, the committed data is newer.
    const own = new Map(seen.filter(({ state }) => state === 'completed').map((row) => [row.number, row]));
    const latest = (await locateIn(db.latest, numbers)).filter(({ number }) => !own.has(number));
    return [...own.values(), ...latest];
  },
};

async function locateIn(db: StatementContext, numbers: readonly number[]): Promise<LocatedRow[]> {
  const rows: LocatedRow[] = [];
  for (const slice of slices(numbers)) {
    rows.push(
      ...(await db.rows<LocatedRow>(sql`
        select j.number, q.name as queue, e.token, e.attempts, s.suspended_run_at_ms, s.keyed,
          case when r.number is not null then 'ready' when s.number is not null then 'scheduled'
            when l.number is not null then 'leased' else e.state end as state
        from hf.job j force index (primary) straight_join hf.queue q on q.id = j.queue_id ${STATE_ROWS}
        where j.number in (${slice})`)),
    );
  }
  return rows.map((row) => ({ ...row, keyed: Number(row.keyed) === 1 }));
}
