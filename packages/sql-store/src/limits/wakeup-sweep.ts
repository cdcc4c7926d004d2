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
 * @returns whether there were any, and whether all their queues were locked
 */
export async function sweepWakeups(
  parts: WakeupSweepParts,
  inBatches: (batch: () => Promise<boolean>) => Promise<void>,
): Promise<{ readonly hasFound: boolean; readonly isBlocked: boolean }> {
  const queues = (await parts.database.run('wokenQueues', [])).map(({ name }) => name);
  let isBlocked = queues.length > 0;
  for (let from = 0; from < queues.length; from += QUEUES_MAX) {
    await inBatches(async () => {
      const lanes = await sweepBatch(parts, queues.slice(from, from + QUEUES_MAX));
      if (lanes !== undefined) isBlocked = false;
      return lanes?.isBehind ?? false;
    });
  }
  return { hasFound: queues.length > 0, isBlocked };
}

async function sweepBatch(parts: WakeupSweepParts, queues: readonly string[]): Promise<LaneTable | undefined> {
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
  return lanes;
}
