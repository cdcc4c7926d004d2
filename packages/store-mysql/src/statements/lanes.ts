import {
  LANE_DUE,
  LANE_OPEN,
  type LaneJobRow,
  type LaneJobsRequest,
  type LaneQueueRow,
  type LaneRow,
  type TurnsRow,
  type WokenRow,
} from '@holdfast/sql-store';
import { together } from '@holdfast/sql-store/internal';
import { slices } from '../sql/job-tables.js';
import { canReadByName, groupsWithNames, otherNamesBacklog, READY_BY_NAME } from '../sql/name-indexes.js';
import { atMost, joined, type SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import type { StatementContext } from '../sql/statement-context.js';
import { isWanted } from './claim.js';

/** The limits of one `union`. Each of its branches repeats the claim's names. */
const BRANCHES_MAX = 100;
const NAMES_MAX = 10_000;

/** MariaDB has no lateral joins, so a subquery returns several numbers as one text. */
export function numbersIn(text: string | null): (number | undefined)[] {
  return text === null ? [] : text.split(' ').map(Number);
}

/** Both servers avoid a sort in a correlated subquery only if it orders by the whole index. */
const FIRST_IN_LANE = sql`order by r.queue_id, r.group_key, r.priority, r.rank_ms, r.number limit 1`;
const READY = sql`from hf.ready r force index (ready_lane)`;

/** Selects the priority and number of a group's first ready job, for `numbersIn`. */
export function firstReady(queueId: SqlText, group: SqlText): SqlText {
  return sql`(
    select concat(r.priority, ' ', r.number) ${READY} where r.queue_id = ${queueId} and r.group_key = ${group} ${FIRST_IN_LANE})`;
}

/** Like `firstReady`, for the jobs of queue `q` without a group. Nulls come first, and a filter would cause a sort. */
const FIRST_UNGROUPED = sql`(
  select if(r.group_key is null, concat(r.priority, ' ', r.number), null) ${READY} where r.queue_id = q.id ${FIRST_IN_LANE})`;

async function unionOf<Row>(db: StatementContext, branches: readonly SqlText[], most = BRANCHES_MAX): Promise<Row[]> {
  const reads = [...slices(branches, most)].map((slice) => () => db.rows<Row>(joined(slice, ' union all ')));
  return (await together(db, ...reads)).flat();
}

interface QueueRow extends Omit<TurnsRow, 'queue_id'> {
  readonly id: number;
  readonly name: string;
  readonly queue_id: number | null;
  readonly at_ms: number;
  readonly revision: string | null;
  readonly paused_since_ms: number | null;
  readonly paused_until_ms: number | null;
  readonly ungrouped: string | null;
  readonly has_lanes: number | null;
  readonly has_wakeups: number | null;
}

/** Each query tells which of the later ones can find anything. */
export const laneState: Statement<'laneState'> = {
  scope: 'autocommit',
  async run(db, [names, linked, wakeupsMax, openMax]) {
    const queues = await readQueues(db, names);
    if (queues[0] === undefined) return [];
    const { at_ms, revision } = queues[0];
    const idsOf = (matches: (queue: QueueRow) => unknown) => queues.filter(matches).map(({ id }) => id);
    const [withWakeups, withLanes] = [idsOf(({ has_wakeups }) => has_wakeups), idsOf(({ has_lanes }) => has_lanes)];
    const [wakeups, firsts] = await together(
      db,
      () => readWakeups(db, withWakeups, wakeupsMax),
      () => readFirstLanes(db, withLanes, at_ms, openMax),
    );
    const linkedNames = new Set(linked);
    const peers = await readPeers(
      db,
      wakeups,
      idsOf(({ name }) => linkedNames.has(name)),
    );
    const dueIds = firsts
      .filter(({ due_at_ms }) => due_at_ms !== LANE_OPEN && due_at_ms <= at_ms)
      .map(({ queue_id }) => queue_id);
    const nextDue = new Map(
      firsts.filter(({ due_at_ms }) => due_at_ms > at_ms).map((lane) => [lane.queue_id, lane.due_at_ms]),
    );
    return [
      {
        at_ms,
        revision,
        queues: queues.map((queue) => queueOf(queue, nextDue.get(queue.id) ?? null)),
        wakeups,
        due: await readDue(db, dueIds, at_ms, wakeupsMax),
        woken: [...wakeups, ...peers],
        open: firsts.filter(({ due_at_ms }) => due_at_ms === LANE_OPEN),
      },
    ];
  },
};

function readQueues(db: StatementContext, names: readonly string[]): Promise<readonly QueueRow[]> {
  return db.rows<QueueRow>(sql`
    select q.id, q.name, q.paused_since_ms, q.paused_until_ms, t.*, ${db.now} as at_ms,
      (select revision from hf.limit_revision) as revision, ${FIRST_UNGROUPED} as ungrouped,
      (select 1 from hf.lane l force index (lane_order) where l.queue_id = q.id limit 1) as has_lanes,
      (select 1 from hf.wakeup w force index (wakeup_of_queue) where w.queue_id = q.id limit 1) as has_wakeups
    from hf.queue q left join hf.lane_turns t on t.queue_id = q.id where q.name in (${names})`);
}

function queueOf(row: QueueRow, next_due_at_ms: number | null): LaneQueueRow {
  const { id, name, at_ms, paused_since_ms, paused_until_ms } = row;
  const { queue_id, next_turn, ungrouped_turn, rules_version, saved_at_ms } = row;
  const [ungrouped_priority = null, ungrouped_number = null] = numbersIn(row.ungrouped);
  return {
    id,
    name,
    is_paused: paused_since_ms !== null && (paused_until_ms === null || paused_until_ms > at_ms),
    turns: queue_id === null ? null : { queue_id, next_turn, ungrouped_turn, rules_version, saved_at_ms },
    ungrouped_priority,
    ungrouped_number,
    next_due_at_ms,
  };
}

/** Selects a `WokenRow` for the group of each row `x`. */
async function readWoken<More>(db: StatementContext, rest: SqlText, lane = sql`x`): Promise<(WokenRow & More)[]> {
  const rows = await db.rows<WokenRow & More & { readonly first_job: string | null }>(sql`
    select x.queue_id, x.group_key, ${lane}.turn, ${lane}.started, ${lane}.due_at_ms,
      ${firstReady(sql`x.queue_id`, sql`x.group_key`)} as first_job ${rest}`);
  return rows.map((row) => {
    const [priority = null, number = null] = numbersIn(row.first_job);
    return { ...row, priority, number };
  });
}

async function readWakeups(db: StatementContext, queueIds: readonly number[], limit: number) {
  if (queueIds.length === 0) return [];
  const rest = sql`, x.id from hf.wakeup x force index (wakeup_of_queue)
    left join hf.lane l force index (primary) on l.group_key = x.group_key and l.queue_id = x.queue_id
    where x.queue_id in (${queueIds}) order by x.queue_id, x.id ${atMost(limit)}`;
  return readWoken<{ readonly id: number }>(db, rest, sql`l`);
}

/** The closed lanes that the woken groups of linked queues have in any of those queues. */
async function readPeers(db: StatementContext, wakeups: readonly WokenRow[], linkedIds: readonly number[]) {
  const linked = new Set(linkedIds);
  const groups = new Set(wakeups.filter(({ queue_id }) => linked.has(queue_id)).map(({ group_key }) => group_key));
  if (groups.size === 0) return [];
  const rest = sql`from hf.lane x force index (primary)
    where x.group_key in (${[...groups]}) and x.queue_id + 0 in (${linkedIds}) and x.due_at_ms <> ${LANE_OPEN}`;
  return readWoken(db, rest);
}

async function readDue(db: StatementContext, queueIds: readonly number[], atMs: number, limit: number) {
  if (queueIds.length === 0) return [];
  const rest = sql`from hf.lane x force index (lane_order)
    where x.queue_id in (${queueIds}) and x.due_at_ms between ${LANE_DUE} and ${atMs}
    order by x.queue_id, x.due_at_ms, x.priority, x.turn ${atMost(limit)}`;
  return readWoken(db, rest);
}

/** For each queue: its first open lanes, one lane that is due, and the lane that is due next. */
function readFirstLanes(db: StatementContext, queueIds: readonly number[], atMs: number, openMax: number) {
  const branches = queueIds.flatMap((queueId) => [
    lanesOf(queueId, sql`due_at_ms = ${LANE_OPEN}`, openMax),
    lanesOf(queueId, sql`due_at_ms between ${LANE_DUE} and ${atMs}`, 1),
    lanesOf(queueId, sql`due_at_ms > ${atMs}`, 1),
  ]);
  return readLanes(db, branches);
}

function lanesOf(queueId: number, condition: SqlText, limit: number, index = sql`lane_order`): SqlText {
  return sql`(
    select * from hf.lane force index (${index}) where queue_id = ${queueId} and ${condition}
    order by queue_id, due_at_ms, priority, turn ${atMost(limit)})`;
}

async function readLanes(db: StatementContext, branches: readonly SqlText[]): Promise<LaneRow[]> {
  const rows = await unionOf<LaneRow>(db, branches);
  return rows.sort((one, other) => one.priority - other.priority || one.turn - other.turn);
}

export const openLanes: Statement<'openLanes'> = {
  scope: 'autocommit',
  async run(db, [pages, filter]) {
    const queueIds = pages.map(({ queue_id }) => queue_id);
    const groups = filter && (await groupsWithNames(db, queueIds, filter.names, filter.groupsMax));
    const branches = pages.map(({ queue_id, priority, turn, count }) => {
      const follows = sql`(priority > ${priority} or (priority = ${priority} and turn > ${turn}))`;
      const isNext = sql`due_at_ms = ${LANE_OPEN} and ${follows}`;
      if (groups === undefined) return lanesOf(queue_id, isNext, count);
      // No key is empty, and `in` needs at least one.
      return lanesOf(queue_id, sql`group_key in (${['', ...groups]}) and ${isNext}`, count, sql`primary`);
    });
    return readLanes(db, branches);
  },
};

export const resetLanes: Statement<'resetLanes'> = {
  scope: 'transaction',
  run: (db, [queueIds]) =>
    db.rows(sql`update hf.lane force index (lane_order) set due_at_ms = ${LANE_DUE} where queue_id in (${queueIds})`),
};

export const lockLaneJobs: Statement<'lockLaneJobs'> = {
  scope: 'transaction',
  async run(db, [lanes, names]) {
    const isByName = await readsLanesByName(db, lanes, names);
    const branch = ({ queue_id, group_key, number, count }: LaneJobsRequest, wanted = names) => {
      const from =
        number === null
          ? sql`${isByName ? READY_BY_NAME : READY} where`
          : sql`from hf.ready r force index (ready_number) where r.number = ${number} and`;
      // With constants, only this shorter order avoids a sort, which would lock the whole group.
      return sql`(
        select r.queue_id, r.group_key, r.priority, r.rank_ms, r.number, r.cost
        ${from} r.queue_id = ${queue_id} and r.group_key <=> ${group_key} and ${isWanted(wanted, db.now)}
        order by r.priority, r.rank_ms, r.number ${atMost(count)} for update skip locked)`;
    };
    const most = Math.min(BRANCHES_MAX, Math.ceil(NAMES_MAX / (names?.length || 1)));
    const branches = lanes.flatMap((lane) =>
      isByName && lane.number === null ? [...new Set(names)].map((name) => branch(lane, [name])) : branch(lane),
    );
    return unionOf<LaneJobRow>(db, branches, most);
  },
};

async function readsLanesByName(
  db: StatementContext,
  lanes: readonly LaneJobsRequest[],
  names: readonly string[] | null,
) {
  if (!canReadByName(db, names)) return false;
  if (names.length === 1) return true;
  const queueIds = [...new Set(lanes.map(({ queue_id }) => queue_id))];
  return (await db.rows(otherNamesBacklog(queueIds, names, lanes.length))).length > 0;
}

export const wokenQueues: Statement<'wokenQueues'> = {
  scope: 'autocommit',
  run: (db) =>
    db.rows(
      sql`select q.name from (select distinct queue_id from hf.wakeup) w straight_join hf.queue q on q.id = w.queue_id`,
    ),
};
