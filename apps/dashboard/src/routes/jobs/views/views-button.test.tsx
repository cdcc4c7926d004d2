import { cleanup, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { renderInPage } from '../../../testing/render-in-page.js';
import type { JobsView } from '../jobs-view.js';
import { savedViews } from './saved-views.js';
import { ViewsButton } from './views-button.js';

afterEach(cleanup);
beforeEach(() => savedViews.set([]));

const view: JobsView = { state: 'dead', q: 'payload.vip:true', cursor: 'page-3', job: 'abcde-1' };
const SEARCH = '?state=dead&q=payload.vip%3Atrue';

async function openViews(of: JobsView) {
  const page = renderInPage(<ViewsButton view={of} />, '/jobs');
  await userEvent.click(screen.getByRole('button', { expanded: false }));
  return page;
}

it('saves a filter without its cursor and open job, and links to it', async () => {
  await openViews(view);
  await userEvent.type(screen.getByRole('textbox', { name: 'Save this view as' }), 'VIP that failed{Enter}');
  expect(savedViews.get()).toEqual([{ name: 'VIP that failed', search: SEARCH }]);
  expect(screen.getByRole('button', { name: 'VIP that failed' })).toBe(document.activeElement);
  cleanup();

  const { history } = await openViews({});
  await userEvent.click(screen.getByRole('link', { name: 'VIP that failed' }));
  expect(history.at(-1)).toBe(`/jobs${SEARCH}`);
});

it('overwrites a view with the same name, and deletes views', async () => {
  savedViews.set([{ name: 'mine', search: '?queue=mail' }]);
  await openViews(view);
  await userEvent.type(screen.getByRole('textbox'), 'mine{Enter}');
  expect(savedViews.get()).toEqual([{ name: 'mine', search: SEARCH }]);
  await userEvent.click(screen.getByRole('button', { expanded: false }));
  await userEvent.click(screen.getByRole('button', { name: 'Delete view mine' }));
  expect(savedViews.get()).toEqual([]);
});

it('keeps the time zone of a view, and gives the displayed one to a view that was saved without', async () => {
  vi.stubEnv('TZ', 'America/New_York');
  onTestFinished(() => void vi.unstubAllEnvs());
  savedViews.set([{ name: 'earlier', search: '?q=2027-01-04' }]);
  await openViews({ q: '2027-01-04', tz: 'Asia/Tokyo' });
  await userEvent.type(screen.getByRole('textbox'), 'later{Enter}');
  await userEvent.click(screen.getByRole('button', { name: 'later' }));
  expect(screen.getAllByRole('link').map((link) => link.getAttribute('href'))).toEqual([
    '/jobs?q=2027-01-04&tz=America%2FNew_York',
    '/jobs?q=2027-01-04&tz=Asia%2FTokyo',
  ]);
});

it('closes on Escape, restores focus and keeps the typed name', async () => {
  await openViews(view);
  await userEvent.type(screen.getByRole('textbox'), 'half{Escape}');
  expect(screen.queryByRole('textbox')).toBeNull();
  expect(screen.getByRole('button', { name: 'Views' })).toBe(document.activeElement);
  await userEvent.keyboard('{Enter}');
  expect(screen.getByRole<HTMLInputElement>('textbox').value).toBe('half');
});
