import { runDeferred } from '../../connection/pipeline.js';
import type { LaneStateRow, LimitChanges } from '../../rows/limit-rows.js';
import type { Queries } from '../../statements.js';
import type { LimitRules } from '../limit-rules.js';
import { QueueLanes } from './queue-lanes.js';

/** Per transaction, which keeps it short. */
const WAKEUPS_MAX = 1000;

/**
 * The lanes of the queues that a transaction has locked, with their wake-ups applied.
 *
 * Every group with a ready job has a lane or a wake-up. A lane is closed or deleted only on facts that are read after
 * the wake-ups, so any later change leaves a wake-up that this transaction does not delete.
 */
export class LaneTable {
  readonly queues: readonly QueueLanes[];
  /** More wake-ups or due lanes may be waiting. */
  readonly isBehind: boolean;
  readonly #rules: LimitRules;
  readonly #state: LaneStateRow;

  /**
   * Also reads the queues that are linked to the given ones, which must be locked too.
   * @param openMax the number of open lanes to read for each queue
   * @returns `undefined` if the rules are out of date
   */
  static async read(
    queries: Queries,
    rules: LimitRules,
    queues: readonly string[],
    openMax: number,
  ): Promise<LaneTable | undefined> {
    const linked = rules.linkedTo(queues);
    const read = async () => {
      const [row] = await queries.run('laneState', [
        [...new Set([...queues, ...linked])],
        linked,
        WAKEUPS_MAX,
        openMax,
      ]);
      if (row === undefined) throw new Error('The database returned no row for the lanes of a claim.');
      return row;
    };
    const state = await read();
    if (state.revision !== rules.revision) return undefined;
    // After a change of settings, or a clock that was set back, a lane may be closed for a reason that no longer holds.
    const outdated = state.queues.filter(
      ({ name, turns }) =>
        turns !== null && (turns.rules_version !== rules.laneVersion(name) || turns.saved_at_ms > state.at_ms),
    );
    if (outdated.length === 0) return new LaneTable(rules, state, openMax);
    await runDeferred(queries, 'resetLanes', [outdated.map(({ id }) => id)]);
    return new LaneTable(rules, await read(), openMax);
  }

  private constructor(rules: LimitRules, state: LaneStateRow, openMax: number) {
    this.#rules = rules;
    this.#state = state;
    this.isBehind = Math.max(state.wakeups.length, state.due.length) >= WAKEUPS_MAX;
    const woken = byQueue([...state.due, ...state.woken]);
    const open = byQueue(state.open);
    this.queues = state.queues.map((queue) => {
      const lanes = new QueueLanes(queue);
      lanes.wake(woken.get(queue.id) ?? []);
      lanes.addPage(open.get(queue.id) ?? [], openMax);
      return lanes;
    });
  }

  /** The queues in which a woken group has ready jobs. */
  get wokenIds(): number[] {
    return [...byQueue(this.#state.woken.filter(({ priority }) => priority !== null)).keys()];
  }

  /** Writes the changed lanes together with other changes, unless there are none at all. */
  async save(queries: Queries, others: Pick<LimitChanges, 'scopes' | 'wakeups'> = {}): Promise<void> {
    const { at_ms, wakeups } = this.#state;
    const changes = {
      ...others,
      lanes: this.queues.flatMap((lanes) => lanes.changedRows()),
      emptyLanes: this.queues.flatMap((lanes) => lanes.emptyKeys()),
      turns: this.queues.flatMap((lanes) => lanes.turnsRow(this.#rules.laneVersion(lanes.queue.name), at_ms) ?? []),
      handledWakeups: wakeups,
    };
    if (Object.values(changes).some((rows) => rows.length > 0)) await runDeferred(queries, 'saveLimits', [changes]);
  }
}

/** Keeps the order of the rows of each queue. */
export function byQueue<Row extends { readonly queue_id: number }>(rows: readonly Row[]): ReadonlyMap<number, Row[]> {
  const lists = new Map<number, Row[]>();
  for (const row of rows) {
    if (!lists.has(row.queue_id)) lists.set(row.queue_id, []);
    lists.get(row.queue_id)!.push(row);
  }
  return lists;
}
