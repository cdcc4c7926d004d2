import { deadJobsHold } from '@holdfast/contract/rules';
import { keyName } from '../enqueue/dedupe-plan.js';
import type { LimitRules } from '../limits/limit-rules.js';

import type { ActionValues, AffectedRow, Queries } from '../statements.js';

/** Retries dead jobs in a transaction. Debounced ones take their keys again, or are left out if they are superseded. */
export async function redrive(
  queries: Queries,
  [numbers, ...rest]: ActionValues,
  rules: LimitRules,
): Promise<{ rows: readonly AffectedRow[]; superseded: ReadonlySet<number> }> {
  const debounced = await queries.run('deadDebounced', [numbers]);
  const names = new Set(debounced.map(({ queue_id, key }) => keyName(queue_id, key)));
  if (names.size > 0) await queries.run('lockNames', ['key', [...names]]);
  const superseded = new Set<number>();
  const unordered = debounced.filter(
    ({ queue, group_key }) => group_key === null || !deadJobsHold(rules.groups(queue)),
  );
  for (const queueId of new Set(unordered.map(({ queue_id }) => queue_id))) {
    const jobs = unordered.filter(({ queue_id }) => queue_id === queueId);
    const oldest = Math.min(...jobs.map(({ number }) => number));
    const found = await queries.run('newestDebounced', [queueId, oldest, jobs.map(({ key }) => key)]);
    const newest = new Map(found.map(({ key, number }) => [key, number]));
    for (const { key, number } of jobs) if ((newest.get(key) ?? 0) > number) superseded.add(number);
  }
  const wanted = numbers.filter((number) => !superseded.has(number));
  const rows = wanted.length === 0 ? [] : await queries.run('redrive', [wanted, ...rest, rules.continuingQueues]);
  const retried = new Set(rows.map(({ number }) => number));
  const holders = debounced.map(({ number }) => number).filter((number) => retried.has(number));
  if (holders.length > 0) await queries.run('retakeKeys', [holders]);
  return { rows, superseded };
}
