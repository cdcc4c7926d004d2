import type { JobFilter } from '@holdfast/contract';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useLocation } from 'wouter';
import { facetsQuery } from '../../../api/facets.js';
import { countIn, useCounts } from '../../../api/overview.js';
import { FAST_REFRESH_MS, useRefresh } from '../../../live/refresh.js';
import { jobsText } from '../jobs-text.js';
import {
  type Facet,
  formatJobsView,
  isSearch,
  type JobsView,
  type KnownNames,
  STATE_CHOICES,
  type StateChoice,
  stateChoiceOf,
  stateFilter,
  withFacet,
} from '../jobs-view.js';

export interface Choice {
  readonly value: string;
  readonly label: string;
  /** Absent if it cannot be known without a search. */
  readonly count?: number | undefined;
  /** The count without the search. A short list has the largest choices. */
  readonly size?: number;
}

export interface FacetModel {
  readonly facet: Facet;
  readonly choices: readonly Choice[];
  /** The count of all choices together. Only the states have one, because two totals would seem to disagree. */
  readonly total?: number | undefined;
  readonly chosen: string | undefined;
  /** Present if `chosen` stands for several choices. */
  readonly combined?: { readonly label: string; readonly values: readonly string[] };
  hrefOf(value: string | undefined): string;
}

/** Saved views, typed filters and the sort by due time ask for both kinds of scheduled jobs. */
const BOTH_SCHEDULED = { label: jobsText.state.scheduled, values: ['upcoming', 'retrying'] };

/**
 * The states, queues and job names to choose from. Stores count jobs only by queue and state, so any other condition
 * hides the counts. So does a sort, which leaves out the jobs that have no duration or due time.
 * @param filter as the server parsed it, or `undefined` while it is loading or invalid
 */
export function useFacets(view: JobsView, filter: JobFilter | undefined) {
  const [path] = useLocation();
  const { queue, name } = filter ?? view;
  const state = filter ? stateChoiceOf(filter) : view.state;
  const query = facetsQuery({ ...stateFilter(state), ...(queue && { queue }) }, useRefresh(FAST_REFRESH_MS));
  const { data } = useQuery({ ...query, placeholderData: keepPreviousData });
  const { queues = [], names = [] } = data ?? {};
  const isPlain = view.q === undefined || (filter !== undefined && !isSearch(filter));
  const isCounted = isPlain && name === undefined && view.sort === undefined;
  const ofQueue = useCounts(queue);
  const byState = isCounted ? ofQueue : undefined;
  const known: KnownNames = {
    queues: queues.map((one) => one.name),
    names: [...names.map((one) => one.name), ...(name === undefined ? [] : [name])],
  };
  const model = (facet: Facet, chosen: string | undefined, choices: Choice[], total?: number): FacetModel => ({
    facet,
    chosen,
    total,
    // What the URL asks for is listed even if it does not exist, so that the reader sees why there are no jobs.
    choices:
      chosen === undefined || choices.some(({ value }) => value === chosen)
        ? choices
        : [{ value: chosen, label: chosen }, ...choices],
    hrefOf: (value) => `${path}${formatJobsView(withFacet(view, facet, value, known))}`,
  });
  const countOf = (value: StateChoice) => byState && countIn(byState, value);
  const stateChoices = STATE_CHOICES.map((value) => ({
    value,
    label: jobsText.state[value],
    count: countOf(value),
  }));
  const queueChoices = queues.map((one) => ({
    ...choiceOf(one),
    size: one.count,
    count: isCounted ? one.count : undefined,
  }));
  const facets = [
    {
      ...model('state', state, stateChoices, byState && sum(Object.values(byState.counts))),
      ...(state === 'scheduled' && { choices: stateChoices, combined: BOTH_SCHEDULED }),
    },
    model('queue', queue, queueChoices),
    model('name', name, names.map(choiceOf)),
  ];
  return { facets, known, state, count: state && countOf(state) };
}

function choiceOf({ name }: { readonly name: string }): Choice {
  return { value: name, label: name };
}

function sum(counts: readonly number[]): number {
  return counts.reduce((total, count) => total + count, 0);
}
