import { cleanup, fireEvent, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { renderInPage } from '../testing/render-in-page.js';
import FlowsPage from './flows/list/flows-page.js';
import JobsPage from './jobs/jobs-page.js';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
});

it.each([
  { path: '/jobs', page: <JobsPage />, field: 'Filter', inBerlin: 'tz=Europe%2FBerlin' },
  { path: '/flows', page: <FlowsPage />, field: 'Created', inBerlin: `FromMs=${Date.parse('2027-01-04T00:00+01:00')}` },
])('a link to $path selects the same period in every time zone', async ({ path, page, field, inBerlin }) => {
  const open = (zone: string, address: string) => {
    cleanup();
    const requests: string[] = [];
    vi.stubEnv('TZ', zone);
    vi.stubGlobal('fetch', (url: URL) => new Promise(() => requests.push(url.href)));
    const requested = () => requests.findLast((href) => href.includes(`api/v1${path}?`));
    return { ...renderInPage(page, address), requested };
  };
  const sender = open('Europe/Berlin', path);
  fireEvent.change(screen.getByLabelText(field), { target: { value: '2027-01-04' } });
  await expect.poll(sender.requested).toContain(inBerlin);
  expect(screen.queryByText(/time zone/)).toBeNull();

  const reader = open('America/New_York', sender.history.at(-1));
  await expect.poll(reader.requested).toBe(sender.requested());
  expect(screen.getByText('The dates in this filter are in the time zone Europe/Berlin.')).toBeDefined();
  fireEvent.click(screen.getByRole('link', { name: 'Use America/New_York instead' }));
  expect(reader.history.at(-1)).toMatch(/=2027-01-04&tz=America%2FNew_York$/);
});
