import type { SqlDatabase } from '../statements.js';
import { LaneTable } from './claims/lane-table.js';
import type { RulesCache } from './rules-cache.js';
import { lockOf } from './scope-locks.js';

/** Queues per transaction. */
const QUEUES_MAX = 64;

export interface WakeupSweepParts {
  readonly database: SqlDatabase;
  readonly rules: Pick<RulesCache, 'current'>;
  /** Called with the queues in which a group may be able to run. */
  readonly ready: (queueIds: readonly number[]) => void;
}

/**
 * Turns wake-ups into lanes, so that they do not pile up where nobody claims. It skips queues that are locked.
 * @param inBatches repeats a batch for as long as it resolves to true
 * @returns whether there were any
 */
export async function sweepWakeups(
  parts: WakeupSweepParts,
  inBatches: (batch: () => Promise<boolean>) => Promise<void>,
): Promise<boolean> {
  const queues = (await parts.database.run('wokenQueues', [])).map(({ name }) => name);
  for (let from = 0; from < queues.length; from += QUEUES_MAX) {
    await inBatches(() => sweepBatch(parts, queues.slice(from, from + QUEUES_MAX)));
  }
  return queues.length > 0;
}

async function sweepBatch(parts: WakeupSweepParts, queues: readonly string[]): Promise<boolean> {
  const rules = await parts.rules.current();
  const locksOf = (names: readonly string[]) =>
    [...names, ...rules.linkedTo(names)].map((queue) => lockOf({ kind: 'queue', queue }));
  const locks = [...new Set(locksOf(queues))];
  const lanes = await parts.database.transaction(async (queries) => {
    const busy = new Set((await queries.run('tryLockNames', ['scope', locks])).map(({ index }) => locks[index]));
    const free = busy.size === 0 ? queues : queues.filter((queue) => !locksOf([queue]).some((lock) => busy.has(lock)));
    const table = free.length === 0 ? undefined : await LaneTable.read(queries, rules, free, 1);
    await table?.save(queries);
    return table;
  });
  parts.ready(lanes?.wokenIds ?? []);
  return lanes?.isBehind ?? false;
}
