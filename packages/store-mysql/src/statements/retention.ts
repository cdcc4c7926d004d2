import { FLOW_ID_LENGTH, keptUntilMs } from '@holdfast/contract/internal';
import type { OldestEndedRow } from '@holdfast/sql-store';
import type { EndedCountsRow, EndedState, MeasuredRow, SizedJobRow } from '@holdfast/sql-store/internal';
import { ENDED_SIZE } from '../sql/job-tables.js';
import { atMost, SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import { execute, type StatementContext } from '../sql/statement-context.js';

const WITH_JOB = sql`straight_join hf.job j force index (primary) on j.number = e.number`;

export const endedHeads: Statement<'endedHeads'> = {
  scope: 'autocommit',
  async run(db) {
    // MySQL sorts the rows of a dependent subquery unless its order names every column of the index. MariaDB sorts
    // them if it does, and ignores the commented text.
    const first = (direction: SqlText): SqlText => sql`from hf.ended e force index (ended_order)
      where e.queue_id = q.id and e.state = x.state
      order by /*!80000 e.queue_id ${direction}, e.state ${direction}, */ e.end_number ${direction} limit 1`;
    const rows = await db.rows<OldestEndedRow & { readonly ended_at_ms: number | null }>(sql`
      select q.id as queue_id, q.name, x.state, ${db.now} as at_ms,
        cast(case x.state when 'completed' then c.completed when 'dead' then c.dead else c.cancelled end as signed) as count,
        (select e.ended_at_ms ${first(sql`asc`)}) as ended_at_ms,
        (select e.end_number ${first(sql`desc`)}) as last_end,
        (select running_totals from hf.queue_count where queue_id = q.id) as running_totals
      from (
        select queue_id, sum(completed) as completed, sum(dead) as dead, sum(cancelled) as cancelled from (
          select queue_id, completed, dead, cancelled from hf.queue_count
          union all select queue_id, completed, dead, cancelled from hf.ledger) parts group by queue_id) c
      join hf.queue q on q.id = c.queue_id
      cross join (select 'completed' as state union all select 'cancelled' union all select 'dead') x`);
    return rows.filter(({ ended_at_ms }) => ended_at_ms !== null);
  },
};

function endedIn(queueId: number, state: EndedState, join = sql``): SqlText {
  return sql`hf.ended e force index (ended_order) ${join} where e.queue_id = ${queueId} and e.state = ${state}`;
}

function isDeletable(state: EndedState, sparesGroups: boolean): SqlText {
  if (state !== 'dead') return sql`true`;
  const isNoMember = new SqlText(`(substr(notice_tag, ${FLOW_ID_LENGTH + 1}, 1) = '.') is not true`);
  return sparesGroups ? sql`group_key is null and ${isNoMember}` : isNoMember;
}

async function countsOf(db: StatementContext, queueId: number, state: EndedState, after: number | null = null) {
  const columns = new SqlText(`${state} as jobs, ${state === 'cancelled' ? 'null' : `total_${state}`} as total`);
  const newer =
    after === null ? sql`0` : sql`(select count(*) from ${endedIn(queueId, state)} and end_number > ${after})`;
  const [counts] = await db.rows<EndedCountsRow>(sql`
    select cast(coalesce(sum(jobs), 0) as signed) as count, cast(sum(total - jobs) as signed) as departures, ${newer} as newer
    from (
      select ${columns} from hf.queue_count where queue_id = ${queueId}
      union all select ${columns} from hf.ledger where queue_id = ${queueId}) c`);
  return counts!;
}

export const endedCounts: Statement<'endedCounts'> = {
  scope: 'autocommit',
  run: async (db, values) => [await countsOf(db, ...values)],
};

/** Counts and selects in one snapshot. Otherwise a concurrent sweep could cause too many jobs to be deleted. */
export const beyondCount: Statement<'beyondCount'> = {
  scope: 'snapshot',
  async run(db, [queueId, state, kept, limit]) {
    const beyond = Math.min(limit, (await countsOf(db, queueId, state)).count - kept);
    if (beyond <= 0) return [];
    return db.rows<{ number: number }>(
      sql`select number from ${endedIn(queueId, state)} order by end_number ${atMost(beyond)}`,
    );
  },
};

/** Every job that ended before an expired one is included. */
export const beyondAge: Statement<'beyondAge'> = {
  scope: 'autocommit',
  async run(db, [queueId, state, ageMs, , limit, sparesGroups]) {
    const rows = await db.rows<{ number: number; ended_at_ms: number; at_ms: number }>(sql`
      select number, ended_at_ms, ${db.now} as at_ms from ${endedIn(queueId, state)}
        and ${isDeletable(state, sparesGroups)} order by end_number ${atMost(limit)}`);
    const last = rows.findLastIndex(({ ended_at_ms, at_ms }) => keptUntilMs(ended_at_ms, ageMs) <= at_ms);
    return rows.slice(0, last + 1).map(({ number }) => ({ number }));
  },
};

export const oldestEnded: Statement<'oldestEnded'> = {
  scope: 'autocommit',
  run: (db, [queueId, state, limit, sparesGroups]) =>
    db.rows<SizedJobRow>(sql`
      select e.number, ${ENDED_SIZE} as size from ${endedIn(queueId, state, WITH_JOB)}
        and ${isDeletable(state, sparesGroups)} order by e.end_number ${atMost(limit)}`),
};

export const measureEnded: Statement<'measureEnded'> = {
  scope: 'autocommit',
  async run(db, [queueId, state, after, limit, minAgeMs, sparesGroups]) {
    const isOld = minAgeMs === null ? sql`true` : sql`ended_at_ms <= ${db.now} - ${minAgeMs}`;
    const [last] = await db.rows<{ end_number: number }>(sql`
      select end_number from ${endedIn(queueId, state)} and end_number > ${after} and ${isOld}
      order by end_number desc limit 1`);
    if (last === undefined) return [{ through: 0, jobs: 0, count: 0, bytes: 0, largest: 0 }];
    return db.rows<MeasuredRow>(sql`
      select coalesce(max(end_number), 0) as through, count(*) as jobs, count(size) as count,
        cast(coalesce(sum(size), 0) as signed) as bytes, coalesce(max(size), 0) as largest
      from (
        select e.end_number, case when ${isDeletable(state, sparesGroups)} then ${ENDED_SIZE} end as size
        from ${endedIn(queueId, state, WITH_JOB)} and e.end_number > ${after} and e.end_number <= ${last.end_number}
        order by e.end_number ${atMost(limit)}) x`);
  },
};

/** The total size of the jobs with these end numbers. */
export async function sizeOfEnds(db: StatementContext, endNumbers: readonly number[]): Promise<number> {
  if (endNumbers.length === 0) return 0;
  const [total] = await db.rows<{ bytes: number }>(sql`
    select cast(coalesce(sum(${ENDED_SIZE}), 0) as signed) as bytes
    from hf.ended e force index (primary) ${WITH_JOB} where e.end_number in (${endNumbers})`);
  return total!.bytes;
}

export const lockRunningTotals: Statement<'lockRunningTotals'> = {
  scope: 'transaction',
  run: (db, [queueId]) =>
    db.rows(sql`select running_totals, ${db.now} as at_ms from hf.queue_count where queue_id = ${queueId} for update`),
};

export const saveRunningTotals: Statement<'saveRunningTotals'> = {
  scope: 'transaction',
  async run(db, [queueId, totals, evictedDead]) {
    const evicted = sql`, evicted_dead = evicted_dead + ${evictedDead}, evicted_dead_at_ms = ${db.now}`;
    await execute(
      db,
      sql`update hf.queue_count set running_totals = ${totals}${evictedDead > 0 ? evicted : sql``} where queue_id = ${queueId}`,
    );
    return [];
  },
};
