import type { Clock, JobFilter, JobRow, Page, PageRequest, SelectionPlan } from '@holdfast/contract';
import { isSearch } from '@holdfast/contract/rules';
import type { EnginePlan } from '../../engine/engine-calls.js';
import type { StoreCalls } from '../../protocol/store-messages.js';
import { collectPlan, SAMPLES_MAX } from './collect-plan.js';
import { listPage } from './list-page.js';
import { searchPage } from './search-page.js';

type AskForSlice = <Name extends 'browse' | 'plan'>(
  name: Name,
  args: StoreCalls[Name]['args'],
) => Promise<StoreCalls[Name]['answer']>;

/**
 * Assembles pages and plans from slices. Searches send one slice at a time between them, so an enqueue waits for at
 * most one slice however many operators are searching.
 */
export class Searches {
  readonly #ask: AskForSlice;
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  readonly #waiting: (() => void)[] = [];
  #isAsking = false;

  constructor(ask: AskForSlice, clock: Pick<Clock, 'monotonicMs'>) {
    this.#ask = ask;
    this.#clock = clock;
  }

  page(filter: JobFilter, page: PageRequest): Promise<Page<JobRow>> {
    const ask = this.#askFor(filter);
    const slice = (part: PageRequest) => ask('browse', { filter, page: part });
    return isSearch(filter) ? searchPage(slice, page, this.#clock) : listPage(slice, page);
  }

  async plan(planned: EnginePlan['planned'], scanMax: number | undefined): Promise<SelectionPlan> {
    const ask = 'all' in planned ? this.#askFor(planned.all) : this.#ask;
    const plan = await collectPlan((part) => ask('plan', { planned, ...part }), scanMax);
    const hasSamples = plan.samples.length >= Math.min(SAMPLES_MAX, plan.matched.value);
    if (hasSamples || 'ids' in planned) return plan;
    // The totals came from the counters in one slice, which did not reach enough jobs for the samples.
    const { rows } = await this.page(planned.all, { limit: SAMPLES_MAX });
    return { ...plan, samples: rows.map(({ id }) => id) };
  }

  #askFor(filter: JobFilter): AskForSlice {
    return isSearch(filter) ? (name, args) => this.#inTurn(() => this.#ask(name, args)) : this.#ask;
  }

  async #inTurn<Answer>(ask: () => Promise<Answer>): Promise<Answer> {
    if (this.#isAsking) await new Promise<void>((resolve) => this.#waiting.push(resolve));
    this.#isAsking = true;
    try {
      return await ask();
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#isAsking = false;
      else next();
    }
  }
}
