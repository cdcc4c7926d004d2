import { deadJobsHold } from '@holdfast/contract/internal';
import { keyName } from '../enqueue/dedupe-plan.js';
import type { LimitRules } from '../limits/limit-rules.js';
import { markOf } from '../rows/marks.js';
import type { ActionValues, AffectedRow, Queries, Statements } from '../statements.js';

type DebouncedRow = Statements['deadDebounced']['row'];

/** Retries dead jobs in a transaction. A debounced one takes its key again, unless another job with it blocks that. */
export async function redrive(
  queries: Queries,
  [numbers, ...rest]: ActionValues,
  rules: LimitRules,
  isSingle: boolean,
): Promise<{ rows: readonly AffectedRow[]; blocked: ReadonlySet<number> }> {
  const debounced = await queries.run('deadDebounced', [numbers]);
  const names = new Set(debounced.map(({ queue_id, key }) => keyName(queue_id, key)));
  if (names.size > 0) await queries.run('lockNames', ['key', [...names]]);
  const blocked = await blockedByKey(queries, debounced, rules, isSingle);
  const wanted = numbers.filter((number) => !blocked.has(number));
  const rows = wanted.length === 0 ? [] : await queries.run('redrive', [wanted, ...rest, rules.continuingQueues]);
  const retried = new Set(rows.map(({ number }) => number));
  const retaking = debounced.map(({ number }) => number).filter((number) => retried.has(number));
  if (retaking.length > 0) await queries.run('retakeKeys', [retaking]);
  return { rows, blocked };
}

/** The numbers of the jobs that another job with their key keeps from being retried. See `JobStore.redrive`. */
export async function blockedByKey(
  queries: Queries,
  debounced: readonly DebouncedRow[],
  rules: LimitRules,
  isSingle = false,
): Promise<Set<number>> {
  const blocked = new Set<number>();
  const unordered = debounced.filter(
    ({ queue, group_key }) => group_key === null || !deadJobsHold(rules.groups(queue)),
  );
  for (const queueId of new Set(unordered.map(({ queue_id }) => queue_id))) {
    const jobs = unordered.filter(({ queue_id }) => queue_id === queueId);
    const holders = await queries.run('keyHolders', [jobs]);
    const held = new Set(holders.filter(({ is_expired }) => !is_expired).map(({ key }) => key));
    const oldest = Math.min(...jobs.map(({ number }) => number));
    const found = await queries.run('newestDebounced', [queueId, oldest, jobs.map(({ key }) => key)]);
    const newest = new Map(found.map(({ key, number }) => [key, number]));
    for (const { key, number, group_position } of jobs) {
      const mayFinish = isSingle && markOf(group_position) !== undefined;
      if (held.has(key) || (!mayFinish && (newest.get(key) ?? 0) > number)) blocked.add(number);
    }
  }
  return blocked;
}
