import { act, cleanup, screen, within } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { mockApi } from '../testing/mock-api.js';
import { refreshPage, renderInPage } from '../testing/render-in-page.js';
import { OverviewPage } from './overview/overview-page.js';
import { CommandPalette } from './palette/command-palette.js';
import { closePalette, togglePalette } from './palette/palette-open.js';

afterEach(() => {
  cleanup();
  closePalette();
  vi.unstubAllGlobals();
});

/** Mocks an overview with one queue. Returns its counts, which the test can change. */
function mockOverview(retrying = 0) {
  const counts = { scheduled: 0, ready: 7, leased: 0, completed: 0, dead: 0, cancelled: 0 };
  const rates = { enqueuedPerSecond: 0, completedPerSecond: 0, failedPerSecond: 0 };
  mockApi({
    'GET meta': () => ({ body: { role: 'admin', features: {} } }),
    'GET overview': () => ({ body: { queues: [], totals: { counts, retrying, rates } } }),
    'GET queues': () => ({ body: { queues: [{ name: 'mail', counts, retrying, rates }], total: { value: 1 } } }),
    'GET queues/names': () => ({ body: { queues: [{ name: 'mail', hasDeadJobs: counts.dead > 0 }] } }),
  });
  return counts;
}

it('keeps focus on a count that drops to zero', async () => {
  const counts = mockOverview();
  const { client } = renderInPage(<OverviewPage />);
  const link = within(await screen.findByRole('table')).getByRole('link', { name: '7' });
  link.focus();
  counts.ready = 0;
  await refreshPage(client);
  expect(link.textContent).toBe('0');
  expect(document.activeElement).toBe(link);
});

it('counts and links retrying jobs apart from scheduled ones', async () => {
  const counts = mockOverview(30);
  counts.scheduled = 42;
  const { client } = renderInPage(<OverviewPage />);
  const table = within(await screen.findByRole('table'));
  const scheduled = table.getByRole('link', { name: '12' });
  expect(scheduled.getAttribute('href')).toBe('/jobs?state=upcoming&queue=mail');
  expect(table.getByRole('link', { name: '30' }).getAttribute('href')).toBe('/jobs?state=retrying&queue=mail');
  counts.scheduled = 29;
  await refreshPage(client);
  expect(scheduled.textContent).toBe('0');
});

it('does not change the commands while the palette is open', async () => {
  const counts = mockOverview();
  const { client } = renderInPage(<CommandPalette />);
  const commands = () => screen.getAllByRole('option').map((option) => option.textContent);
  act(togglePalette);
  await screen.findByText('Pause mail');
  const before = commands();
  counts.dead = 1;
  await refreshPage(client);
  expect(commands()).toEqual(before);
  act(togglePalette);
  act(togglePalette);
  expect(commands()).toHaveLength(before.length + 1);
});
