import type { JobStore } from '@holdfast/contract';

/**
 * Most jobs are in the queue `MANY`. Only its last job has `RARE_NAME`, which is the worst case for a claim by name.
 */
export const MANY = 'many';
export const FEW = 'few';
export const COMMON_NAME = 'send';
export const RARE_NAME = 'rare';

/** @param deep The id of the middle job. */
type Query = (store: JobStore, deep: string) => Promise<unknown>;

const PAGE = { limit: 50 };

/** The queries that the dashboard and workers run. */
export const QUERIES: Readonly<Record<string, Query>> = {
  'first page of all jobs': (store) => store.browse({}, PAGE),
  'middle page of all jobs': (store, cursor) => store.browse({}, { ...PAGE, cursor }),
  'first page of a queue': (store) => store.browse({ queue: MANY }, PAGE),
  'middle page of a queue': (store, cursor) => store.browse({ queue: MANY }, { ...PAGE, cursor }),
  'first page of a state': (store) => store.browse({ state: 'ready' }, PAGE),
  'middle page of a state': (store, cursor) => store.browse({ state: 'ready' }, { ...PAGE, cursor }),
  'first page of a state and queue': (store) => store.browse({ state: 'ready', queue: MANY }, PAGE),
  'middle page of a state and queue': (store, cursor) =>
    store.browse({ state: 'ready', queue: MANY }, { ...PAGE, cursor }),
  'first page of a state and a small queue': (store) => store.browse({ state: 'ready', queue: FEW }, PAGE),
  'first page of a state and a common name': (store) => store.browse({ state: 'ready', name: COMMON_NAME }, PAGE),
  'first page of a state and a rare name': (store) => store.browse({ state: 'ready', name: RARE_NAME }, PAGE),
  'counts of one queue': (store) => store.queues([MANY]),
  'a plan for all jobs of a state': async (store) => store.plan?.({ all: { state: 'ready' } }),
  'a claim of ten jobs': (store) => claim(store, undefined),
  'a claim of a rare name': (store) => claim(store, [RARE_NAME]),
};

/** Releases the jobs again, so that every round claims the same ones. */
async function claim(store: JobStore, names: readonly string[] | undefined): Promise<void> {
  const jobs = await store.claim({
    queues: [MANY],
    limit: 10,
    leaseMs: 60_000,
    worker: 'bench',
    ...(names === undefined ? {} : { names }),
  });
  if (jobs.length === 0) throw new Error('The claim returned no jobs.');
  await store.release(jobs.map(({ id, token }) => ({ id, token })));
}
