import { markOf, withMark, withMarkSql, withoutMarkSql } from '@holdfast/sql-store/internal';
import { insertNumbered } from '../sql/inserts.js';
import {
  ANY_OF_MAX,
  anyOf,
  deleteRows,
  type EndedRow,
  inOrderOf,
  type LiveRow,
  lockJobs,
  NO_JOB,
  slices,
} from '../sql/job-tables.js';
import { joined, SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import { execute, notRolledBack, type StatementContext } from '../sql/statement-context.js';
import { wakeGroups } from '../sql/wakeups.js';
import { withdrawCorrections } from './corrections.js';

/** Rows are updated by their full primary key, which locks no gap in an application's transaction. */
const PRIMARY_KEYS = {
  ready: ['queue_id', 'priority', 'rank_ms', 'number'],
  scheduled: ['number'],
  lease: ['token'],
  ended: ['end_number'],
  death: ['number'],
} as const;

type Table = keyof typeof PRIMARY_KEYS;
type KeyColumn = (typeof PRIMARY_KEYS)[Table][number];
type FoundJob = (LiveRow | EndedRow) & { readonly table: Table };

export const moveToBack: Statement<'moveToBack'> = {
  scope: 'transaction',
  async run(db, [numbers, given]) {
    const found = await findJobs(db, numbers);
    const jobs = inOrderOf(numbers, found).filter(({ group_key }) => group_key !== null);
    const drawn = given && new Map(numbers.map((number, index) => [number, given[index]!]));
    const positions = await positionsOf(db, jobs, drawn && jobs.map(({ number }) => drawn.get(number)!));
    const moved = jobs.map((job) => ({ ...job, group_position: positions.get(job.number)! }));
    for (const table of Object.keys(PRIMARY_KEYS) as Table[]) {
      const rows = moved.filter((job) => job.table === (table === 'death' ? 'ended' : table));
      for (const slice of slices(rows, ANY_OF_MAX)) await storePositions(db, table, slice);
    }
    await wakeGroups(db, moved);
    return found.map(({ number, queue_id }) => ({ number, queue_id }));
  },
};

/** A shift yields an unsigned number, from which nothing larger can be subtracted. */
const POSITION = `cast(coalesce(${withoutMarkSql('group_position')}, number) as signed)`;

export const mark: Statement<'mark'> = {
  scope: 'transaction',
  async run(db, [leases]) {
    for (const isWaiting of [0, 1]) {
      const keys = leases
        .filter(({ is_waiting }) => is_waiting === isWaiting)
        .map(({ token, number }) => sql`(token = ${token} and number = ${number})`);
      for (const slice of slices(keys, ANY_OF_MAX)) {
        await execute(
          db,
          sql`
          update hf.lease force index (primary) set group_position = ${new SqlText(withMarkSql(POSITION, String(isWaiting)))}
          where (${anyOf(slice)}) and (keyed = 1 or group_key is not null)`,
        );
      }
    }
    await withdrawCorrections(
      db,
      leases.filter(({ is_waiting }) => is_waiting === 0),
    );
    return [];
  },
};

/**
 * Finds the jobs that are live or dead. An application's transaction moves only jobs that it has just written, so it
 * needs no locks. Its snapshot can also show an outdated row of such a job, so the latest one counts.
 */
async function findJobs(db: StatementContext, numbers: readonly number[]): Promise<FoundJob[]> {
  const lock = db.latest === undefined ? sql`for update` : sql``;
  const live = new Map<number, LiveRow & FoundJob>();
  for (const table of ['ready', 'scheduled', 'lease'] as const) {
    for (const row of await lockJobs<LiveRow>(db, table, numbers, sql`true`, lock)) {
      if (row.changed_in >= (live.get(row.number)?.changed_in ?? 0)) live.set(row.number, { ...row, table });
    }
  }
  const others = numbers.filter((number) => !live.has(number));
  const dead = await lockJobs<EndedRow>(db, 'ended', others, sql`x.state = 'dead'`, lock);
  return [...live.values(), ...dead.map((row) => ({ ...row, table: 'ended' as const }))];
}

async function storePositions(db: StatementContext, table: Table, jobs: readonly FoundJob[]): Promise<void> {
  const keyOf = (job: Partial<Record<KeyColumn, number>>) =>
    joined(
      PRIMARY_KEYS[table].map((name) => sql`${new SqlText(name)} = ${job[name]!}`),
      ' and ',
    );
  const positions = jobs.map(({ number, group_position }) => sql`when ${number} then ${group_position}`);
  await db.rows(sql`
    update ${new SqlText(`hf.${table}`)} force index (primary)
    set group_position = case number ${joined(positions, ' ')} end
    where ${anyOf(jobs.map(keyOf))} and ${notRolledBack(db)}`);
}

/**
 * Draws a position for each redriven job that has a group and no tag, and is in one of the queues.
 * @returns the positions by job number
 */
export async function newPositions(
  db: StatementContext,
  jobs: readonly EndedRow[],
  queues: readonly string[],
): Promise<ReadonlyMap<number, number>> {
  const grouped = jobs.filter(({ group_key, notice_tag }) => group_key !== null && notice_tag === null);
  if (grouped.length === 0 || queues.length === 0) return new Map();
  const rows = await db.rows<{ id: number }>(sql`select id from hf.queue where name in (${queues})`);
  const queueIds = new Set(rows.map(({ id }) => id));
  const moved = grouped.filter(({ queue_id }) => queueIds.has(queue_id));
  return positionsOf(db, moved);
}

export const drawPositions: Statement<'drawPositions'> = {
  scope: 'transaction',
  run: async (db, [count]) => (await drawNumbers(db, count)).map((position) => ({ position })),
};

/** Only an insert advances the counter of job numbers. */
async function drawNumbers(db: StatementContext, count: number): Promise<readonly number[]> {
  const numbers = await insertNumbered(db, 'hf.job', Array(count).fill(NO_JOB));
  await deleteRows(db, 'job', numbers);
  return numbers;
}

/** Returns the drawn positions, or else new ones, by job number. Each includes the job's mark. */
async function positionsOf(
  db: StatementContext,
  moved: readonly Pick<LiveRow, 'number' | 'group_position'>[],
  drawn?: readonly number[],
): Promise<ReadonlyMap<number, number>> {
  const positions = drawn ?? (await drawNumbers(db, moved.length));
  return new Map(moved.map((job, index) => [job.number, withMark(positions[index]!, markOf(job.group_position))]));
}
