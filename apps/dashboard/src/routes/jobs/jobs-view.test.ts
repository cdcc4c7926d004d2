import type { JobState } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import { withParams } from '../search-params.js';
import {
  formatJobsView,
  type JobsView,
  parseJobsView,
  TAB_STATES,
  withFilter,
  withFilterText,
  withState,
} from './jobs-view.js';

describe('the URL of a view', () => {
  const views: readonly JobsView[] = [
    {},
    { state: 'dead' },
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

it('has a tab for every job state', () => {
  const states: Record<JobState, true> = {
    scheduled: true,
    ready: true,
    leased: true,
    completed: true,
    dead: true,
    cancelled: true,
  };
  expect([...TAB_STATES].sort()).toEqual(Object.keys(states).sort());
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

it('lets a typed state and a tab replace each other', () => {
  const typed = withFilterText({ state: 'ready' }, 'queue:mail failed error:hook was removed');
  expect(typed).toEqual({ queue: 'mail', q: 'failed error:hook was removed' });
  expect(withState(typed, 'ready')).toEqual({ state: 'ready', queue: 'mail', q: 'error:hook was removed' });
});
