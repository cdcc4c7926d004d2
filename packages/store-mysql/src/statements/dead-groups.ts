import type { DeadGroupRow } from '@holdfast/sql-store';
import { joined, SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';

/** Counts dead jobs at query time, which is affordable because retention limits their number. */
export const deaths: Statement<'deaths'> = {
  scope: 'autocommit',
  run(db, [queueId, name, errorClass]) {
    const conditions = [
      queueId === null ? sql`q.name not like 'holdfast.%'` : sql`d.queue_id = ${queueId}`,
      ...(name === null ? [] : [sql`d.name = ${name}`]),
      ...(errorClass === null ? [] : [sql`k.error_class = ${errorClass}`]),
    ];
    return db.rows<DeadGroupRow>(sql`
      select d.kind as fingerprint, q.id as queue_id, q.name as queue, d.name, d.jobs as count, k.error_class, k.message,
        k.frame, d.first_at_ms, d.last_at_ms
      from (
        select kind, queue_id, name, count(*) as jobs, min(died_at_ms) as first_at_ms, max(died_at_ms) as last_at_ms
        from hf.death group by kind, queue_id, name) d
      join hf.death_kind k on k.kind = d.kind join hf.queue q on q.id = d.queue_id
      where ${joined(conditions, ' and ')}`);
  },
};

export const deathSamples: Statement<'deathSamples'> = {
  scope: 'autocommit',
  run(db, [fingerprints, queueIds, name, limit]) {
    const isNamed = name === null ? sql`true` : sql`name = ${name}`;
    const each = fingerprints.map(
      (kind) => sql`(select kind as fingerprint, number, end_number from hf.death force index (death_of_kind)
        where kind = ${kind} and queue_id in (${queueIds}) and ${isNamed}
        order by end_number desc limit ${new SqlText(String(limit))})`,
    );
    return db.rows<{ fingerprint: string; number: number }>(
      sql`select fingerprint, number from (${joined(each, ' union all ')}) x order by end_number desc`,
    );
  },
};

/** Fingerprints per batch. */
const KINDS_MAX = 500;

/**
 * Deletes unused fingerprints. Recording a dead job locks its fingerprint first, so once they are locked here the
 * second query sees every use, and a later writer waits and recreates the row.
 */
export const forgetDeaths: Statement<'forgetDeaths'> = {
  scope: 'transaction',
  async run(db) {
    // With `not exists`, the server may materialize the subquery, which reads every dead job.
    const held = await db.rows<{ kind: string }>(sql`
      select k.kind from hf.death_kind k
      where (select 1 from hf.death d force index (death_of_kind) where d.kind = k.kind limit 1) is null
      limit ${new SqlText(String(KINDS_MAX))} for update skip locked`);
    const kinds = held.map(({ kind }) => kind);
    if (kinds.length === 0) return [];
    const used = await db.rows<{ kind: string }>(sql`select distinct kind from hf.death where kind in (${kinds})`);
    const gone = kinds.filter((kind) => !used.some((row) => row.kind === kind));
    for (const kind of gone) await db.rows(sql`delete from hf.death_kind where kind = ${kind}`);
    return [{ more: gone.length === KINDS_MAX }];
  },
};
