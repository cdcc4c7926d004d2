import { LIMITS_NAMESPACE } from '@holdfast/contract/internal';
import type {
  GroupCountRow,
  GroupFactsRow,
  GroupHeadRow,
  GroupRequest,
  LeaseCountRow,
  LeasesRequest,
  NamedGroup,
  ScopeRow,
} from '@holdfast/sql-store';
import { together } from '@holdfast/sql-store/internal';
import { deleteKeys, forgetWhere } from '../sql/batch-deletes.js';
import { givenRows, TEXT } from '../sql/given-rows.js';
import { insertRows, updating } from '../sql/inserts.js';
import { BY_ID, deleteRows } from '../sql/job-tables.js';
import { atMost, joined, SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import type { StatementContext } from '../sql/statement-context.js';
import { wakeGroups } from '../sql/wakeups.js';
import { firstReady, numbersIn } from './lanes.js';

/** The tables in which a group's members can be, each with its index on the group. */
const MEMBERS = [
  { state: 'ready', from: sql`hf.ready x force index (ready_position)` },
  { state: 'scheduled', from: sql`hf.scheduled x force index (scheduled_position)` },
  { state: 'leased', from: sql`hf.lease x force index (lease_group)` },
  { state: 'dead', from: sql`hf.death x force index (death_position)` },
] as const;

/** The rows as `g`, each joined to its queue `q`. */
function namedGroups(rows: readonly LeasesRequest[], columns = {}): SqlText {
  return sql`${givenRows(rows, { queue: TEXT, group_key: TEXT, ...columns })} left join hf.queue q on q.name = g.queue`;
}

export const limitFacts: Statement<'limitFacts'> = {
  scope: 'autocommit',
  async run(db, [{ leases, groups, scopeKeys, entryKeys }]) {
    const [counts, facts, keys] = await together(
      db,
      () => countLeases(db, leases),
      () => readGroups(db, groups),
      () => readKeys(db, scopeKeys, entryKeys),
    );
    return [{ leases: counts, groups: facts, ...keys }];
  },
};

async function countLeases(db: StatementContext, requests: readonly LeasesRequest[]): Promise<LeaseCountRow[]> {
  if (requests.length === 0) return [];
  const count = (isInGroup: SqlText) => sql`(
    select concat_ws(' ', count(*), min(l.token)) from hf.lease l force index (lease_group)
    where l.queue_id = q.id and ${isInGroup})`;
  // The limit keeps the server from merging the derived table, and from counting twice.
  const rows = await db.rows<{ counted: string; number: number | null }>(sql`
    select c.counted, (select number from hf.lease where token = cast(substring_index(c.counted, ' ', -1) as signed)) as number
    from (
      select g.ord, if(g.group_key is null, ${count(sql`true`)}, ${count(sql`l.group_key = g.group_key`)}) as counted
      from ${namedGroups(requests)} ${atMost(requests.length)}) c order by c.ord`);
  return rows.map(({ counted, number }) => {
    const [leased = 0, token = null] = numbersIn(counted);
    return { leased, token, number };
  });
}

async function readGroups(db: StatementContext, requests: readonly GroupRequest[]): Promise<GroupFactsRow[]> {
  if (requests.length === 0) return [];
  const candidates = requests.every(({ members }) => members === 'none') ? [] : MEMBERS;
  const columns = candidates.map(
    ({ state, from }, index) => sql`if(g.members ${state === 'dead' ? sql`= 'liveAndDead'` : sql`<> 'none'`}, (
      select concat_ws(' ', x.group_position, x.number, ${state === 'ready' ? sql`x.priority` : sql`0`},
        (select j.enqueued_at_ms from hf.job j where j.number = x.number))
      from ${from} where x.queue_id = q.id and x.group_key = g.group_key
      order by x.queue_id, x.group_key, x.group_position, x.number limit 1), null) as ${new SqlText(`head_${index}`)}`,
  );
  const first = sql`${firstReady(sql`q.id`, sql`g.group_key`)} as first_job`;
  const rows = await db.rows<Record<string, string | null>>(
    sql`select ${joined([first, ...columns], ', ')} from ${namedGroups(requests, { members: 'varchar(16)' })} order by g.ord`,
  );
  return rows.map((row) => ({ priority: numbersIn(row.first_job ?? null)[0] ?? null, head: headOf(row) }));
}

function headOf(row: Readonly<Record<string, string | null>>): GroupHeadRow | null {
  const members = MEMBERS.flatMap(({ state }, index) => {
    const [position, number = 0, priority = 0, enqueued_at_ms = 0] = numbersIn(row[`head_${index}`] ?? null);
    return position === undefined ? [] : [{ position, number, state, priority, enqueued_at_ms }];
  });
  return members.sort((one, other) => one.position - other.position)[0] ?? null;
}

/** Reads the time, the scopes and the entries in one query. */
async function readKeys(db: StatementContext, scopeKeys: readonly string[], entryKeys: readonly string[]) {
  // No key is empty, and `in` needs at least one.
  const keys = ['', ...entryKeys].map((key) => Buffer.from(key));
  const rows = await db.rows<ScopeRow & { readonly kind: number }>(sql`
    select 1 as kind, scope_key, starts, line, held_at_ms, held_until_ms, expires_at_ms
    from hf.limit_scope force index (primary) where scope_key in (${['', ...scopeKeys]})
    union all select 2, null, value, hex(entry_key), null, null, null from hf.entry force index (primary)
    where namespace = ${Buffer.from(LIMITS_NAMESPACE)} and entry_key in (${keys})
    union all select 3, null, null, null, null, null, ${db.now}`);
  const ofKind = (wanted: number) => rows.filter(({ kind }) => kind === wanted);
  return {
    scopes: ofKind(1),
    entries: ofKind(2).map(({ starts, line }) => ({ entry_key: Buffer.from(line, 'hex').toString(), value: starts })),
    at_ms: ofKind(3)[0]!.expires_at_ms,
  };
}

function upsert(db: StatementContext, table: string, rows: readonly object[] = []): Promise<void> {
  return insertRows(
    db,
    table,
    rows.map((row) => ({ ...row })),
    updating(Object.keys(rows[0] ?? {})),
  );
}

export const saveLimits: Statement<'saveLimits'> = {
  scope: 'transaction',
  async run(db, [{ lanes, emptyLanes = [], turns, scopes, handledWakeups = [], wakeups = [], revision }]) {
    await upsert(db, 'hf.lane', lanes);
    await deleteKeys(db, 'lane', emptyLanes);
    await upsert(db, 'hf.lane_turns', turns);
    await upsert(db, 'hf.limit_scope', scopes);
    await deleteRows(
      db,
      'wakeup',
      handledWakeups.map(({ id }) => id),
      BY_ID,
    );
    await wakeNamedGroups(db, wakeups);
    if (revision !== undefined) await upsert(db, 'hf.limit_revision', [{ one: 1, revision }]);
    return [];
  },
};

async function wakeNamedGroups(db: StatementContext, groups: readonly NamedGroup[]): Promise<void> {
  if (groups.length === 0) return;
  const rows = await db.rows<{ queue_id: number; group_key: string }>(
    sql`select q.id as queue_id, g.group_key from ${namedGroups(groups)} where q.id is not null order by g.ord`,
  );
  await wakeGroups(db, rows);
}

export const limitRevision: Statement<'limitRevision'> = {
  scope: 'autocommit',
  run: (db) => db.rows(sql`select revision from hf.limit_revision`),
};

export const forgetScopes: Statement<'forgetScopes'> = forgetWhere(
  'limit_scope',
  ({ now }) => sql`expires_at_ms <= ${now}`,
);

export const leaseGroups: Statement<'leaseGroups'> = {
  scope: 'autocommit',
  run: (db, [leases]) =>
    db.rows(sql`
      select l.number, l.token, q.name as queue, l.group_key, l.cost, l.leased_at_ms
      from hf.lease l force index (primary) straight_join hf.queue q on q.id = l.queue_id
      where l.token in (${leases.map(({ token }) => token)})`),
};

export const groupCounts: Statement<'groupCounts'> = {
  scope: 'autocommit',
  run(db, [queueId, prefix, withDead, onlyDeadHeads, limit]) {
    const matches = sql`x.queue_id = ${queueId} and x.group_key like ${`${prefix.replace(/[!%_]/g, '!$&')}%`} escape '!'`;
    const dead = sql`(select distinct x.group_key from ${MEMBERS[3].from} where ${matches}) d straight_join`;
    const branches = MEMBERS.filter(({ state }) => withDead || state !== 'dead').map(
      ({ state, from }) => sql`
        select x.group_key, ${state} as state, count(*) as count, min(x.group_position) as first_position
        from ${onlyDeadHeads ? sql`${dead} ${from} on x.queue_id = ${queueId} and x.group_key = d.group_key` : sql`${from} where ${matches}`}
        group by x.group_key`,
    );
    const isHeld = sql`min(first_position) = min(if(state = 'dead', first_position, null))`;
    return db.rows<GroupCountRow>(sql`
      select m.*, count(*) over () as total from (
        select group_key, cast(sum(if(state in ('ready', 'scheduled'), count, 0)) as signed) as waiting,
          cast(sum(if(state = 'leased', count, 0)) as signed) as leased
        from (${joined(branches, ' union all ')}) c group by group_key having ${onlyDeadHeads ? isHeld : sql`true`}) m
      order by group_key = ${prefix} desc, waiting desc, group_key ${atMost(limit)}`);
  },
};
