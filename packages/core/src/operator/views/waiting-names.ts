import type { Clock, JobStore, QueueSummary, QueueWaitingResponse, Total } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';

/** The OpenAPI description of `GET queues/waiting` states these two. */
const COUNTING_MS = 600;
const NAMES_MAX = 100;
/** A database counts this many jobs exactly in a fraction of a second. */
const EXACT_JOBS_MAX = 1_000_000;
const STATES = ['ready', 'scheduled'] as const;

type WaitingState = (typeof STATES)[number];
export type WaitingNames = Omit<QueueWaitingResponse, 'serverTimeMs'>;

/**
 * Counts a queue's ready and scheduled jobs by name. Not every store lists its names, so those of the newest jobs are
 * counted first, and then `knownNames`.
 */
export async function countWaitingNames(
  store: JobStore,
  queue: QueueSummary,
  knownNames: () => Promise<readonly string[]>,
  clock: Pick<Clock, 'monotonicMs'>,
): Promise<WaitingNames> {
  const states = STATES.filter((state) => queue.counts[state] > 0);
  if (states.length === 0) return { names: [] };
  const candidates = [...new Set([...(await newestNames(store, queue.name, states)), ...(await knownNames())])];
  const untilMs = clock.monotonicMs() + COUNTING_MS;
  const names: WaitingNames['names'][number][] = [];
  // One at a time, to leave a database's connections to the workers.
  for (const name of candidates.slice(0, NAMES_MAX)) {
    const ready = await countOf(store, queue, 'ready', name);
    const scheduled = await countOf(store, queue, 'scheduled', name);
    const relation = ready.relation === 'exact' ? scheduled.relation : ready.relation;
    const jobs = { value: ready.value + scheduled.value, relation };
    if (jobs.value > 0) names.push({ name, jobs, ready, scheduled });
    if (clock.monotonicMs() >= untilMs) break;
  }
  names.sort((one, other) => other.jobs.value - one.jobs.value);
  // The jobs that have started in the meantime are not missing.
  const [later = queue] = await store.queues([queue.name]);
  const waiting = Math.min(...[queue, later].map(({ counts }) => counts.ready + counts.scheduled));
  const uncounted = names.reduce((left, { jobs }) => left - jobs.value, waiting);
  return { names, ...(uncounted > 0 && { uncounted }) };
}

/** Most frequent first. */
async function newestNames(store: JobStore, queue: string, states: readonly WaitingState[]): Promise<string[]> {
  const counts = new Map<string, number>();
  for (const state of states) {
    const { rows } = await store.browse({ queue, state }, { limit: STORE_LIMITS.pageRowsMax });
    for (const { name } of rows) counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  return [...counts].sort(([, one], [, other]) => other - one).map(([name]) => name);
}

/** A list's total is cheap, but a database stops counting it early. */
async function countOf(store: JobStore, queue: QueueSummary, state: WaitingState, name: string): Promise<Total> {
  if (queue.counts[state] === 0) return { value: 0, relation: 'exact' };
  const filter = { queue: queue.name, state, name };
  const { total } = await store.browse(filter, { limit: 1 });
  if (total.relation === 'exact' || queue.counts[state] > EXACT_JOBS_MAX) return total;
  return (await store.plan({ all: filter })).matched;
}
