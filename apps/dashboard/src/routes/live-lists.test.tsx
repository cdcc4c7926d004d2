import { cleanup, fireEvent, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import type { ReactElement } from 'react';
import { afterEach, expect, it, vi } from 'vitest';
import { invalidateAfterAction } from '../api/actions.js';
import { deadJob } from '../testing/job-samples.js';
import { mockApi } from '../testing/mock-api.js';
import { refreshPage, renderInPage } from '../testing/render-in-page.js';
import { DeadGroups } from './dead/dead-groups.js';
import JobsPage from './jobs/jobs-page.js';
import LeasesPage from './leases/leases-page.js';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const group = (id: string) => ({
  ...{ fingerprint: id, errorClass: 'Error', message: id, count: 1, queues: [], names: [], samples: [] },
  ...{ firstDeadAtMs: 0, lastDeadAtMs: 0 },
});
const lease = (id: string, index: number) => ({
  ...deadJob({ id }),
  ...{ token: id, worker: 'w', attempt: 1, leasedAtMs: 0, leaseMs: 9, remainingMs: index, extensions: 0 },
});
// biome-ignore lint/suspicious/noThenProperty: the API defines this field name.
const expiry = (id: string, atMs: number) => ({ ...lease(id, 0), atMs, noticedAtMs: atMs, process: 'w', then: 'dead' });

const rows = () => [...document.querySelectorAll<HTMLElement>('tr[data-row]')];
const shownIds = () => rows().map((row) => row.dataset.row);
const focusedRow = () => document.activeElement?.closest('tr');
const hover = () => fireEvent.mouseEnter(screen.getByRole('table'));

/** Renders a page whose list starts with the rows `a` and `b`. */
async function showList(page: ReactElement, address = '/', expired: readonly string[] = []) {
  let ids = ['a', 'b'];
  const total = () => ({ value: ids.length, relation: 'exact' });
  const requests = mockApi({
    'GET meta': () => ({ body: { role: 'admin', features: {} } }),
    'GET jobs': () => ({ body: { rows: ids.map((id) => deadJob({ id })), total: total() } }),
    'GET dead/groups': () => ({ body: { groups: ids.map(group), total: total() } }),
    'GET leases': () => ({
      body: { leases: ids.map(lease), total: ids.length, expiries: expired.map(expiry), idleQueues: [] },
    }),
  });
  const { client } = renderInPage(page, address);
  await screen.findByText('b');
  const refreshTo = (...next: string[]) => {
    ids = next;
    return refreshPage(client);
  };
  const applyAction = (...next: string[]) => {
    ids = next;
    invalidateAfterAction(client);
    return waitFor(() => expect(shownIds()).toEqual(next));
  };
  return { requests, refreshTo, applyAction };
}

it('updates a hovered list after an action, and keeps updating once it has been emptied', async () => {
  const { applyAction, refreshTo } = await showList(<JobsPage />);
  hover();
  await applyAction();
  await refreshTo('c');
  await refreshTo('d', 'c');
  expect(shownIds()).toEqual(['d', 'c']);
});

it('shows new jobs in an empty list while a removed job is still selected', async () => {
  const { applyAction, refreshTo } = await showList(<JobsPage />);
  await userEvent.keyboard('jx');
  await applyAction();
  await refreshTo('c');
  expect(shownIds()).toEqual(['c']);
});

it('unfreezes the error list after the expanded group is retried', async () => {
  const { applyAction, refreshTo } = await showList(<DeadGroups queue={undefined} />);
  await userEvent.keyboard('j{Enter}');
  await applyAction('b');
  await refreshTo('c', 'b');
  expect(shownIds()).toEqual(['c', 'b']);
});

it('keeps the bulk action bar when all rows are removed during a selection', async () => {
  const { refreshTo } = await showList(<JobsPage />);
  await userEvent.keyboard('jx');
  await refreshTo();
  expect(screen.queryByRole('region', { name: 'Selection' })).not.toBeNull();
});

it('applies a shortcut to the open job after its row is removed and focus has moved', async () => {
  const { requests, refreshTo } = await showList(<JobsPage />, '/jobs?job=a');
  await userEvent.keyboard('k');
  await refreshTo('b');
  await userEvent.keyboard('#');
  const plan = () => requests.find(({ path }) => path === 'bulk/plans')?.body;
  await waitFor(() => expect(plan()).toMatchObject({ selection: { ids: ['a'] } }));
});

it.each([
  ['jobs', JobsPage],
  ['leases', LeasesPage],
  ['errors', () => <DeadGroups queue={undefined} />],
])('moves focus to the latest position of a removed row without scrolling: %s', async (_, Page) => {
  const { refreshTo } = await showList(<Page />);
  await userEvent.keyboard('j');
  const scroll = vi.spyOn(Element.prototype, 'scrollIntoView');
  await refreshTo('c', 'a', 'b');
  await refreshTo('c', 'b');
  expect(focusedRow()?.dataset.row).toBe('b');
  expect(scroll).not.toHaveBeenCalled();
});

it('keeps leases frozen when the new-rows notice appears under the pointer', async () => {
  const { refreshTo } = await showList(<LeasesPage />);
  hover();
  await refreshTo('b', 'c');
  fireEvent.mouseOut(screen.getByRole('table'), { relatedTarget: screen.getByText('1 newer: show') });
  expect(shownIds()).toEqual(['a', 'b']);
  expect(rows()[0]?.textContent).toContain('moved on');
  fireEvent.click(screen.getByText('1 newer: show'));
  expect(shownIds()).toEqual(['b', 'c']);
});

it('moves past a job that is listed under both leases and expiries', async () => {
  await showList(<LeasesPage />, '/leases', ['a', 'z']);
  await userEvent.keyboard('jjjj');
  expect(focusedRow()?.dataset.row).toBe('b');
});
