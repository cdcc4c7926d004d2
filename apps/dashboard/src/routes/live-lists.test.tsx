import { cleanup, fireEvent, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import type { ReactElement } from 'react';
import { afterEach, expect, it, vi } from 'vitest';
import { askAgain } from '../api/acts.js';
import { answerRequests } from '../testing/answering.js';
import { renderInPage } from '../testing/in-page.js';
import { deadJob } from '../testing/job-samples.js';
import { refreshPage } from '../testing/refresh-page.js';
import { DeadGroups } from './dead/dead-groups.js';
import { JobsPage } from './jobs/jobs-page.js';
import { LeasesPage } from './leases/leases-page.js';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const group = (id: string) => ({
  ...{ fingerprint: id, errorClass: 'Error', message: id, count: 1, queues: [], names: [], samples: [] },
  ...{ firstDeadAtMs: 0, lastDeadAtMs: 0 },
});
const lease = (id: string, place: number) => ({
  ...deadJob({ id }),
  ...{ token: id, worker: 'w', attempt: 1, leasedAtMs: 0, leaseMs: 9, remainingMs: place, extensions: 0 },
});
// biome-ignore lint/suspicious/noThenProperty: the word of the contract.
const expiry = (id: string, atMs: number) => ({ ...lease(id, 0), atMs, lateMs: 0, then: 'dead' });

const rows = () => [...document.querySelectorAll<HTMLElement>('tr[data-row]')];
const shownIds = () => rows().map((row) => row.dataset.row);
const focusedRow = () => document.activeElement?.closest('tr');
const point = () => fireEvent.mouseEnter(screen.getByRole('table'));

/** A page whose list has the rows `a` and `b` at first. */
async function showList(page: ReactElement, address = '/', expired: readonly string[] = []) {
  let ids = ['a', 'b'];
  const total = () => ({ value: ids.length, relation: 'exact' });
  const asked = answerRequests({
    'GET meta': () => ({ body: { role: 'admin', features: { bulk: true } } }),
    'GET jobs': () => ({ body: { rows: ids.map((id) => deadJob({ id })), total: total() } }),
    'GET dead/groups': () => ({ body: { groups: ids.map(group), total: total() } }),
    'GET leases': () => ({ body: { leases: ids.map(lease), expiries: expired.map(expiry) } }),
  });
  const { client } = renderInPage(page, address);
  await screen.findByText('b');
  const refreshTo = (...next: string[]) => {
    ids = next;
    return refreshPage(client);
  };
  const actLeaves = (...next: string[]) => {
    ids = next;
    askAgain(client);
    return waitFor(() => expect(shownIds()).toEqual(next));
  };
  return { asked, refreshTo, actLeaves };
}

it('shows what an act came to under the pointer, and what comes after it has emptied the list', async () => {
  const { actLeaves, refreshTo } = await showList(<JobsPage />);
  point();
  await actLeaves();
  await refreshTo('c');
  await refreshTo('d', 'c');
  expect(shownIds()).toEqual(['d', 'c']);
});

it('shows jobs that come to an empty list although one that has left is still selected', async () => {
  const { actLeaves, refreshTo } = await showList(<JobsPage />);
  await userEvent.keyboard('jx');
  await actLeaves();
  await refreshTo('c');
  expect(shownIds()).toEqual(['c']);
});

it('holds no errors still for an unfolded one that was redriven', async () => {
  const { actLeaves, refreshTo } = await showList(<DeadGroups queue={undefined} />);
  await userEvent.keyboard('j{Enter}');
  await actLeaves('b');
  await refreshTo('c', 'b');
  expect(shownIds()).toEqual(['c', 'b']);
});

it('keeps the bar above rows that have all moved on under the pointer', async () => {
  const { refreshTo } = await showList(<JobsPage />);
  point();
  await refreshTo();
  expect(screen.queryByRole('region', { name: 'Selection' })).not.toBeNull();
});

it('means the open job by a key, although its row has left and focus has gone to the next', async () => {
  const { asked, refreshTo } = await showList(<JobsPage />, '/jobs?job=a');
  await userEvent.keyboard('k');
  await refreshTo('b');
  await userEvent.keyboard('#');
  const plan = () => asked.find(({ path }) => path === 'bulk/plans')?.body;
  await waitFor(() => expect(plan()).toMatchObject({ selection: { ids: ['a'] } }));
});

it.each([
  ['jobs', JobsPage],
  ['leases', LeasesPage],
  ['errors', () => <DeadGroups queue={undefined} />],
])('hands focus on from where its row stood last, and scrolls nowhere: %s', async (_, Page) => {
  const { refreshTo } = await showList(<Page />);
  await userEvent.keyboard('j');
  const scroll = vi.spyOn(Element.prototype, 'scrollIntoView');
  await refreshTo('c', 'a', 'b');
  await refreshTo('c', 'b');
  expect(focusedRow()?.dataset.row).toBe('b');
  expect(scroll).not.toHaveBeenCalled();
});

it('holds leases still under the pointer, also where the note of newer ones comes up under it', async () => {
  const { refreshTo } = await showList(<LeasesPage />);
  point();
  await refreshTo('b', 'c');
  fireEvent.mouseOut(screen.getByRole('table'), { relatedTarget: screen.getByText('1 newer: show') });
  expect(shownIds()).toEqual(['a', 'b']);
  expect(rows()[0]?.textContent).toContain('moved on');
  fireEvent.click(screen.getByText('1 newer: show'));
  expect(shownIds()).toEqual(['b', 'c']);
});

it('walks past a job that is leased and among the expiries too', async () => {
  await showList(<LeasesPage />, '/leases', ['a', 'z']);
  await userEvent.keyboard('jjjj');
  expect(focusedRow()?.dataset.row).toBe('z');
});
