import type { Locator, Page } from '@playwright/test';
import { seedHistory } from '../../dashboard/seed-history.js';
import { expectAccessible } from '../fixtures/accessibility.js';
import { expect, test } from '../fixtures/app.js';
import { expectLoaded } from '../fixtures/page-load.js';

const HOUR_MS = 3_600_000;
const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true });
const throughput = (page: Page) => region(page, 'Throughput').getByRole('img');

test("last night's outage is on every page, over one time range", { tag: ['@main', '@postgres'] }, async ({
  page,
  app,
}) => {
  const completed = await seedHistory(app);
  await page.goto(app.url);
  await expectLoaded(page);
  await expect(region(page, 'Incidents')).not.toContainText('crashed');

  await page.getByRole('radio', { name: '7 d' }).click();
  await expect(region(page, 'Incidents')).toContainText('Process 4100 on shop-a crashed');
  await expect(page.getByRole('img', { name: 'Ready, last 7 days' }).locator('path').first()).toHaveAttribute('d', /L/);
  // One gap before the first start, and one after the crash.
  await expect(throughput(page).getByText('No data')).toHaveCount(2);
  await throughput(page).locator('[data-marker=failure] span').hover();
  await expect(throughput(page)).toContainText('crashed');
  const total = completed('webhooks').toLocaleString('en-US');
  await expect(page.getByRole('row', { name: /^webhooks/ })).toContainText(total);
  await expectAccessible(page, 'the overview with history');

  await page.getByRole('link', { name: 'webhooks', exact: true }).click();
  await expect(page.getByRole('main')).toContainText(`Completed${total}last 7 days`);
  await page.getByRole('heading', { name: 'Latency and backlog' }).click();
  await expect(page.getByText(/^Run: p50/)).toContainText(/ ms.* s$/);
  await page.getByRole('link', { name: 'Leases', exact: true }).click();
  await expect(page.getByRole('img', { name: /last 7 days: 6 leases expired/ })).toBeVisible();
  await expect(region(page, 'Lost leases')).toContainText('shop-a:4100 lost 6 leases in webhooks');
  const causeColour = await region(page, 'Lost leases')
    .getByText('Not renewed')
    .evaluate((cause) => getComputedStyle(cause).color);
  const legend = region(page, 'Lost leases over time').getByText(/^Expired/);
  await expect(legend.locator('[aria-hidden]')).toHaveCSS('background-color', causeColour);
  await page.keyboard.type('gs');
  await expect(page.getByRole('img', { name: /latency, last 7 days: at most/ })).toBeVisible();
  // The alert of the webhook outage does not concern the disk.
  await expect(page.locator('[data-marker]')).toHaveAttribute('data-marker', 'failure');

  await expect(region(page, 'Incidents')).toHaveCount(0);
  await page.getByRole('link', { name: 'Overview' }).click();
  await region(page, 'Incidents').getByRole('listitem').filter({ hasText: 'crashed' }).getByRole('link').click();
  expect(zoomedMs(page)).toBe(HOUR_MS);
  await expect(region(page, 'Incidents')).toContainText('crashed');
});

test('dragging zooms, Back undoes it, and a link lists the jobs that failed then', async ({ page, app }) => {
  const [id = ''] = await app.createDeadJobs('mail', [{ class: 'SmtpError', message: 'mailbox is full' }]);
  await page.goto(`${app.url}?range=24h`);
  const follow = (name: string) => region(page, 'Throughput').getByRole('link', { name, exact: true }).click();

  await throughput(page).click();
  await expect(page).toHaveURL(/range=24h$/);
  await drag(throughput(page), 0.5, 0.25);
  expect(zoomedMs(page) / HOUR_MS).toBeCloseTo(6, 0);
  await expect(region(page, 'Throughput')).toContainText('Nothing was recorded');
  for (const name of ['dead', 'waiting for a retry', 'retried']) {
    await follow(name);
    await expect(page.getByText('No job matches the filter')).toBeVisible();
    await page.goBack();
  }
  await page.goBack();
  await expect(page.getByRole('radio', { name: '24 h' })).toBeChecked();

  await drag(throughput(page), 0.9, 1.01);
  await expect(region(page, 'Throughput')).toContainText('1 failed attempt');
  await follow('dead');
  await expect(page.getByRole('row').filter({ hasText: id })).toBeVisible();
});

test('the keyboard zooms without losing focus', async ({ page, app }) => {
  await app.enqueue('mail', [{}]);
  await page.goto(`${app.url}?range=10m`);
  for (const key of ['Home', 'Shift+ArrowRight', 'Shift+ArrowRight', 'Enter']) await throughput(page).press(key);
  expect(zoomedMs(page)).toBe(30_000);
  await expect(region(page, 'Throughput')).toContainText('Nothing was recorded');
  await expect(throughput(page)).toBeFocused();
});

