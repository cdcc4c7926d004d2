import type {
  AttemptOutcome,
  JobDetail,
  JobFilter,
  JobId,
  JobRow,
  JobState,
  JobStore,
  QueueSummary,
} from '@holdfast/contract';
import { knownWorkers, limitsInForce, STORE_LIMITS } from '@holdfast/contract/internal';
import { isUnfinished } from '../../flows/storage/flow-jobs.js';
import { LimitTable } from '../../queue-settings/limits/limit-table.js';
import { hasCallback } from '../../steps/storage/step-records.js';
import { presentWorkers } from '../../worker/present-workers.js';
import { isInWait, readProgress } from '../steps/step-progress.js';
import { storedSteps } from '../views/job-steps.js';

/** Separates the waits that a person or a step intends from all others. Warnings and the health check share it. */

/** A search stops after this many pages of old jobs that all wait as intended. */
const PAGES_MAX = 100;
/** The most groups that a store can leave out of a page of examples. */
const EXCEPTED_GROUPS_MAX = 10_000;
const EXAMPLES_MAX = 5;

interface Search {
  readonly store: JobStore;
  readonly summary: QueueSummary;
  readonly oldAtMs: number;
  readonly skipHeldGroups: boolean;
}

/**
 * Looks for jobs that have been due since `oldAtMs`, although nothing intends that.
 * @returns `undefined` if no such job exists. The list is empty if too many other jobs hide them.
 */
export async function findStalledJob(
  store: JobStore,
  summary: QueueSummary,
  oldAtMs: number,
  { skipHeldGroups = false } = {},
): Promise<{ jobs: JobRow[] } | undefined> {
  const { paused, counts, overdue, oldestReadyAtMs = Infinity } = summary;
  if (paused !== undefined) return undefined;
  const search = { store, summary, oldAtMs, skipHeldGroups };
  // An overdue job comes first, because the ready jobs of its ordered group only wait for it.
  const late =
    overdue && overdue.sinceMs <= oldAtMs ? await findIn(search, 'scheduled', overdue.count.value) : undefined;
  if (late?.jobs.length || oldestReadyAtMs > oldAtMs) return late;
  return (await findIn(search, 'ready', counts.ready)) ?? late;
}

async function findIn(search: Search, state: JobState, count: number): Promise<{ jobs: JobRow[] } | undefined> {
  const { store, summary, oldAtMs } = search;
  const filter = { queue: summary.name, state, enqueuedBeforeMs: Math.floor(oldAtMs) + 1 };
  const limit = STORE_LIMITS.pageRowsMax;
  const intended = new Set<string>();
  let cursor: string | undefined;
  /** The number of groups that were known to wait as intended when the current pass over the jobs began. */
  let known = 0;
  for (let pages = 0; pages < PAGES_MAX && known + limit <= EXCEPTED_GROUPS_MAX; pages++) {
    // The groups of the last page are the likeliest to fill the next one.
    const exceptGroups = [...intended].filter((_, index) => index < known || index >= intended.size - limit);
    const examples = { dueByMs: Math.ceil(oldAtMs), exceptGroups };
    const page = await store.browse(filter, { limit, examples, ...(cursor !== undefined && { cursor }) });
    const isOpen = ({ group }: JobRow): boolean => group === undefined || !intended.has(group);
    const old = page.rows.filter((row) => row.runAtMs <= oldAtMs && !row.suspended && isOpen(row)).reverse();
    const groups = [...new Set(old.flatMap(({ group }) => group ?? []))];
    for await (const group of waitingAsIntended(search, groups)) intended.add(group);
    const first = old.find(isOpen);
    // The groups after that of the first job have not been examined.
    if (first) return { jobs: old.filter(({ group }) => group === undefined || group === first.group) };
    cursor = page.next;
    if (cursor !== undefined) continue;
    // A store that reads only the front of a long queue reaches further once the intended groups are left out.
    const hasSeenAll = page.scan?.exhausted ?? count <= STORE_LIMITS.pageScanDefault;
    if (hasSeenAll || intended.size === known) return undefined;
    known = intended.size;
  }
  return intended.size > 0 && (await mayHaveWorker(search)) ? undefined : { jobs: [] };
}

/** A worker since `oldAtMs` would have taken the unread jobs that can run. Without one, they may be stalled. */
async function mayHaveWorker({ store, summary, oldAtMs }: Search): Promise<boolean> {
  const workers = await knownWorkers(store);
  return workers === undefined || presentWorkers(workers, summary.name, oldAtMs).length > 0;
}

/** Yields the groups in order, up to the first that is neither paused nor behind an intended wait. */
async function* waitingAsIntended(search: Search, groups: readonly string[]): AsyncGenerator<string> {
  const { store, summary, oldAtMs, skipHeldGroups } = search;
  const queue = summary.name;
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
    // Only the job itself shows whether its wait is overdue.
    const isWaiting = head && summary.overdue === undefined && isInWait(head, progress.get(head.id));
    const isIntended =
      settings.of(scope).paused ||
      (skipHeldGroups && head?.state === 'dead') ||
      (head && (isWaiting || (await hasWaited(store, head.id, oldAtMs))));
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
