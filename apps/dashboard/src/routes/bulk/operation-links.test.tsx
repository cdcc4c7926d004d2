import { parseFilter } from '@holdfast/contract/internal/filter';
import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { renderInPage } from '../../testing/render-in-page.js';
import { filterText, parseJobsView, stateFilter } from '../jobs/jobs-view.js';
import { OperationLinks } from './operation-links.js';

afterEach(cleanup);

const AT_MS = Date.UTC(2027, 0, 4, 12);
const MANY = { ids: Array.from({ length: 6 }, (_, index) => `abcde-${index}`) };
const OLDER = { enqueuedBeforeMs: AT_MS + 1_000 };
const CHANGED = { ...OLDER, updatedFromMs: AT_MS + 4_000 };

/** The label of each link, with the job that it opens or the filter that the server reads from it. */
function linksOf(act: object, selection: object, change: object = {}) {
  const times = { createdAtMs: AT_MS, startsAtMs: AT_MS + 5_000, endedAtMs: AT_MS + 9_000 };
  renderInPage(<OperationLinks operation={{ act, selection, status: 'done', done: 6, ...times, ...change }} />);
  return screen.queryAllByRole('link').map((link) => {
    const view = parseJobsView(link.getAttribute('href')!.replace('/jobs', ''));
    const { filter, problems } = parseFilter(filterText(view), { nowMs: AT_MS }, stateFilter(view.state));
    expect(problems).toEqual([]);
    return [link.textContent, view.job ?? filter];
  });
}

it.each(['redrive', 'runNow', 'reschedule'])('keeps only the conditions that still hold after %s', (kind) => {
  const lasting = { queue: 'a "b"', name: 'send', group: 'acme inc', payload: { path: 'user.id', value: '4 2' } };
  const passing = { state: 'scheduled', retrying: true, errorText: 'refused', step: 'ship', attemptsMin: 3 };
  expect(linksOf({ kind }, { filter: { ...lasting, ...passing } })).toEqual([
    ['Jobs in a "b" changed since then', { ...lasting, ...CHANGED }],
  ]);
});

it.each(['cancel', 'drain'])('lists the jobs that were cancelled while %s ran', (kind) => {
  expect(linksOf({ kind }, MANY, { status: 'aborted' })).toEqual([
    ['Jobs cancelled at that time', { state: 'cancelled', ...CHANGED, updatedBeforeMs: AT_MS + 10_000 }],
  ]);
});

it('follows moved jobs to their new queue, within the selected period', () => {
  const period = { enqueuedFromMs: AT_MS - 9_123, enqueuedBeforeMs: AT_MS - 456 };
  expect(linksOf({ kind: 'transfer', queue: 'slow' }, { filter: { queue: 'mail', key: 'k', ...period } })).toEqual([
    ['Jobs in slow enqueued before then', { queue: 'slow', ...period }],
  ]);
});

it('leaves out a payload condition that a search cannot express', () => {
  const filter = { queue: 'mail', payload: { path: 'first name', value: 'Ada' } };
  expect(linksOf({ kind: 'reprioritise' }, { filter })[0]?.[1]).toEqual({ queue: 'mail', ...OLDER });
});

it('links to each job of a small selection', () => {
  const ids = ['abcde-1', 'abcde-2'];
  expect(linksOf({ kind: 'redrive' }, { ids })).toEqual(ids.map((id) => [id, id]));
});

it.each([
  ['a deletion', 'remove', {}],
  ['an action that changed nothing', 'redrive', { done: 0 }],
  ['an unfinished action', 'redrive', { status: 'running' }],
  ['an action whose jobs no filter tells from others', 'reprioritise', {}],
])('has no link for %s', (_, kind, change) => {
  expect(linksOf({ kind }, MANY, change)).toEqual([]);
});
