import {
  LANE_NEVER_DUE,
  LANE_OPEN,
  type LaneKey,
  type LanePageRequest,
  type LaneQueueRow,
  type LaneRow,
  type TurnsRow,
  type WokenRow,
} from '../../rows/limit-rows.js';

/** The ready jobs of one group, or those without a group. */
export interface Lane {
  readonly group: string | undefined;
  /** As in `LaneRow`. */
  priority: number;
  /** No job that this claim can take from the lane has a better priority. It differs if the claim has names. */
  claimPriority: number;
  turn: number;
  started: number;
  dueAtMs: number;
}

type Place = Pick<Lane, 'claimPriority' | 'turn'>;

function inTurnOrder(one: Place, other: Place): number {
  return one.claimPriority - other.claimPriority || one.turn - other.turn;
}

/**
 * The lanes of one queue in the order in which a claim tries them. It holds the first stored lanes and the woken ones,
 * and collects the changes for one write at the end of the transaction.
 */
export class QueueLanes {
  readonly queue: LaneQueueRow;
  /** The open lanes that this claim has not ruled out, in order. */
  #open: Lane[] = [];
  /** A stored row is ignored if its group is here, because it is out of date. */
  readonly #known = new Map<string | undefined, Lane>();
  readonly #changed = new Set<Lane>();
  readonly #empty = new Set<string>();
  /** The last stored lane that was read, if more may follow it. */
  #readUpTo: Place | undefined;
  #nextTurn: number;

  constructor(queue: LaneQueueRow) {
    this.queue = queue;
    this.#nextTurn = queue.turns?.next_turn ?? 0;
  }

  /** The open lanes that no unread lane precedes. */
  get front(): readonly Lane[] {
    const end = this.#open.findIndex((lane) => !this.#isRead(lane));
    return end < 0 ? this.#open : this.#open.slice(0, end);
  }

