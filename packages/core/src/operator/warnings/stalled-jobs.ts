import type {
  AttemptOutcome,
  JobDetail,
  JobFilter,
  JobId,
  JobRow,
  JobStore,
  Page,
  PageRequest,
  QueueSummary,
} from '@holdfast/contract';
import { limitsInForce, readPages, STORE_LIMITS } from '@holdfast/contract/internal';
import { isUnfinished } from '../../flows/storage/flow-jobs.js';
import { LimitTable } from '../../queue-settings/limits/limit-table.js';
import { hasCallback } from '../../steps/storage/step-records.js';
import { isInWait, readProgress } from '../steps/step-progress.js';
import { storedSteps } from '../views/job-steps.js';

/** Separates the waits that a person or a step intends from all others. Warnings and the health check share it. */

/** If this many pages of old jobs all wait as intended, the rest are assumed to do so too. */
const PAGES_MAX = 100;
const EXAMPLES_MAX = 5;

/**
 * Looks for jobs that have been ready since `oldAtMs`, although nothing intends that.
 * @returns `undefined` if no such job exists. The list is empty if too many newer jobs hide them.
 */
export async function findStalledJob(
  store: JobStore,
  summary: QueueSummary,
  oldAtMs: number,
  { skipHeldGroups = false } = {},
): Promise<{ jobs: JobRow[] } | undefined> {
  const { name: queue, paused, oldestReadyAtMs = Number.POSITIVE_INFINITY } = summary;
  if (paused !== undefined || oldestReadyAtMs > oldAtMs) return undefined;
  const filter = { queue, state: 'ready', enqueuedBeforeMs: Math.floor(oldAtMs) + 1 } as const;
  const intended = new Set<string | undefined>();
  const read = (request: PageRequest): Promise<Page<JobRow>> => {
    // The groups of the last page are the likeliest to fill the next one.
    const exceptGroups = [...intended].slice(-request.limit).filter((group) => group !== undefined);
    return store.browse(filter, { ...request, examples: { dueByMs: Math.ceil(oldAtMs), exceptGroups } });
  };
  for await (const page of readPages(read, PAGES_MAX)) {
    const old = page.rows.filter(({ runAtMs, group }) => runAtMs <= oldAtMs && !intended.has(group)).reverse();
    const groups = [...new Set(old.flatMap(({ group }) => group ?? []))];
    for await (const group of waitingAsIntended(store, queue, groups, oldAtMs, skipHeldGroups)) intended.add(group);
    const first = old.find(({ group }) => !intended.has(group));
    // The groups after that of the first job have not been examined.
    if (first) return { jobs: old.filter(({ group }) => group === undefined || group === first.group) };
    if (page.next === undefined) return undefined;
  }
  return intended.size > 0 ? undefined : { jobs: [] };
}

/** Yields the groups in order, up to the first that is neither paused nor behind an intended wait. */
async function* waitingAsIntended(
  store: JobStore,
  queue: string,
  groups: readonly string[],
  oldAtMs: number,
  skipHeldGroups: boolean,
): AsyncGenerator<string> {
  if (groups.length === 0) return;
  const scopes = groups.map((group) => ({ kind: 'group', queue, group }) as const);
  const defaults = { kind: 'groups', queue } as const;
  const settings = await new LimitTable(store).read([defaults, ...scopes]);
  const heads = limitsInForce(settings.of(defaults)).ordered
    ? (await store.limitUsage(scopes)).usage.map(({ head }) => head)
    : [];
  const progress = await readProgress(
    store,
    heads.filter((head) => head !== undefined),
  );
  for (const [index, scope] of scopes.entries()) {
    const head = heads[index];
    const isIntended =
      settings.of(scope).paused ||
      (skipHeldGroups && head?.state === 'dead') ||
      (head && (isInWait(head, progress.get(head.id)) || (await hasWaited(store, head.id, oldAtMs))));
    if (!isIntended) return;
    yield scope.group;
  }
}

/** Whether a job is delayed or waits for other jobs, or has only just resumed from a wait. */
export async function hasWaited(store: JobStore, id: JobId, oldAtMs: number): Promise<boolean> {
  const job = await store.job(id);
  if (job === undefined || job.suspended) return true;
  if (job.state === 'dead' || job.runAtMs <= oldAtMs) return false;
  if (job.attemptLog.every(({ outcome }) => outcome === 'running')) return true;
  return (await storedSteps(store, job).catch(() => [])).some((step) => !hasCallback(step));
}

/** One example each of the first few names. */
export function firstOfEachName<Row extends { readonly name: string }>(rows: readonly Row[]): Row[] {
  const names = [...new Set(rows.map(({ name }) => name))].slice(0, EXAMPLES_MAX);
  return names.map((name) => rows.find((row) => row.name === name)!);
}

/** Finds a few jobs whose attempts have all had one of these outcomes since `oldAtMs`. */
export async function findRepeating(
  store: JobStore,
  filter: JobFilter,
  outcomes: readonly AttemptOutcome[],
  oldAtMs: number,
  repeatsMin?: number,
): Promise<{ job: JobDetail; sinceMs: number }[]> {
  if (oldAtMs < 0) return [];
  const { rows } = await store.browse(
    { ...filter, enqueuedBeforeMs: oldAtMs + 1 },
    { limit: STORE_LIMITS.pageRowsMax, examples: {} },
  );
  const candidates = rows.toSorted((one, other) => one.attempts - other.attempts).reverse();
  const found: { job: JobDetail; sinceMs: number }[] = [];
  for (const { id } of new Set([...candidates.slice(0, EXAMPLES_MAX), ...firstOfEachName(candidates)])) {
    const job = await store.job(id);
    const sinceMs = (job && repeatingSinceMs(job, outcomes, repeatsMin)) ?? Infinity;
    if (job !== undefined && sinceMs <= oldAtMs) found.push({ job, sinceMs });
  }
  return found;
}

/** Since when the job has been failing or rate limited without making progress, if it has. */
export function repeatingSinceMs(
  { state, attemptLog, acts, enqueuedAtMs }: JobDetail,
  outcomes: readonly AttemptOutcome[],
  repeatsMin = 2,
): number | undefined {
  const startMs = acts.findLast(({ act }) => act === 'redrive')?.atMs ?? enqueuedAtMs;
  const ended = attemptLog.filter(({ outcome, startedAtMs }) => outcome !== 'running' && startedAtMs >= startMs);
  const repeats = ended.slice(ended.findLastIndex(({ outcome }) => !outcomes.includes(outcome)) + 1);
  if (!isUnfinished({ state }) || repeats.length < repeatsMin) return undefined;
  // Stores drop the oldest of many attempts.
  return repeats.length === ended.length && repeats.length >= 40 ? startMs : repeats[0]!.startedAtMs;
}

export const FAILED: readonly AttemptOutcome[] = ['failed', 'leaseExpired', 'processEnded'];
