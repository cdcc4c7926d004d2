import { STORE_LIMITS } from '@holdfast/contract/internal';
import type { WholeGroupRow } from '@holdfast/sql-store/internal';
import { atMost, joined, SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import type { StatementContext } from '../sql/statement-context.js';
import { likeAny } from './job-queries.js';

/** Fingerprints per batch. */
const KINDS_MAX = 500;

/** Counts dead jobs at query time, which is affordable because retention limits their number. */
export const deaths: Statement<'deaths'> = {
  scope: 'snapshot',
  async run(db, [queueId, name, errorClass, page = {}]) {
    const { fingerprints, patterns, firstDeadFromMs = 0, lastDeadFromMs = 0, after, limit } = page;
    if (fingerprints?.length === 0) return [];
    const scope = await scopeOf(db, queueId === null ? [] : [queueId], name);
    const text = sql`concat(error_class, ': ', message, ' ', coalesce(frame, ''))`;
    const conditions = [
      scope,
      ...(fingerprints ? [sql`kind in (${fingerprints})`] : []),
      ...(errorClass === null ? [] : [sql`kind in (select kind from hf.death_kind where error_class = ${errorClass})`]),
      ...(patterns ? [sql`kind in (select kind from hf.death_kind where ${likeAny(text, patterns)})`] : []),
    ];
    const groups = await db.rows<Omit<WholeGroupRow, 'queues' | 'names'>>(sql`
      select straight_join p.kind as fingerprint, jobs as count, first_at_ms, last_at_ms, total, error_class, message, frame
      from (
        select * from (
          select g.*, count(*) over () as total from (
            select kind, count(*) as jobs, min(died_at_ms) as first_at_ms, max(died_at_ms) as last_at_ms
            from hf.death where ${joined(conditions, ' and ')}
            group by kind having first_at_ms >= ${firstDeadFromMs} and last_at_ms >= ${lastDeadFromMs}) g) m
        where ${after ? sql`jobs < ${after.count} or (jobs = ${after.count} and kind > ${after.fingerprint})` : true}
        order by jobs desc, kind ${atMost(limit ?? Number.MAX_SAFE_INTEGER)}) p
      join hf.death_kind k on k.kind = p.kind`);
    const kinds = groups.map(({ fingerprint }) => fingerprint);
    const queues = await largest(db, kinds, scope, 'queue');
    const names = await largest(db, kinds, scope, 'name');
    return groups.map((row) => ({ ...row, queues: queues.get(row.fingerprint)!, names: names.get(row.fingerprint)! }));
  },
};

/** No queues means all except internal ones. */
async function scopeOf(db: StatementContext, queueIds: readonly number[], name: string | null): Promise<SqlText> {
  const isNamed = name === null ? sql`true` : sql`name = ${name}`;
  if (queueIds.length > 0) return sql`queue_id in (${queueIds}) and ${isNamed}`;
  const internal = await db.rows<{ id: number }>(sql`select id from hf.queue where name like 'holdfast.%'`);
  return internal.length === 0 ? isNamed : sql`queue_id not in (${internal.map(({ id }) => id)}) and ${isNamed}`;
}

/** The largest queues or names of each fingerprint. They are read as rows, because MariaDB truncates JSON arrays. */
async function largest<Field extends 'queue' | 'name'>(
  db: StatementContext,
  kinds: string[],
  scope: SqlText,
  field: Field,
) {
  type Row = Record<Field | 'kind', string> & { count: number };
  const byKind = new Map(kinds.map((kind): [string, Row[]] => [kind, []]));
  const [key, label, join] =
    field === 'name'
      ? [sql`name`, sql`d.name`, sql``]
      : [sql`queue_id`, sql`q.name`, sql`straight_join hf.queue q on q.id = d.queue_id`];
  for (let from = 0; from < kinds.length; from += KINDS_MAX) {
    const rows = await db.rows<Row>(sql`
      select kind, label as ${new SqlText(field)}, jobs as count from (
        select kind, ${label} as label, jobs, row_number() over (partition by kind order by jobs desc, ${label}) as place
        from (
          select kind, ${key}, count(*) as jobs from hf.death
          where kind in (${kinds.slice(from, from + KINDS_MAX)}) and ${scope} group by kind, ${key}) d ${join}) r
      where place <= ${STORE_LIMITS.planQueuesMax}`);
    for (const row of rows) byKind.get(row.kind)!.push(row);
  }
  return byKind;
}

export const deathSamples: Statement<'deathSamples'> = {
  scope: 'autocommit',
  async run(db, [fingerprints, queueIds, name, limit]) {
    const scope = await scopeOf(db, queueIds, name);
    const each = fingerprints.map(
      (kind) => sql`(select kind as fingerprint, number, end_number from hf.death force index (death_of_kind)
        where kind = ${kind} and ${scope}
        order by end_number desc limit ${new SqlText(String(limit))})`,
    );
    return db.rows<{ fingerprint: string; number: number }>(
      sql`select fingerprint, number from (${joined(each, ' union all ')}) x order by end_number desc`,
    );
  },
};

/** With `not exists`, the server may materialize the subquery, which reads every dead job. */
const UNUSED_KINDS = sql`select k.kind from hf.death_kind k
  where (select 1 from hf.death d force index (death_of_kind) where d.kind = k.kind limit 1) is null`;

/**
 * Deletes unused fingerprints. Recording a dead job locks its fingerprint first, so once they are locked here the
 * second query sees every use, and a later writer waits and recreates the row.
 */
export const forgetDeaths: Statement<'forgetDeaths'> = {
  scope: 'transaction',
  hasWork: async (db) => (await db.rows(sql`${UNUSED_KINDS} limit 1`)).length > 0,
  async run(db) {
    const held = await db.rows<{ kind: string }>(sql`${UNUSED_KINDS} ${atMost(KINDS_MAX)} for update skip locked`);
    const kinds = held.map(({ kind }) => kind);
    if (kinds.length === 0) return [{ more: false, is_blocked: true }];
    const used = await db.rows<{ kind: string }>(sql`select distinct kind from hf.death where kind in (${kinds})`);
    const gone = kinds.filter((kind) => !used.some((row) => row.kind === kind));
    for (const kind of gone) await db.rows(sql`delete from hf.death_kind where kind = ${kind}`);
    return [{ more: gone.length === KINDS_MAX }];
  },
};
