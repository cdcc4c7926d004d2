import type { JobFilter, JobState } from '@holdfast/contract';
import { clausesOf, type FilterContext, parseFilter, stateOf } from '@holdfast/contract/filter';
import { token } from './filter/filter-tokens.js';

/** Retrying jobs are also scheduled. */
export type StateTab = JobState | 'retrying';

/** The state of the Jobs page that is stored in the URL, so that it survives a reload and can be shared. */
export interface JobsView {
  readonly state?: StateTab;
  readonly queue?: string;
  readonly name?: string;
  /** The rest of the filter, in the syntax of the filter bar. */
  readonly q?: string;
  readonly cursor?: string;
  /** The job whose panel is open. */
  readonly job?: string;
}

/** The job states in tab order. */
export const TAB_STATES: readonly JobState[] = ['scheduled', 'ready', 'leased', 'completed', 'dead', 'cancelled'];
/** A dummy context, sufficient for splitting a filter into clauses. Only the server evaluates filters. */
const LOCAL: FilterContext = { nowMs: 0 };
const TEXTS = ['queue', 'name', 'q', 'cursor', 'job'] as const;

/** An unknown state becomes part of the filter text, where it is reported instead of being ignored. */
export function parseJobsView(search: string): JobsView {
  const params = new URLSearchParams(search);
  const texts = TEXTS.flatMap((name) => {
    const value = params.get(name);
    return value === null || value === '' ? [] : [[name, value] as const];
  });
  const view: JobsView = Object.fromEntries(texts);
  const word = params.get('state') ?? '';
  const state = word === 'retrying' ? word : stateOf(word);
  if (state !== undefined) return { state, ...view };
  if (/^(all)?$/i.test(word)) return view;
  return { ...view, q: `${token('state', word)} ${view.q ?? ''}`.trim() };
}

/** Returns the query string for a view, or `''` for the default view. */
export function formatJobsView(view: JobsView): string {
  const params = new URLSearchParams();
  for (const name of ['state', ...TEXTS] as const) {
    const value = view[name];
    if (value !== undefined && value !== '') params.set(name, value);
  }
  const text = params.toString();
  return text === '' ? '' : `?${text}`;
}

/** Changes the filter and returns to the first page. The open job stays open. */
export function withFilter(
  view: JobsView,
  change: { readonly [Name in 'state' | 'queue' | 'name' | 'q']?: JobsView[Name] | undefined },
): JobsView {
  const { cursor: _, ...rest } = view;
  const merged = { ...rest, ...change };
  return Object.fromEntries(Object.entries(merged).filter(([, value]) => value !== undefined && value !== ''));
}

/** What the filter bar shows for a view. */
export function filterText({ queue, name, q }: JobsView): string {
  return [
    ...(queue === undefined ? [] : [token('queue', queue)]),
    ...(name === undefined ? [] : [token('name', name)]),
    ...(q === undefined ? [] : [q]),
  ].join(' ');
}

/**
 * The view for a text in the filter bar. A leading queue and name get parameters of their own, so that URLs stay
 * readable. A state in the text replaces that of the tab.
 */
export function withFilterText(view: JobsView, text: string): JobsView {
  const clauses = [...clausesOf(text, LOCAL)];
  const lift = (field: 'queue' | 'name') => {
    const meaning = clauses[0]?.meaning;
    const value = typeof meaning === 'object' ? meaning[field] : undefined;
    if (value !== undefined) clauses.shift();
    return value;
  };
  const own = { queue: lift('queue'), name: lift('name') };
  const state = parseFilter(text, LOCAL).filter.state === undefined ? view.state : undefined;
  return withFilter(view, { ...own, state, q: clauses.map(({ source }) => source).join(' ') });
}

/** The view of a state's tab, which replaces any state in the filter text. */
export function withState(view: JobsView, state: StateTab | undefined): JobsView {
  const others = clausesOf(view.q ?? '', LOCAL).filter(({ meaning }) => typeof meaning === 'string' || !meaning.state);
  return withFilter(view, { state, q: others.map(({ source }) => source).join(' ') });
}

/** Whether the filter selects by more than a tab, a queue and a name. */
export function isSearch({
  state: _state,
  retrying: _retrying,
  queue: _queue,
  name: _name,
  ...rest
}: JobFilter): boolean {
  return Object.keys(rest).length > 0;
}
