import type { Page } from '@playwright/test';
import { Wire } from '../../dashboard/reverse-proxy.js';
import { expect, test as operatedTest } from '../fixtures/app.js';
import { closePages } from '../fixtures/base.js';
import { expectLoaded } from '../fixtures/page-load.js';

const TABS = 7;
const QUEUE = 'receipts';

const test = operatedTest.extend<{ readonly wire: Wire }>({
  wire: async ({ context, operated }, use) => {
    const wire = await Wire.start(operated.url);
    await use(wire);
    await closePages(context);
    await wire.stop();
  },
});

test('seven tabs share one event stream, and another tab takes over when its owner closes', async ({
  context,
  operated,
  wire,
}) => {
  await operated.enqueue(QUEUE, [{}]);
  const tabs: Page[] = [];
  for (let number = 0; number < TABS; number++) {
    const tab = await context.newPage();
    await tab.goto(wire.url);
    await expect(readyJobs(tab)).toHaveText('1');
    tabs.push(tab);
  }
  await expect.poll(() => wire.hellos.length).toBe(1);
  expect(wire.streams).toBe(1);

  await operated.enqueue(QUEUE, [{}, {}]);
  for (const tab of tabs) await expect(readyJobs(tab)).toHaveText('3');

  // The first tab holds the stream's lock.
  await tabs.shift()?.close();
  await expect.poll(() => wire.hellos.length).toBe(2);
  await operated.enqueue(QUEUE, [{}]);
  for (const tab of tabs) await expect(readyJobs(tab)).toHaveText('4');
  expect(wire.streams).toBe(1);
});

test.describe('a lost connection', () => {
  test.use({ provoked: [/net::ERR_|Failed to load resource/] });

  test('marks the data as stale, and catches up after reconnecting', async ({ page, operated, wire }) => {
    await operated.enqueue(QUEUE, [{}]);
    await page.clock.install();
    await page.goto(wire.url);
    await expect(readyJobs(page)).toHaveText('1');
    await expect.poll(() => wire.hellos.length).toBe(1);
    // Produce an event, so that the stream has an id to resume from.
    await operated.enqueue(QUEUE, [{}]);
    await expect(readyJobs(page)).toHaveText('2');

    wire.cut();
    await page.clock.fastForward(12_000);
    await expect(page.getByText(/^Stale since/)).toBeVisible();
    await operated.enqueue(QUEUE, [{}, {}, {}]);

    wire.mend();
    await expect(readyJobs(page)).toHaveText('5');
    await expect(page.getByText(/^Live ·/)).toBeVisible();
    await expect.poll(() => wire.hellos.length).toBe(2);
    expect(wire.lastEventIds.at(-1)).toMatch(/^[0-9a-f]+-\d+$/);
    expect(wire.hellos.at(-1)).toContain('"resumed":true');
  });

  test('shows an error on a page that has no data yet', async ({ page, wire }) => {
    await page.goto(wire.url);
    await expect(page.getByText('No queues yet')).toBeVisible();
    await expectLoaded(page);
    // Pause live updates, or an automatic retry could remove the button before the click.
    await page.keyboard.press('.');
    wire.cut();
    await page.getByRole('link', { name: 'Leases' }).click();
    // One alert for the workers and one for the leases.
    await expect(page.getByRole('alert').filter({ hasText: 'The server did not respond' })).toHaveCount(2);
    wire.mend();
    await page.getByRole('button', { name: 'Try again' }).last().click();
    await expect(page.getByText('No jobs are running')).toBeVisible();
  });
});

test('a page with live updates paused ignores server events', async ({ page, operated, wire }) => {
  await operated.enqueue(QUEUE, [{}]);
  await page.goto(wire.url);
  await expect(readyJobs(page)).toHaveText('1');
  await page.keyboard.press('.');
  await expect(page.getByText(/^Paused ·/)).toBeVisible();
  await expect.poll(() => wire.hellos.length).toBe(1);
  await operated.enqueue(QUEUE, [{}]);
  const other = await page.context().newPage();
  await other.goto(wire.url);
  await expect(readyJobs(other)).toHaveText('2');
  await operated.enqueue(QUEUE, [{}]);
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
