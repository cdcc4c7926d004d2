import { type DebounceExemptions, deadJobsHold } from '@holdfast/contract/internal';
import { keyName } from '../enqueue/dedupe-plan.js';
import { unexpiredHolders } from '../enqueue/expired-holders.js';
import type { LimitRules } from '../limits/limit-rules.js';
import { markOf } from '../rows/marks.js';
import type { ActionValues, AffectedRow, Queries, Statements } from '../statements.js';

type DebouncedRow = Statements['deadDebounced']['row'];
type HolderReader = typeof unexpiredHolders;

/** Retries dead jobs in a transaction. A debounced one takes its key again, unless another job with it blocks that. */
export async function redrive(
  queries: Queries,
  [numbers, ...rest]: ActionValues,
  rules: LimitRules,
  exemptions: DebounceExemptions,
): Promise<{ rows: readonly AffectedRow[]; blocked: ReadonlySet<number> }> {
  const debounced = await queries.run('deadDebounced', [numbers]);
  const names = new Set(debounced.map(({ queue_id, key }) => keyName(queue_id, key)));
  if (names.size > 0) await queries.run('lockNames', ['key', [...names]]);
  const byNumber = new Map(debounced.map((job) => [job.number, job]));
  const rows: AffectedRow[] = [];
  const blocked = new Set<number>();
  for (const run of independentRuns(numbers, byNumber, rules)) {
    const jobs = run.flatMap((number) => byNumber.get(number) ?? []);
    for (const number of await blockedByKey(queries, jobs, rules, exemptions, unexpiredHolders)) blocked.add(number);
    const wanted = run.filter((number) => !blocked.has(number));
    const retried = wanted.length === 0 ? [] : await queries.run('redrive', [wanted, ...rest, rules.continuingQueues]);
    const retaking = retried.map(({ number }) => number).filter((number) => byNumber.has(number));
    if (retaking.length > 0) await queries.run('retakeKeys', [retaking]);
    rows.push(...retried);
  }
  return { rows, blocked };
}

/** The debounced jobs that `redrive` would skip. It changes and locks nothing. */
export async function blockedDebounced(
  queries: Queries,
  numbers: readonly number[],
  rules: LimitRules,
  exemptions: DebounceExemptions,
): Promise<Set<number>> {
  const debounced = await queries.run('deadDebounced', [numbers]);
  const holders: HolderReader = async (_, keys) =>
    (await queries.run('keyHolders', [keys])).filter(({ is_expired }) => !is_expired);
  const blocked = await blockedByKey(queries, debounced, rules, exemptions, holders);
  const byNumber = new Map(debounced.map((job) => [job.number, job]));
  const takenByGroups = new Set<string>();
  for (const job of numbers.flatMap((number) => byNumber.get(number) ?? [])) {
    const name = keyName(job.queue_id, job.key);
    if (holdsGroup(job, rules)) takenByGroups.add(name);
    else if (takenByGroups.has(name)) blocked.add(job.number);
  }
  return blocked;
}

/** Splits the jobs where one could be blocked by the retry of an earlier one that holds its group. */
function* independentRuns(
  numbers: readonly number[],
  debounced: ReadonlyMap<number, DebouncedRow>,
  rules: LimitRules,
): Generator<number[]> {
  const run: number[] = [];
  const takenByGroups = new Set<string>();
  for (const number of numbers) {
    const job = debounced.get(number);
    if (job !== undefined) {
      const name = keyName(job.queue_id, job.key);
      if (holdsGroup(job, rules)) takenByGroups.add(name);
      else if (takenByGroups.has(name)) {
        yield run.splice(0);
        takenByGroups.clear();
      }
    }
    run.push(number);
  }
  yield run;
}

function holdsGroup({ queue, group_key }: DebouncedRow, rules: LimitRules): boolean {
  return group_key !== null && deadJobsHold(rules.groups(queue));
}

/** The numbers of the jobs that another job with their key keeps from being retried. See `JobStore.redrive`. */
async function blockedByKey(
  queries: Queries,
  debounced: readonly DebouncedRow[],
  rules: LimitRules,
  { isSingleJob, includeSuperseded = false }: DebounceExemptions,
  holdersOf: HolderReader,
): Promise<Set<number>> {
  const blocked = new Set<number>();
  const unordered = debounced.filter((job) => !holdsGroup(job, rules));
  for (const queueId of new Set(unordered.map(({ queue_id }) => queue_id))) {
    const jobs = unordered.filter(({ queue_id }) => queue_id === queueId);
    const held = new Set((await holdersOf(queries, jobs)).map(({ key }) => key));
    const oldest = Math.min(...jobs.map(({ number }) => number));
    const keys = jobs.map(({ key }) => key);
    const found = await queries.run('newestDebounced', [queueId, oldest, keys, includeSuperseded]);
    const newest = new Map(found.map(({ key, number }) => [key, number]));
    for (const { key, number, group_position } of jobs) {
      const mayFinish = isSingleJob && markOf(group_position) !== undefined;
      if (held.has(key) || (!mayFinish && (newest.get(key) ?? 0) > number)) blocked.add(number);
    }
  }
  return blocked;
}
