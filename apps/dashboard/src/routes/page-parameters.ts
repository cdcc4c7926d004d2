import { filterToken, knownName, nearMiss, stateOf } from '@holdfast/contract/internal/filter';
import { MEMBER_STATES } from './flows/detail/member-states.js';
import { QUEUE_SORTS } from './queues/queue-order.js';
import { DURATIONS } from './storage/heatmap/durations.js';

/** Each parameter of a page, with the values that it can have. Where that is `ANY`, the page checks the value. */
type Parameters = Readonly<Record<string, readonly string[]>>;

const ANY: readonly string[] = [];
const TIME_RANGE = { range: ANY, from: ANY, to: ANY };
const FACETS = { state: ANY, queue: ANY, name: ANY };
const LIST = { q: ANY, cursor: ANY };

const PAGES: Readonly<Record<string, Parameters>> = {
  '/': TIME_RANGE,
  '/queues': { ...TIME_RANGE, ...LIST, sort: QUEUE_SORTS, reverse: ['true'] },
  '/queue': { ...TIME_RANGE, name: ANY, q: ANY, groups: ['held', 'failing'], section: ['groups', 'limits'], job: ANY },
  '/jobs': { ...LIST, ...FACETS, tz: ANY, sort: ['newest', 'slowest', 'due'], view: ['errors'], job: ANY },
  '/dead': { ...LIST, queue: ANY, view: ['jobs'], job: ANY },
  '/flows': { ...LIST, view: ['running', 'dead', 'completed', 'cancelled'], created: ANY, tz: ANY },
  '/flow': { ...LIST, id: ANY, view: ['table'], state: MEMBER_STATES, node: ANY, job: ANY },
  '/schedules': { ...LIST, queue: ANY, view: ['warnings'] },
  '/schedule': { queue: ANY, key: ANY, job: ANY },
  '/leases': { ...TIME_RANGE, job: ANY },
  '/storage': { ...TIME_RANGE, measure: DURATIONS },
  '/activity': { cursor: ANY },
  '/alerts': {},
};

/** Mail and chat programs add these to links. */
const TRACKING = /^(utm_\w+|\w*clid)$/;

export interface ParsedParameters {
  /** The valid parameters, under the names and with the values that the page reads. */
  readonly params: URLSearchParams;
  /** What is wrong with the others. */
  readonly problems: readonly string[];
}

/** Accounts for every parameter of a URL, because an ignored filter would offer actions on the wrong jobs. */
export function parseParameters(location: string, search: string): ParsedParameters {
  // The router ignores case and a trailing slash.
  const path = location.toLowerCase().replace(/(.)\/$/, '$1');
  const known = PAGES[path];
  if (known === undefined) return { params: new URLSearchParams(search), problems: [] };
  const params = new URLSearchParams();
  const problems: string[] = [];
  const terms: string[] = [];
  for (const [typedName, typed] of new URLSearchParams(search)) {
    if (typed === '' || TRACKING.test(typedName)) continue;
    const name = knownName(ownName(path, typedName), Object.keys(known));
    if (name === undefined) {
      if (path === '/jobs' && /^[a-z][\w.]*$/i.test(typedName)) terms.push(filterToken(typedName, typed));
      else problems.push(unknownParameter(typedName, Object.keys(known)));
      continue;
    }
    const choices = known[name]!;
    const value = choices === ANY ? typed : (knownName(typed, choices) ?? knownName(stateOf(typed) ?? '', choices));
    if (value === undefined) problems.push(`"${typedName}" cannot be "${typed}". Use ${choices.join(', ')}.`);
    else if ((params.get(name) ?? value) !== value) problems.push(`"${typedName}" can have only one value.`);
    else params.set(name, value);
  }
  // The filter language knows more keys, and reports those that it does not.
  if (terms.length > 0) params.set('q', [...params.getAll('q'), ...terms].join(' '));
  if (path === '/schedules' && params.has('q') && !params.has('queue')) {
    params.delete('q');
    problems.push('Schedules can be searched only within a queue.');
  }
  return { params, problems };
}

function ownName(path: string, typed: string): string {
  if (!/^(state|status)$/i.test(typed)) return typed;
  return path === '/flows' ? 'view' : 'state';
}

function unknownParameter(name: string, known: readonly string[]): string {
  const similar = nearMiss(name, known);
  return `This page has no parameter "${name}".${similar === undefined ? '' : ` Did you mean "${similar}"?`}`;
}
