import type { Page } from '@playwright/test';
import { ReverseProxy } from '../../dashboard/reverse-proxy.js';
import { test as appTest, expect } from '../fixtures/app.js';
import { closePages } from '../fixtures/base.js';
import { expectLoaded } from '../fixtures/page-load.js';

const TABS = 7;
const QUEUE = 'receipts';

const test = appTest.extend<{ readonly reverseProxy: ReverseProxy }>({
  reverseProxy: async ({ context, app }, use) => {
    const reverseProxy = await ReverseProxy.start(app.url);
    await use(reverseProxy);
    await closePages(context);
    await reverseProxy.stop();
  },
});

test('seven tabs share one event stream, and another tab takes over when its owner closes', async ({
  context,
  app,
  reverseProxy,
}) => {
  await app.enqueue(QUEUE, [{}]);
  const tabs: Page[] = [];
  for (let number = 0; number < TABS; number++) {
    const tab = await context.newPage();
    await tab.goto(reverseProxy.url);
    await expect(readyJobs(tab)).toHaveText('1');
    tabs.push(tab);
  }
  await expect.poll(() => reverseProxy.firstChunks.length).toBe(1);
  expect(reverseProxy.streams).toBe(1);

  await app.enqueue(QUEUE, [{}, {}]);
  for (const tab of tabs) await expect(readyJobs(tab)).toHaveText('3');

  // The first tab holds the stream's lock.
  await tabs.shift()?.close();
  await expect.poll(() => reverseProxy.firstChunks.length).toBe(2);
  await app.enqueue(QUEUE, [{}]);
  for (const tab of tabs) await expect(readyJobs(tab)).toHaveText('4');
  expect(reverseProxy.streams).toBe(1);
});

test.describe('a lost connection', () => {
  test.use({ expectedErrors: [/net::ERR_|Failed to load resource/] });

  test('marks the data as stale, and catches up after reconnecting', { tag: '@main' }, async ({
    page,
    app,
    reverseProxy,
  }) => {
    await app.enqueue(QUEUE, [{}]);
    await page.clock.install();
    await page.goto(reverseProxy.url);
    await expect(readyJobs(page)).toHaveText('1');
    await expect.poll(() => reverseProxy.firstChunks.length).toBe(1);
    // Produce an event, so that the stream has an id to resume from.
    await app.enqueue(QUEUE, [{}]);
    await expect(readyJobs(page)).toHaveText('2');

    reverseProxy.disconnect();
    await page.clock.fastForward(12_000);
    await expect(page.getByText(/^Stale since/)).toBeVisible();
    await app.enqueue(QUEUE, [{}, {}, {}]);

    reverseProxy.reconnect();
    await expect(readyJobs(page)).toHaveText('5');
    await expect(page.getByText(/^Live ·/)).toBeVisible();
    await expect.poll(() => reverseProxy.firstChunks.length).toBe(2);
    expect(reverseProxy.lastEventIds.at(-1)).toMatch(/^[0-9a-f]+-\d+$/);
    expect(reverseProxy.firstChunks.at(-1)).toContain('"resumed":true');
  });

  test('shows an error on a page that has no data yet', async ({ page, reverseProxy }) => {
    // Another filter loads the page's script, but not its data.
    await page.goto(`${reverseProxy.url}jobs?state=dead`);
    await expect(page.getByRole('heading', { name: 'Jobs' })).toBeVisible();
    await page.getByRole('link', { name: 'Overview' }).click();
    await expect(page.getByText('No queues yet')).toBeVisible();
    await expectLoaded(page);
    // Pause live updates, or an automatic retry could remove the button before the click.
    await page.keyboard.press('.');
    reverseProxy.disconnect();
    await page.getByRole('link', { name: 'Jobs' }).click();
    await expect(page.getByRole('alert').filter({ hasText: 'The server did not respond' })).toHaveCount(1);
    reverseProxy.reconnect();
    await page.getByRole('button', { name: 'Try again' }).last().click();
    await expect(page.getByText(/^No jobs/)).toBeVisible();
  });
});

test('a page with live updates paused ignores server events', async ({ page, app, reverseProxy }) => {
  await app.enqueue(QUEUE, [{}]);
  await page.goto(reverseProxy.url);
  await expect(readyJobs(page)).toHaveText('1');
  await page.keyboard.press('.');
  await expect(page.getByText(/^Paused ·/)).toBeVisible();
  await expect.poll(() => reverseProxy.firstChunks.length).toBe(1);
  await app.enqueue(QUEUE, [{}]);
  const other = await page.context().newPage();
  await other.goto(reverseProxy.url);
  await expect(readyJobs(other)).toHaveText('2');
  await app.enqueue(QUEUE, [{}]);
  // This update comes through the stream, which the paused page reads for both tabs.
  await expect(readyJobs(other)).toHaveText('3');
  await expect(readyJobs(page)).toHaveText('1');
  await page.keyboard.press('.');
  await expect(readyJobs(page)).toHaveText('3');
});

/** The Ready cell in the queue's row. */
function readyJobs(page: Page) {
  return page.getByRole('row').filter({ hasText: QUEUE }).getByRole('cell').first();
}
