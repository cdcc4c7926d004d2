import {
  type BatchRow,
  COUNTS,
  type Count,
  type PauseRow,
  type QueueRow,
  THROUGHPUT_STEP_MS,
} from '@holdfast/sql-store';
import { OLDEST_SEARCH } from '@holdfast/sql-store/internal';
import { forgetWhere } from '../sql/batch-deletes.js';
import { readIncarnation, skipUsedValues } from '../sql/counters.js';
import { foldEntryLedger } from '../sql/entry-ledger.js';
import { writeEvents } from '../sql/event-writer.js';
import { insertRows, type NewRow } from '../sql/inserts.js';
import { BY_ID, deleteRows, slices } from '../sql/job-tables.js';
import { priorityFronts } from '../sql/priority-fronts.js';
import { atMost, joined, SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import { momentOf, type StatementContext } from '../sql/statement-context.js';

/** The cast is needed because `sum` returns a decimal. */
export function sums(counts: readonly Count[]): SqlText {
  return new SqlText(counts.map((count) => `cast(coalesce(sum(${count}), 0) as signed) as ${count}`).join(', '));
}

/** Exact counts: the folded counters plus the ledger, read in one snapshot. */
export const COUNTED = new SqlText(
  `(select queue_id, ${COUNTS.join(', ')} from hf.queue_count union all select queue_id, ${COUNTS.join(', ')} from hf.ledger) c`,
);

/** Queues per `union`. Large unions become slow long before they reach the server's limits. */
const UNION_QUEUES_MAX = 100;

const ALL = new SqlText('true');

export type CountedRow = Readonly<Record<Count, number>>;
type SummaryRow = Omit<QueueRow, 'throughput' | 'oldest_ready_at_ms' | 'is_paused'> & {
  readonly is_paused: number;
} & CountedRow;

export const queues: Statement<'queues'> = {
  scope: 'snapshot',
  async run(db, [names]) {
    const rows = await db.rows<SummaryRow>(sql`
      select q.*, s.*, f.evicted_dead, f.evicted_dead_at_ms, ${db.now} as at_ms,
        (q.paused_since_ms is not null and (q.paused_until_ms is null or q.paused_until_ms > ${db.now})) as is_paused
      from hf.queue q left join (select queue_id, ${sums(COUNTS)} from ${COUNTED} group by queue_id) s on s.queue_id = q.id
      left join hf.queue_count f on f.queue_id = q.id
      where ${names === null ? ALL : sql`q.name in (${names})`}`);
    if (rows.length === 0) return [];
    const oldest = await oldestReady(
      db,
      rows.filter(({ ready }) => ready > 0),
    );
    const throughput = await throughputs(db, names === null ? ALL : sql`queue_id in (${rows.map(({ id }) => id)})`);
    return rows.map((row) => ({
      ...row,
      ...(Object.fromEntries(COUNTS.map((count) => [count, row[count] ?? 0])) as CountedRow),
      is_paused: Number(row.is_paused) === 1,
      oldest_ready_at_ms: oldest.get(row.id) ?? null,
      throughput: throughput.get(row.id) ?? null,
    }));
  },
};

async function oldestReady(
  db: StatementContext,
  queues: readonly SummaryRow[],
): Promise<ReadonlyMap<number, number | null>> {
  const oldest = new Map<number, number | null>();
  for (const slice of slices(queues, UNION_QUEUES_MAX)) {
    const each: SqlText[] = [];
    for (const { id, ready } of slice) {
      const front = sql`(select run_at_ms from hf.ready force index (primary) where queue_id = ${id}
        order by priority, rank_ms, number ${atMost(OLDEST_SEARCH.jobs)})`;
      const others = ready > OLDEST_SEARCH.jobs ? await priorityFronts(db, sql`run_at_ms`, id) : [];
      const jobs = joined([front, ...others], ' union all ');
      each.push(sql`(select ${id} as queue_id, min(run_at_ms) as at_ms from (${jobs}) x)`);
    }
    const rows = await db.rows<{ queue_id: number; at_ms: number | null }>(joined(each, ' union all '));
    for (const { queue_id, at_ms } of rows) oldest.set(queue_id, at_ms);
  }
  return oldest;
}

type Point = readonly [step: number, enqueued: number, completed: number, failed: number];

async function throughputs(db: StatementContext, where: SqlText): Promise<ReadonlyMap<number, readonly Point[]>> {
  const rows = await db.rows<Record<'queue_id' | 'step' | 'enqueued' | 'completed' | 'failed', number>>(sql`
    select queue_id, step, cast(sum(enqueued) as signed) as enqueued, cast(sum(completed) as signed) as completed,
      cast(sum(failed) as signed) as failed from (
      select queue_id, step, enqueued, completed, failed from hf.throughput where ${where}
      union all select queue_id, step, total_enqueued, total_completed, total_failed from hf.ledger where ${where}) t
    group by queue_id, step`);
  const points = new Map<number, Point[]>();
  for (const { queue_id, step, enqueued, completed, failed } of rows) {
    points.getOrInsert(queue_id, []).push([step, enqueued, completed, failed]);
  }
  return points;
}

export const overdueJobs: Statement<'overdueJobs'> = {
  scope: 'autocommit',
  async run(db, [lateMs, limit]) {
    const { atMs } = await momentOf(db);
    return db.rows(sql`
      select queue_id, count(*) as count, min(run_at_ms) as since_ms from (
        select queue_id, run_at_ms from hf.scheduled force index (scheduled_due) where run_at_ms <= ${atMs - lateMs}
        order by run_at_ms, number ${atMost(limit)}) s group by queue_id`);
  },
};

export const totals: Statement<'totals'> = {
  scope: 'autocommit',
  run(db) {
    const counts = COUNTS.filter((count) => count.startsWith('total_'));
    return db.rows<CountedRow>(sql`select ${sums(counts)} from ${COUNTED}`);
  },
};

/** Ledger rows per fold. */
const FOLD_ROWS_MAX = 5000;

type LedgerRow = CountedRow & { readonly id: number; readonly queue_id: number; readonly step: number };

/** Folds a batch of each ledger into the counters. Concurrent calls take different rows. */
export const fold: Statement<'fold'> = {
  scope: 'transaction',
  async run(db) {
    const [ledger, hasMoreEntries] = [await foldLedger(db), await foldEntryLedger(db)];
    return [{ ...ledger, more: ledger.more || hasMoreEntries }];
  },
};

async function foldLedger(db: StatementContext): Promise<BatchRow> {
  const lines = await db.rows<LedgerRow>(
    sql`select * from hf.ledger order by id limit ${new SqlText(String(FOLD_ROWS_MAX))} for update skip locked`,
  );
  if (lines.length === 0)
    return { more: false, is_blocked: (await db.rows(sql`select id from hf.ledger limit 1`)).length > 0 };
  const counts = added(
    lines,
    ({ queue_id }) => ({ queue_id }),
    COUNTS,
    (line, count) => line[count],
  );
  await insertRows(db, 'hf.queue_count', counts, adding(COUNTS));
  const moved = lines.filter((line) => line.total_enqueued > 0 || line.total_completed > 0 || line.total_failed > 0);
  const columns = ['enqueued', 'completed', 'failed'] as const;
  const series = added(
    moved,
    ({ queue_id, step }) => ({ queue_id, step }),
    columns,
    (line, column) => line[`total_${column}`],
  );
  await insertRows(db, 'hf.throughput', series, adding(columns));
  await deleteRows(
    db,
    'ledger',
    lines.map(({ id }) => id),
    BY_ID,
  );
  return { more: lines.length === FOLD_ROWS_MAX };
}

/** Sums the ledger rows by key, and sorts by key. */
function added<Column extends string>(
  lines: readonly LedgerRow[],
  keyOf: (line: LedgerRow) => Readonly<Record<string, number>>,
  columns: readonly Column[],
  value: (line: LedgerRow, column: Column) => number,
): NewRow[] {
  const rows = new Map<
    string,
    { readonly key: Readonly<Record<string, number>>; readonly sums: Record<string, number> }
  >();
  for (const line of lines) {
    const key = keyOf(line);
    const name = Object.values(key).join(' ');
    const row = rows.getOrInsertComputed(name, () => ({ key, sums: {} }));
    for (const column of columns) row.sums[column] = (row.sums[column] ?? 0) + value(line, column);
  }
  return [...rows.values()]
    .map(({ key, sums }): Readonly<Record<string, number>> => ({ ...key, ...sums }))
    .sort((one, other) => (one.queue_id ?? 0) - (other.queue_id ?? 0) || (one.step ?? 0) - (other.step ?? 0));
}

function adding(columns: readonly string[]): string {
  return ` on duplicate key update ${columns.map((column) => `${column} = ${column} + values(${column})`).join(', ')}`;
}

export const forgetThroughput: Statement<'forgetThroughput'> = forgetWhere(
  'throughput',
  ({ now }, [steps]) => sql`step < ${now} div ${THROUGHPUT_STEP_MS} - ${steps}`,
);

export const queueIds: Statement<'queueIds'> = {
  scope: 'autocommit',
  run: (db, [names]) =>
    db.rows<{ id: number; name: string }>(sql`select id, name from hf.queue where name in (${names})`),
};

export const queueNames: Statement<'queueNames'> = {
  scope: 'autocommit',
  run: (db, [ids]) => db.rows<{ id: number; name: string }>(sql`select id, name from hf.queue where id in (${ids})`),
};

export const addQueues: Statement<'addQueues'> = {
  // Queue ids are cached, so this commits explicitly instead of trusting a shared connection's autocommit setting.
  scope: 'transaction',
  async run(db, [names]) {
    const rows = [...new Set(names)].sort().map((name) => ({ name }));
    if ((await readIncarnation(db)).is_new_incarnation) await skipUsedValues(db, 'queue');
    await insertRows(db, 'hf.queue', rows, ' on duplicate key update id = id');
    return [];
  },
};

/** Pausing a paused queue keeps its `paused_since_ms`. */
export const pause: Statement<'pause'> = {
  scope: 'transaction',
  async run(db, [queueId, forMs, actor, reason]) {
    const [was] = await db.rows<PauseRow>(sql`select * from hf.queue where id = ${queueId} for update`);
    if (was === undefined) return [];
    const moment = await momentOf(db);
    const { atMs } = moment;
    const isOver = was.paused_until_ms !== null && was.paused_until_ms <= atMs;
    const paused: PauseRow = {
      paused_since_ms: isOver ? atMs : (was.paused_since_ms ?? atMs),
      paused_until_ms: forMs === null ? null : atMs + forMs,
      paused_actor: actor,
      paused_reason: reason,
    };
    await db.rows(sql`
      update hf.queue set paused_since_ms = ${paused.paused_since_ms}, paused_until_ms = ${paused.paused_until_ms},
        paused_actor = ${actor}, paused_reason = ${reason} where id = ${queueId}`);
    await writeEvents(db, moment, [{ kind: 'paused', queue_id: queueId, actor }]);
    return [paused];
  },
};

/** Returns a row if the queue was paused. */
export const resume: Statement<'resume'> = {
  scope: 'transaction',
  async run(db, [name, actor]) {
    const [held] = await db.rows<PauseRow & { readonly id: number }>(
      sql`select * from hf.queue where name = ${name} and paused_since_ms is not null for update`,
    );
    if (held === undefined) return [];
    await db.rows(sql`
      update hf.queue set paused_since_ms = null, paused_until_ms = null, paused_actor = null, paused_reason = null
      where id = ${held.id}`);
    const moment = await momentOf(db);
    if (held.paused_until_ms !== null && held.paused_until_ms <= moment.atMs) return [];
    await writeEvents(db, moment, [{ kind: 'resumed', queue_id: held.id, actor }]);
    return [held];
  },
};
