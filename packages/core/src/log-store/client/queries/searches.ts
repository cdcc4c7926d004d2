import type {
  Clock,
  JobFilter,
  JobId,
  JobRow,
  LastAttempt,
  Page,
  PageRequest,
  SelectionPlan,
} from '@holdfast/contract';
import { isSearch } from '@holdfast/contract/internal';
import type { EnginePlan } from '../../engine/engine-calls.js';
import type { EngineConnection } from '../engine-connection.js';
import { collectPlan, SAMPLES_MAX } from './collect-plan.js';
import { searchPage } from './search-page.js';

/**
 * Assembles pages and plans from slices. Searches send one slice at a time between them, so an enqueue waits for at
 * most one slice however many operators are searching.
 */
export class Searches {
  readonly #engine: EngineConnection;
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  readonly #waiting: (() => void)[] = [];
  #isBusy = false;

  constructor(engine: EngineConnection, clock: Pick<Clock, 'monotonicMs'>) {
    this.#engine = engine;
    this.#clock = clock;
  }

  page(filter: JobFilter, page: PageRequest): Promise<Page<JobRow>> {
    const slice = (part: PageRequest) => this.#slice(filter, () => this.#engine.call('browse', filter, part));
    // Each slice has its own first jobs, so two cannot share a page.
    if (page.dueFirst) return this.#inTurn(() => this.#engine.call('browse', filter, page));
    return isSearch(filter) ? searchPage(slice, page, this.#clock) : listPage(slice, page);
  }

  async plan(planned: EnginePlan['planned'], scanMax: number | undefined): Promise<SelectionPlan> {
    const filter = 'all' in planned ? planned.all : undefined;
    const plan = await collectPlan(
      (part) => this.#slice(filter, () => this.#engine.call('plan', { planned, ...part })),
      scanMax,
    );
    const hasSamples = plan.samples.length >= Math.min(SAMPLES_MAX, plan.matched.value);
    if (hasSamples || 'ids' in planned) return plan;
    // The totals came from the counters in one slice, which did not reach enough jobs for the samples.
    const { rows } = await this.page(planned.all, { limit: SAMPLES_MAX });
    return { ...plan, samples: rows.map(({ id }) => id) };
  }

  /** Asks the engine even if there are no ids, so that a closed store rejects the call. */
  async lastAttempts(ids: readonly JobId[]): Promise<LastAttempt[]> {
    const attempts: LastAttempt[] = [];
    do attempts.push(...(await this.#engine.call('lastAttempts', ids.slice(attempts.length))));
    while (attempts.length < ids.length);
    return attempts;
  }

  jobNames(filter: JobFilter): Promise<string[]> {
    return this.#engine.call('jobNames', filter);
  }

  #slice<Result>(filter: JobFilter | undefined, request: () => Promise<Result>): Promise<Result> {
    return filter !== undefined && isSearch(filter) ? this.#inTurn(request) : request();
  }

  async #inTurn<Result>(request: () => Promise<Result>): Promise<Result> {
    if (this.#isBusy) await new Promise<void>((resolve) => this.#waiting.push(resolve));
    this.#isBusy = true;
    try {
      return await request();
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#isBusy = false;
      else next();
    }
  }
}

/**
 * Fills a page of a plain (non-search) filter from as many slices as it takes. The engine serves other calls between
 * two slices. One extra row is requested, so that `next` never leads to an empty page.
 */
async function listPage(slice: (page: PageRequest) => Promise<Page<JobRow>>, page: PageRequest): Promise<Page<JobRow>> {
  const rows: JobRow[] = [];
  for (let request = page; ;) {
    const { rows: found, next, total } = await slice({ ...request, limit: page.limit + 1 - rows.length });
    rows.push(...found);
    if (rows.length > page.limit) return { rows: rows.slice(0, -1), next: rows[page.limit - 1]!.id, total };
    if (next === undefined) return { rows, total };
    request = { ...page, cursor: next };
  }
}
