import type { JobFilter, JobState } from '@holdfast/contract';
import { clausesOf, type FilterContext, parseFilter, stateOf } from '@holdfast/contract/internal/filter';
import type { JobSort } from '../../api/jobs.js';
import { displayedZone } from '../../settings/time-zone.js';
import { zoneOfDates } from '../date-zone.js';
import { token } from './filter/filter-tokens.js';

/** A scheduled job is either `retrying` or `upcoming`. Only the second is called Scheduled on screen. */
export type StateChoice = JobState | 'retrying' | 'upcoming';

/** The state of the Jobs page that is stored in the URL, so that it survives a reload and can be shared. */
export interface JobsView {
  readonly state?: StateChoice;
  readonly queue?: string;
  readonly name?: string;
  /** The text of the search field. */
  readonly q?: string;
  /** The time zone of the dates in `q`. */
  readonly tz?: string;
  /** Without it, the newest jobs come first. */
  readonly sort?: JobSort;
  /** Groups the jobs by error, while the state is `retrying`. */
  readonly view?: 'errors';
  readonly cursor?: string;
  /** The job whose panel is open. */
  readonly job?: string;
}

/** The parts of the filter that can be chosen from a list, as well as typed. */
export type Facet = 'state' | 'queue' | 'name';

/** The words that the server reads as a queue or a job name when they are typed without a key. */
export type KnownNames = Pick<FilterContext, 'queues' | 'names'>;

/** Every job is in exactly one of these. */
export const STATE_CHOICES: readonly StateChoice[] = [
  'upcoming',
  'ready',
  'leased',
  'retrying',
  'completed',
  'dead',
  'cancelled',
];
export const JOB_SORTS: readonly JobSort[] = ['slowest', 'due'];
const FACETS: readonly Facet[] = ['state', 'queue', 'name'];
const TEXTS = ['queue', 'name', 'q', 'cursor', 'job'] as const;

/**
 * An unknown state becomes part of the filter text, where it is reported instead of being ignored.
 * @param defaultZone the zone of the dates in a URL that names none
 */
export function parseJobsView(search: string, defaultZone = 'UTC'): JobsView {
  const params = new URLSearchParams(search);
  const texts = TEXTS.flatMap((name) => {
    const value = params.get(name);
    return value === null || value === '' ? [] : [[name, value] as const];
  });
  const sort = JOB_SORTS.find((known) => known === params.get('sort'));
  const tz = zoneOfDates(params.get('q') ?? '', params.get('tz') || undefined, defaultZone);
  const view: JobsView = {
    ...Object.fromEntries(texts),
    ...(tz && { tz }),
    ...(sort && { sort }),
    ...(params.get('view') === 'errors' && { view: 'errors' }),
  };
  const word = params.get('state') ?? '';
  const state = word === 'retrying' || word === 'upcoming' ? word : stateOf(word);
  if (state !== undefined) return { state, ...view };
  if (/^(all)?$/i.test(word)) return view;
  return { ...view, q: `${token('state', word)} ${view.q ?? ''}`.trim() };
}

/** Returns the query string for a view, or `''` for the default view. */
export function formatJobsView(view: JobsView): string {
  const params = new URLSearchParams();
  for (const name of [...FACETS, 'q', 'tz', 'sort', 'view', 'cursor', 'job'] as const) {
    const value = view[name];
    if (value !== undefined && value !== '') params.set(name, value);
  }
  const text = params.toString();
  return text === '' ? '' : `?${text}`;
}

/** Changes the filter or the order, and returns to the first page. The open job stays open. */
export function withFilter(
  view: JobsView,
  change: { readonly [Name in Facet | 'q' | 'tz' | 'sort' | 'view']?: JobsView[Name] | undefined },
): JobsView {
  const { cursor: _, ...rest } = view;
  const merged = { ...rest, ...change };
  return Object.fromEntries(Object.entries(merged).filter(([, value]) => value !== undefined && value !== ''));
}

/** The queue, name and search of a view as one text, in which the server corrects and reports misspelt names. */
export function filterText({ queue, name, q }: JobsView): string {
  return [
    ...(queue === undefined ? [] : [token('queue', queue)]),
    ...(name === undefined ? [] : [token('name', name)]),
    ...(q === undefined ? [] : [q]),
  ].join(' ');
}

/** The view for a text in the search field. A state, queue or name in the text replaces the chosen one. */
export function withFilterText(view: JobsView, text: string, known: KnownNames = {}): JobsView {
  const { filter } = parseFilter(text, { ...known, nowMs: 0 });
  const replaced = FACETS.filter((facet) => filter[facet] !== undefined).map((facet) => [facet, undefined]);
  const tz = zoneOfDates(text, view.tz, displayedZone());
  return withFilter(view, { ...Object.fromEntries(replaced), q: text, tz });
}

/** The view for a choice in a facet, which replaces any term for that facet in the search field. */
export function withFacet(view: JobsView, facet: Facet, value: string | undefined, known: KnownNames = {}): JobsView {
  const others = clausesOf(view.q ?? '', { ...known, nowMs: 0 }).filter(({ source, meaning }) =>
    typeof meaning === 'string' ? !source.toLowerCase().startsWith(`${facet}:`) : meaning[facet] === undefined,
  );
  const changed = withFilter(view, { [facet]: value, q: others.map(({ source }) => source).join(' ') });
  if (facet !== 'state') return changed;
  return withFilter(changed, {
    sort: changed.sort === 'due' && !hasDueTime(changed.state) ? undefined : changed.sort,
    view: value === 'retrying' ? changed.view : undefined,
  });
}

/** The view in another order. Sorting by due time leaves a state whose jobs have none. */
export function withSort(view: JobsView, sort: JobSort | undefined): JobsView {
  return withFilter(view, { sort, state: sort === 'due' && !hasDueTime(view.state) ? undefined : view.state });
}

function hasDueTime(state: StateChoice | undefined): boolean {
  return state === 'scheduled' || state === 'upcoming' || state === 'retrying';
}

/** Whether the filter selects by more than a state, a queue and a name. */
export function isSearch({
  state: _state,
  retrying: _retrying,
  upcoming: _upcoming,
  queue: _queue,
  name: _name,
  ...rest
}: JobFilter): boolean {
  return Object.keys(rest).length > 0;
}

/** The conditions of the API for a choice of state. */
export function stateFilter(state: StateChoice | undefined): Pick<JobFilter, 'state' | 'retrying' | 'upcoming'> {
  if (state === 'retrying' || state === 'upcoming') return { state: 'scheduled', [state]: true };
  return { ...(state && { state }) };
}

/** The choice of state that a filter has. */
export function stateChoiceOf({ state, retrying, upcoming }: JobFilter): StateChoice | undefined {
  return retrying ? 'retrying' : upcoming ? 'upcoming' : state;
}
