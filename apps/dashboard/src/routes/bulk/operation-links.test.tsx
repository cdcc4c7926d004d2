import { parseFilter } from '@holdfast/contract/internal/filter';
import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { renderInPage } from '../../testing/render-in-page.js';
import { filterText, parseJobsView, stateFilter } from '../jobs/jobs-view.js';
import { OperationLinks } from './operation-links.js';

afterEach(cleanup);

const ALL = ['Show jobs', { operation: 'o1' }];
const DEAD = { state: 'dead', operation: 'o1' };

/** The label of each link, with the filter that the server reads from it. */
function linksOf(kind: string, fields: object) {
  renderInPage(<OperationLinks operation={{ id: 'o1', act: { kind }, done: 20, ...fields }} />);
  return screen.queryAllByRole('link').map((link) => {
    const view = parseJobsView(link.getAttribute('href')!.replace('/jobs', ''));
    return [link.textContent, parseFilter(filterText(view), { nowMs: 0 }, stateFilter(view.state)).filter];
  });
}

it.each([
  [13, 'exact', [['13 died again', DEAD], ALL]],
  [0, 'exact', [ALL]],
  [10_000, 'atLeast', [['At least 10,000 died again', DEAD], ALL]],
  [0, 'atLeast', [['Check whether any died again', DEAD], ALL]],
])('links to the jobs of a retry, of which %i died again (%s)', (value, relation, links) => {
  expect(linksOf('redrive', { jobsRecorded: true, diedAgain: { value, relation } })).toEqual(links);
});

it('has no link if the jobs of a retry were not recorded, and says so', () => {
  expect(linksOf('redrive', {})).toEqual([]);
  expect(screen.getByText('Whether any died again was not recorded.')).toBeDefined();
});
