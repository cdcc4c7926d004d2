import {
  type Clock,
  type FacetsQuery,
  type FacetsResponse,
  JOB_STATES,
  type JobState,
  type JobStore,
  type QueueSummary,
} from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { HOUR_MS } from '../history/slots.js';
import type { EnqueueTargets } from './checks/enqueue-targets.js';
import { byName, type QueueList } from './queue-list.js';
import type { HistoryReader } from './views/history-reader.js';
import { SharedQueries } from './views/shared-queries.js';
import { visibleWorkers } from './views/visible-queues.js';

/** The OpenAPI description of `GET facets` states these three. */
const NAMES_SHARED_MS = 10_000;
const NAMES_MAX = 500;
const PAGE = { limit: STORE_LIMITS.pageRowsMax };

interface FacetSources {
  readonly store: JobStore;
  readonly queueList: QueueList;
  readonly enqueueTargets: EnqueueTargets;
  readonly history: HistoryReader;
}

/** The queues and job names that a list of jobs can be narrowed to. The cost does not grow with the number of jobs. */
export class Facets {
  readonly #sources: FacetSources;
  readonly #clock: Pick<Clock, 'now'>;
  readonly #names: SharedQueries<string[]>;

  constructor(sources: FacetSources, clock: Pick<Clock, 'now' | 'monotonicMs'>) {
    this.#sources = sources;
    this.#clock = clock;
    this.#names = new SharedQueries(clock, NAMES_SHARED_MS);
  }

  async read({ queue, ...counted }: FacetsQuery): Promise<Omit<FacetsResponse, 'serverTimeMs'>> {
    const queues = await this.#sources.queueList.inUse();
    const inScope = queues.filter(({ name }) => name === (queue ?? name));
    const states = JOB_STATES.filter((state) => inScope.some(({ counts }) => counts[state] > 0));
    // With the states in the key, the names of a queue's first jobs appear at once.
    const names = await this.#names.get(JSON.stringify([queue, states]), () => this.#readNames(queue, states));
    return {
      queues: queues
        .map((summary) => ({ name: summary.name, count: countOf(summary, counted) }))
        .sort((one, other) => byName(one.name, other.name)),
      names: names.map((name) => ({ name })),
    };
  }

  /** A store may omit its common names or list none, so they are also collected from whatever else is cheap to read. */
  async #readNames(queue: string | undefined, states: readonly JobState[]): Promise<string[]> {
    const { store } = this.#sources;
    const scope = queue === undefined ? {} : { queue };
    const names = await this.#declaredNames(queue);
    names.push(...(await store.jobNames(scope)));
    // One at a time, to leave a database's connections to the workers.
    for (const state of states) {
      const { rows } = await store.browse({ ...scope, state }, PAGE);
      names.push(...rows.map(({ name }) => name));
    }
    const dead = states.includes('dead') ? await store.deadGroups(scope, PAGE) : undefined;
    names.push(...(dead?.groups ?? []).flatMap((group) => group.names.map(({ name }) => name)));
    if (queue !== undefined) names.push(...(await this.#recordedNames(queue)));
    return [...new Set(names)].slice(0, NAMES_MAX).sort(byName);
  }

  async #declaredNames(queue: string | undefined): Promise<string[]> {
    const { store, enqueueTargets } = this.#sources;
    const isWanted = (name: string): boolean => name === (queue ?? name);
    const registered = enqueueTargets.list().filter((target) => isWanted(target.queue));
    const workers = visibleWorkers(await store.workers()).filter(({ queues }) => queues.some(isWanted));
    return [
      ...registered.flatMap(({ jobs }) => jobs.map(({ name }) => name)),
      ...workers.flatMap(({ names = [] }) => names),
    ];
  }

  /** The other names are still listed if the history cannot be read. Its own route reports the error. */
  async #recordedNames(queue: string): Promise<string[]> {
    const fromMs = Math.max(0, this.#clock.now() - 24 * HOUR_MS);
    const recorded = await this.#sources.history.series({ queue, fromMs }).catch(() => undefined);
    return (recorded?.names ?? []).map(({ name }) => name).filter((name) => name !== '');
  }
}

function countOf(queue: QueueSummary, { state, retrying, upcoming }: Omit<FacetsQuery, 'queue'>): number {
  if (retrying || upcoming) {
    if ((state ?? 'scheduled') !== 'scheduled' || (retrying && upcoming)) return 0;
    return retrying ? queue.retrying : queue.counts.scheduled - queue.retrying;
  }
  return (state === undefined ? JOB_STATES : [state]).reduce((sum, each) => sum + queue.counts[each], 0);
}
