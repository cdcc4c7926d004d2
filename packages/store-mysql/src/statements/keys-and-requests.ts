import type { JobState } from '@holdfast/contract';
import { UNTIL_DELETED_MS } from '@holdfast/contract/internal';
import type { KeyHolderRow, KeyRow, Statements } from '@holdfast/sql-store';
import type { EndedHolderColumns } from '@holdfast/sql-store/internal';
import { forgetWhere } from '../sql/batch-deletes.js';
import { updating } from '../sql/inserts.js';
import { ANY_OF_MAX, anyOf, ENDED_SIZE, STATE_ROWS, slices } from '../sql/job-tables.js';
import { joined, SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import { execute, type StatementContext, unlessRolledBack } from '../sql/statement-context.js';

/** `key` is a reserved word. */
const KEY = new SqlText('`key`');

/**
 * The keys are locked, so no job can take one, but a holder can still end. An application's transaction may read an old
 * snapshot, so its view is compared with the committed data, and a locking read resolves differences.
 */
export const keyHolders: Statement<'keyHolders'> = {
  scope: 'autocommit',
  async run(db, [keys]) {
    const seen = await holdersOf(db, keys);
    if (db.latest === undefined) return seen;
    const latest = new Map((await holdersOf(db.latest, keys)).map((row) => [row.number, row]));
    const own = new Map(seen.map((row) => [row.number, row]));
    const unsure = [...new Set([...own.keys(), ...latest.keys()])].filter(
      (number) => !own.has(number) || !latest.has(number),
    );
    const live = await liveOf(db, unsure);
    const sure = [...own.keys()].filter((number) => latest.has(number));
    return [...sure, ...live]
      .sort((one, other) => one - other)
      .map((number) => newerOf(own.get(number), latest.get(number)));
  },
};

/**
 * A commit in the middle of an enqueue can leave a holder row without a live job, which would block its key forever.
 */
const IS_LIVE = sql`coalesce(r.number, s.number, l.number) is not null`;

/** The job that job `j` with scheduled row `s` follows. */
export const FOLLOWS = sql`case when s.keyed = 1 and s.suspended_run_at_ms is not null then (
  select max(h.number) from hf.key_holder h force index (holder_of_key)
  where h.queue_id = j.queue_id and h.dedupe_key = j.dedupe_key and h.number < j.number) end`;

/** Whether the job with ready row `r` or scheduled row `s` is past its expiry. */
function isExpired({ now }: StatementContext): SqlText {
  return sql`coalesce(r.expires_at_ms, s.expires_at_ms) <= ${now}`;
}

export async function holdersOf(db: StatementContext, keys: readonly KeyRow[]): Promise<KeyHolderRow[]> {
  const rows: KeyHolderRow[] = [];
  for (const slice of slices(keys, ANY_OF_MAX)) {
    const pairs = slice.map(({ queue_id, key }) => sql`(k.queue_id = ${queue_id} and k.dedupe_key = ${key})`);
    rows.push(
      ...(await db.rows<KeyHolderRow>(sql`
        select k.queue_id, k.dedupe_key as ${KEY}, k.number, l.token, s.suspended_run_at_ms,
          ${isExpired(db)} as is_expired,
          coalesce(r.debounced_since_ms, s.debounced_since_ms) as debounced_since_ms,
          coalesce(r.group_key, s.group_key) as group_key,
          coalesce(r.group_position, s.group_position, l.group_position) as group_position, k.until_ms,
          case when r.number is not null then 'ready' when s.number is not null then 'scheduled' else 'leased' end as state
        from hf.key_holder k force index (holder_of_key) left join hf.ready r force index (ready_number) on r.number = k.number
          left join hf.scheduled s force index (primary) on s.number = k.number
          left join hf.lease l force index (lease_number) on l.number = k.number
        where ${anyOf(pairs)} and ${IS_LIVE} order by k.number`)),
    );
  }
  return rows.map((row) => ({ ...row, is_expired: Number(row.is_expired) === 1 }));
}

/** A locking read, which sees both the latest commits and the transaction's own changes. */
async function liveOf(db: StatementContext, numbers: readonly number[]): Promise<number[]> {
  if (numbers.length === 0) return [];
  const rows = await db.rows<{ number: number }>(sql`
    select number from hf.key_holder force index (primary) where number in (${numbers}) order by number lock in share mode`);
  return rows.map(({ number }) => number);
}

/** For `leased`, the committed state wins. Between waiting states, the transaction's own view wins. */
function newerOf(own: KeyHolderRow | undefined, latest: KeyHolderRow | undefined): KeyHolderRow {
  const one = own ?? latest;
  if (one === undefined) throw new Error('A dedupe key is held by an unknown job.');
  if (own === undefined || latest === undefined) return one;
  if (own.state === 'leased' || latest.state === 'leased') return latest;
  // Either view can miss a replacement that has put off the expiry. The job may have been marked since the snapshot.
  return own.is_expired ? latest : { ...own, group_position: latest.group_position ?? null };
}

interface WindowRow extends KeyRow {
  readonly number: number;
  readonly until_ms: number;
}

interface WindowJob extends EndedHolderColumns {
  readonly number: number;
  readonly queue_id: number;
  readonly name: string;
  readonly state: JobState;
  readonly is_expired: number | null;
}

export const keyWindows: Statement<'keyWindows'> = {
  scope: 'autocommit',
  async run(db, [keys]) {
    const windows = await currentWindows(db, keys);
    // The committed state wins. Only the transaction's own jobs are missing from it.
    const found = [...(await jobsOf(db, windows)), ...(db.latest ? await jobsOf(db.latest, windows) : [])];
    const jobs = new Map(found.map((job) => [job.number, job]));
    return windows.flatMap((window) => {
      const job = jobs.get(window.number);
      const is_until_deleted = window.until_ms === UNTIL_DELETED_MS;
      const is_expired = is_until_deleted && Number(job?.is_expired) === 1;
      const hasJob = job?.queue_id === window.queue_id && (is_expired || job.state !== 'cancelled');
      return hasJob || !is_until_deleted ? { state: null, ...job, ...window, is_until_deleted, is_expired } : [];
    });
  },
};

async function currentWindows(db: StatementContext, keys: readonly KeyRow[]): Promise<WindowRow[]> {
  const seen = await windowsOf(db, keys);
  if (db.latest === undefined) return seen;
  const nameOf = ({ queue_id, key }: KeyRow) => JSON.stringify([queue_id, key]);
  const own = new Map(seen.map((row) => [nameOf(row), row]));
  const latest = new Map((await windowsOf(db.latest, keys)).map((row) => [nameOf(row), row]));
  const isUnsure = (key: KeyRow) => own.get(nameOf(key))?.number !== latest.get(nameOf(key))?.number;
  const sure = seen.filter((row) => !isUnsure(row));
  return [...sure, ...(await windowsOf(db, keys.filter(isUnsure), 'locked'))];
}

async function jobsOf(db: StatementContext, windows: readonly WindowRow[]): Promise<WindowJob[]> {
  const jobs: WindowJob[] = [];
  for (const slice of slices(windows.map(({ number }) => number))) {
    jobs.push(
      ...(await db.rows<WindowJob>(sql`
        select j.number, j.queue_id, j.name, (select name from hf.queue where id = j.queue_id) as queue, e.group_key,
          ${ENDED_SIZE} as size, e.ended_at_ms, ${db.now} as at_ms, ${isExpired(db)} as is_expired,
          case when ${isExpired(db)} then 'cancelled'
          when r.number is not null then 'ready' when s.number is not null then 'scheduled'
          else coalesce(e.state, 'leased') end as state
        from hf.job j force index (primary) ${STATE_ROWS}
        where j.number in (${slice})`)),
    );
  }
  return jobs;
}

async function windowsOf(
  db: StatementContext,
  keys: readonly KeyRow[],
  how: 'plain' | 'locked' = 'plain',
): Promise<WindowRow[]> {
  const rows: WindowRow[] = [];
  for (const slice of slices(keys, ANY_OF_MAX)) {
    const pairs = slice.map(({ queue_id, key }) => sql`(w.queue_id = ${queue_id} and w.dedupe_key = ${key})`);
    rows.push(
      ...(await db.rows<WindowRow>(sql`
        select w.queue_id, w.dedupe_key as ${KEY}, abs(w.number) as number, w.until_ms
        from hf.key_window w force index (primary)
        where w.until_ms > ${db.now} and ${anyOf(pairs)} ${how === 'locked' ? sql`lock in share mode` : sql``}`)),
    );
  }
  return rows;
}

/** Requests are immutable, so a match in either view is valid. */
export const findRequests: Statement<'findRequests'> = {
  scope: 'autocommit',
  async run(db, [ids, keptMs]) {
    const find = (view: StatementContext) =>
      view.rows<Statements['findRequests']['row']>(sql`
        select id, fingerprint, answer from hf.request force index (primary)
        where id in (${ids}) and at_ms > ${view.now} - ${keptMs}`);
    const seen = await find(db);
    return seen.length === ids.length || db.latest === undefined ? seen : [...(await find(db.latest)), ...seen];
  },
};

export const keepRequests: Statement<'keepRequests'> = {
  scope: 'transaction',
  async run(db, [requests]) {
    const rows = requests.map(
      ({ id, fingerprint, jobs, answer }) =>
        sql`(${unlessRolledBack(db, id)}, ${fingerprint}, ${db.now}, ${jobs}, ${answer})`,
    );
    const overwrite = new SqlText(updating(['fingerprint', 'at_ms', 'jobs', 'answer']));
    await execute(
      db,
      sql`insert into hf.request (id, fingerprint, at_ms, jobs, answer) values ${joined(rows, ', ')}${overwrite}`,
    );
    return [];
  },
};

export const forgetRequests: Statement<'forgetRequests'> = forgetWhere(
  'request',
  ({ now }, [keptMs]) => sql`at_ms <= ${now} - ${keptMs}`,
);

export const forgetWindows: Statement<'forgetWindows'> = forgetWhere(
  'key_window',
  ({ now }) => sql`until_ms <= ${now}`,
);

export const jobIdentity: Statement<'jobIdentity'> = {
  scope: 'autocommit',
  run: (db, [number]) =>
    db.rows(sql`
      select enqueued_at_ms as at_ms, name, payload_text, payload_bytes from hf.job
      where number = ${unlessRolledBack(db, number)}`),
};