test('a short range shows new jobs and operator actions as they happen', async ({ page, app }) => {
  await app.enqueue('mail', [{}]);
  await page.goto(`${app.url}?range=10m`);
  await expect(region(page, 'Throughput')).toContainText('1 enqueued');
  await page.getByRole('button', { name: 'Pause mail' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Pause' }).click();
  await app.enqueue('mail', [{}, {}]);
  await expect(region(page, 'Throughput')).toContainText('3 enqueued');
  await expect(region(page, 'Incidents')).toContainText('Pause (mail) by grace@example.org');
  await expect(throughput(page).locator('[data-marker=action]')).toBeVisible();
});

test('the fsync chart of a new store starts with the store', async ({ page, app, storeKind }) => {
  test.skip(storeKind !== 'log', 'only the log store has an fsync chart');
  await app.enqueue('mail', [{}]);
  await page.goto(`${app.url}storage`);
  const chart = region(page, 'fsync latency').getByRole('img');
  for (const key of ['Home', 'Shift+ArrowRight', 'Enter']) await chart.press(key);
  const fromMs = Date.parse(new URL(page.url()).searchParams.get('from') ?? '');
  expect(fromMs).toBeGreaterThan((await app.store.storage()).recovery.atMs - 60_000);
});

test('an open chart draws a series that appears, and survives its removal', async ({ page, app }) => {
  let interruptedLeases = 0;
  await page.route(/\/history\?/, async (route) => {
    const json = await (await route.fetch()).json();
    json.totals.interruptedLeases = interruptedLeases;
    json.points.fill(json.totals);
    await route.fulfill({ json });
  });
  const hasBars = () =>
    page.locator('canvas').evaluate((canvas: HTMLCanvasElement) => {
      const { data } = canvas.getContext('2d')!.getImageData(0, 0, canvas.width, canvas.height);
      return data.some((red, at) => at % 4 === 0 && data[at + 3]! > 200 && red - data[at + 2]! > 80);
    });
  await page.goto(`${app.url}leases`);
  expect(await hasBars()).toBe(false);
  for (const [range, count] of Object.entries({ '24 h': 4, '7 d': 0 })) {
    interruptedLeases = count;
    await page.getByRole('radio', { name: range }).click();
    await expect.poll(hasBars).toBe(count > 0);
  }
  await page.unrouteAll({ behavior: 'wait' });
});

test('an invalid range is reported', async ({ page, app }) => {
  await page.goto(`${app.url}leases?range=1y`);
  await expect(page.getByRole('alert')).toContainText('but received "1y"');
});

test('no number is truncated at 390 px', async ({ page, app }) => {
  await app.enqueue('subscription-renewals', new Array(8_000).fill({}));
  await page.setViewportSize({ width: 390, height: 844 });
  for (const path of ['', 'queue?name=subscription-renewals', 'leases', 'storage']) {
    await page.goto(app.url + path);
    await expectLoaded(page);
    const truncated = await page
      .locator('html, td, dd')
      .evaluateAll((all) => all.filter((cell) => cell.scrollWidth > cell.clientWidth).map((cell) => cell.textContent));
    expect(truncated, path).toEqual([]);
  }
});

test.describe('with history turned off', () => {
  test.use({ appOptions: { history: false } });

  test("a queue's page says so, and shows recent throughput and sampled timings", async ({ page, app }) => {
    await app.enqueue('mail', [{}, {}]);
    await app.store.ack(await app.lease('mail', 2));
    await page.goto(`${app.url}queue?name=mail`);
    await expect(page.getByText('History is turned off')).toBeVisible();
    await expect(region(page, 'Throughput')).toContainText('2 completed');
    await page.getByRole('heading', { name: 'Latency' }).click();
    await expect(region(page, 'Latency')).toContainText('Based on the newest 2 completed jobs');
  });
});

/** Drags between two positions, given as shares of the chart's width. */
async function drag(chart: Locator, from: number, to: number): Promise<void> {
  await chart.hover();
  const { x, y, width } = (await chart.boundingBox())!;
  const { mouse } = chart.page();
  await mouse.move(x + width * from, y + 20);
  await mouse.down();
  await mouse.move(x + width * to, y + 20, { steps: 4 });
  await mouse.up();
}

function zoomedMs(page: Page): number {
  const { searchParams } = new URL(page.url());
  return Date.parse(searchParams.get('to') ?? '') - Date.parse(searchParams.get('from') ?? '');
}