  /** Returns `unread` if the next page is needed to know. */
  first(): Lane | 'unread' | undefined {
    const [lane] = this.#open;
    if (lane !== undefined && this.#isRead(lane)) return lane;
    return this.#readUpTo === undefined ? undefined : 'unread';
  }

  /** When the next closed lane is due, or Infinity. */
  get nextDueAtMs(): number {
    const closed = [...this.#changed].map(({ dueAtMs }) => dueAtMs).filter((atMs) => atMs !== LANE_OPEN);
    const atMs = closed.reduce((one, other) => Math.min(one, other), this.queue.next_due_at_ms ?? LANE_NEVER_DUE);
    return atMs === LANE_NEVER_DUE ? Number.POSITIVE_INFINITY : atMs;
  }

  /** Opens the lanes of the woken groups that have ready jobs, at the back, and deletes the others. Call it first. */
  wake(rows: readonly WokenRow[]): void {
    const { turns, ungrouped_priority: priority, ungrouped_number: number } = this.queue;
    const addUngrouped = () => {
      if (priority === null || this.#known.has(undefined)) return;
      this.#add(undefined, priority, turns?.ungrouped_turn ?? this.#nextTurn++, 0);
    };
    for (const row of rows) {
      if (this.#known.has(row.group_key) || this.#empty.has(row.group_key)) continue;
      if (row.priority === null) {
        if (row.turn !== null) this.#empty.add(row.group_key);
        continue;
      }
      // Jobs without a group cause no wake-ups, so their age decides where they join.
      if (number !== null && number < row.number!) addUngrouped();
      const isOpen = row.due_at_ms === LANE_OPEN;
      const [turn, started] = isOpen ? [row.turn!, row.started!] : [this.#nextTurn++, 0];
      this.#changed.add(this.#add(row.group_key, row.priority, turn, started));
    }
    addUngrouped();
  }

  /** @param count the number of rows that was asked for */
  addPage(rows: readonly LaneRow[], count: number): void {
    for (const { group_key, priority, turn, started } of rows) {
      if (!this.#known.has(group_key) && !this.#empty.has(group_key)) this.#add(group_key, priority, turn, started);
    }
    const last = rows[count - 1];
    this.#readUpTo = last && { claimPriority: last.priority, turn: last.turn };
    this.#open.sort(inTurnOrder);
  }

  nextPage(count: number): LanePageRequest {
    const { claimPriority, turn } = this.#readUpTo!;
    return { queue_id: this.queue.id, priority: claimPriority, turn, count };
  }

  /** Corrects the stored priority, which goes out of date as jobs are taken. */
  setPriority(lane: Lane, priority: number): void {
    if (priority === lane.priority) return;
    lane.priority = priority;
    this.#changed.add(lane);
    this.setClaimPriority(lane, priority);
  }

  setClaimPriority(lane: Lane, priority: number): void {
    if (priority === lane.claimPriority) return;
    lane.claimPriority = priority;
    this.#reorder(lane);
  }

  /** Counts a start, and sends the lane to the back if its turn is over. */
  countStart(lane: Lane, weight: number): void {
    this.#changed.add(lane);
    if (++lane.started < weight) return;
    lane.started = 0;
    lane.turn = this.#nextTurn++;
    this.#reorder(lane);
  }

  /** Leaves the lane out of this claim. It keeps its turn. */
  skip(lane: Lane): void {
    this.#open.splice(this.#open.indexOf(lane), 1);
  }

  /** Leaves the lane out of all claims until it is woken, or until the time has come. */
  close(lane: Lane, untilMs: number): void {
    lane.dueAtMs = Math.min(untilMs, LANE_NEVER_DUE);
    this.#changed.add(lane);
    this.skip(lane);
  }

  /** For a group without ready jobs. */
  delete(lane: Lane): void {
    this.#empty.add(lane.group!);
    this.#changed.delete(lane);
    this.skip(lane);
  }

  changedRows(): LaneRow[] {
    return [...this.#changed].flatMap(({ group, priority, turn, started, dueAtMs }) =>
      group === undefined
        ? []
        : [{ queue_id: this.queue.id, group_key: group, priority, turn, started, due_at_ms: dueAtMs }],
    );
  }

  emptyKeys(): LaneKey[] {
    return [...this.#empty].map((group_key) => ({ queue_id: this.queue.id, group_key }));
  }

  /** Returns `undefined` if the stored row will do, as it always does for a queue without groups. */
  turnsRow(rulesVersion: string, nowMs: number): TurnsRow | undefined {
    const { id, turns } = this.queue;
    const hasOpenGroups =
      this.#readUpTo !== undefined ||
      [...this.#known.values()].some(
        ({ group, dueAtMs }) => group !== undefined && dueAtMs === LANE_OPEN && !this.#empty.has(group),
      );
    const ungrouped_turn = hasOpenGroups ? (this.#known.get(undefined)?.turn ?? null) : null;
    const isCurrent = turns === null || (turns.rules_version === rulesVersion && turns.saved_at_ms <= nowMs);
    if (isCurrent && ungrouped_turn === (turns?.ungrouped_turn ?? null) && this.changedRows().length === 0)
      return undefined;
    return { queue_id: id, next_turn: this.#nextTurn, ungrouped_turn, rules_version: rulesVersion, saved_at_ms: nowMs };
  }

  #add(group: string | undefined, priority: number, turn: number, started: number): Lane {
    const lane = { group, priority, claimPriority: priority, turn, started, dueAtMs: LANE_OPEN };
    this.#known.set(group, lane);
    this.#open.push(lane);
    return lane;
  }

  #reorder(lane: Lane): void {
    this.skip(lane);
    this.#open.splice(this.#open.findLastIndex((other) => inTurnOrder(other, lane) < 0) + 1, 0, lane);
  }

  #isRead(lane: Lane): boolean {
    return this.#readUpTo === undefined || inTurnOrder(lane, this.#readUpTo) <= 0;
  }
}
