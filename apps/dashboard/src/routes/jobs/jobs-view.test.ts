import { describe, expect, it } from 'vitest';
import { displayedZone } from '../../settings/time-zone.js';
import { withParams } from '../search-params.js';
import {
  formatJobsView,
  type JobsView,
  parseJobsView,
  STATE_CHOICES,
  type StateChoice,
  withFacet,
  withFilter,
  withFilterText,
  withSort,
} from './jobs-view.js';

describe('the URL of a view', () => {
  const views: readonly JobsView[] = [
    {},
    { state: 'dead', sort: 'slowest' },
    { queue: 'évil/queue ?#%+&= \u202e<b>', name: 'send/../%2F', cursor: 'a+b/c==', job: 'abcde-1' },
    { state: 'scheduled', queue: ' ', name: '+' },
  ];

  it.each(views)('round-trips %j', (view) => {
    expect(parseJobsView(formatJobsView(view))).toEqual(view);
  });

  it('omits empty parameters', () => {
    expect(formatJobsView({ queue: '', name: '' })).toBe('');
  });

  it('accepts other names for a state, and keeps an unknown one for the server to reject', () => {
    expect(parseJobsView('?state=failed&queue=&other=1')).toEqual({ state: 'dead' });
    expect(parseJobsView('?state=zombie&q=age:5m')).toEqual({ q: 'state:zombie age:5m' });
  });
});

it('keeps the sort by due time and the groups only with a state that has them', () => {
  const view = { state: 'retrying', sort: 'due', view: 'errors' } as const;
  expect(withFacet(view, 'queue', 'mail')).toEqual({ ...view, queue: 'mail' });
  expect(withFacet(view, 'state', 'upcoming')).toEqual({ state: 'upcoming', sort: 'due' });
  expect(withFacet(view, 'state', 'dead')).toEqual({ state: 'dead' });
  expect(withSort({ state: 'dead' }, 'due')).toEqual({ sort: 'due' });
});

it('has a choice for every job state', () => {
  const states: Record<Exclude<StateChoice, 'scheduled'>, true> = {
    upcoming: true,
    retrying: true,
    ready: true,
    leased: true,
    completed: true,
    dead: true,
    cancelled: true,
  };
  expect([...STATE_CHOICES].sort()).toEqual(Object.keys(states).sort());
});

it('resets the page but keeps the open job when the filter changes', () => {
  const view: JobsView = { state: 'dead', queue: 'a', cursor: 'c', job: 'abcde-1' };
  expect(withFilter(view, { queue: 'b' })).toEqual({ state: 'dead', queue: 'b', job: 'abcde-1' });
  expect(withFilter(view, { state: undefined })).toEqual({ queue: 'a', job: 'abcde-1' });
});

it('changes the given parameters and keeps the others', () => {
  expect(withParams('?queue=a&job=1', { job: undefined, cursor: 'x y' })).toBe('?queue=a&cursor=x+y');
  expect(withParams('?job=1', { job: undefined })).toBe('');
});

describe('a facet and the search field', () => {
  const known = { queues: ['mail', 'orders'], names: ['send'] };

  it.each([
    ['state', 'failed', 'ready'],
    ['state', 'state:retrying', 'ready'],
    ['queue', 'queue:mail', 'orders'],
    ['queue', 'Mail', 'orders'],
    ['name', 'name:other', 'send'],
  ] as const)('replace the %s of each other: %s', (facet, term, choice) => {
    const typed = withFilterText({ [facet]: choice, sort: 'slowest' }, `${term} error:hook was removed`, known);
    expect(typed).toEqual({ q: `${term} error:hook was removed`, sort: 'slowest' });
    expect(withFacet(typed, facet, choice, known)).toEqual({
      [facet]: choice,
      q: 'error:hook was removed',
      sort: 'slowest',
    });
  });

  it('keep the other facets', () => {
    const view: JobsView = { state: 'dead', queue: 'mail' };
    expect(withFilterText(view, 'ada@example.org', known)).toEqual({ ...view, q: 'ada@example.org' });
    expect(withFacet({ ...view, q: 'name:send' }, 'queue', undefined, known)).toEqual({
      state: 'dead',
      q: 'name:send',
    });
  });

  it('lets a choice replace a misspelt term', () => {
    expect(withFacet({ q: 'queue:mial took:>2s' }, 'queue', 'mail', known)).toEqual({ queue: 'mail', q: 'took:>2s' });
  });
});

describe('the time zone of a filter', () => {
  it.each(['enqueued:2027-01-04T10:00..', 'dead 04.01.2027', 'changed:today'])('is stored with %s', (q) => {
    const view = withFilterText({}, q);
    expect(view).toEqual({ q, tz: displayedZone() });
    expect(parseJobsView(formatJobsView(view), 'Asia/Tokyo')).toEqual(view);
  });

  it.each(['age:<5m', 'enqueued:2027-01-04T10:00Z..', 'text:2027-01-04', ''])('is not needed for "%s"', (q) => {
    expect(withFilterText({ q: '2027-01-04', tz: 'Asia/Tokyo' }, q).tz).toBeUndefined();
  });

  it.each(['enqueued:2027-01-04 dead', 'enqueued:2027-01-'])('stays while the filter is edited to %s', (q) => {
    expect(withFilterText({ q: 'enqueued:2027-01-04', tz: 'Asia/Tokyo' }, q).tz).toBe('Asia/Tokyo');
  });

  it('is UTC if the URL names none', () => {
    expect(parseJobsView('?q=2027-01-04')).toEqual({ q: '2027-01-04', tz: 'UTC' });
  });
});
