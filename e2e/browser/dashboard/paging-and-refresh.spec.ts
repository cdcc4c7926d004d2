import type { Page } from '@playwright/test';
import { ReverseProxy } from '../../dashboard/reverse-proxy.js';
import { test as appTest, expect, NO_EXACT_COUNT } from '../fixtures/app.js';
import { closePages } from '../fixtures/base.js';
import { expectLoaded } from '../fixtures/page-load.js';
import { test as seededTest } from '../fixtures/scenario.js';

/** Large lists, background refreshes and time zones. */

const SLOW_MS = 2_000;

appTest(
  'pages of a 20,001-job list are small, have an exact total and need no scan',
  async ({ page, app, storeKind }) => {
    appTest.skip(storeKind === 'postgres', NO_EXACT_COUNT);
    await app.enqueue(
      'mail',
      Array.from({ length: 20_001 }, () => ({ payload: JSON.stringify({ text: 'x'.repeat(500) }) })),
    );
    const bodies: { rows: { id: string }[]; scan?: unknown; total: unknown; next?: string }[] = [];
    await page.goto(`${app.url}jobs?queue=mail`);
    await expect(page.getByText('1–50 of 20,001', { exact: true })).toBeVisible();
    let next: string | undefined;
    for (let number = 0; number < 100; number++) {
      const cursor = next === undefined ? '' : `&cursor=${encodeURIComponent(next)}`;
      const response = await page.request.get(`${app.url}api/v1/jobs?queue=mail&limit=200${cursor}`);
      const body = await response.body();
      expect(body.length).toBeLessThan(100_000);
      bodies.push(JSON.parse(String(body)));
      next = bodies.at(-1)?.next;
    }
    expect(new Set(bodies.flatMap(({ rows }) => rows.map(({ id }) => id))).size).toBe(20_000);
    for (const { scan, total } of bodies) {
      expect({ scan, total }).toEqual({ scan: undefined, total: { value: 20_001, relation: 'exact' } });
    }
    await page.goto(`${app.url}jobs?queue=mail&cursor=${encodeURIComponent(next ?? '')}`);
    await expect(
      page.getByText('50 of 20,001', { exact: true }).or(page.getByText('1 of 20,001', { exact: true })),
    ).toBeVisible();
  },
);

appTest(
  'a slow refresh keeps the row order, filter, selection, focus, scroll position and open job',
  async ({ context, page, app }) => {
    await app.enqueue(
      'mail',
      Array.from({ length: 60 }, () => ({})),
    );
    const proxy = await ReverseProxy.start(app.url);
    await page.goto(`${proxy.url}jobs?queue=mail`);
    const rows = page.locator('tr[data-row]');
    await expect(rows).toHaveCount(50);
    await rows.nth(30).scrollIntoViewIfNeeded();
    await rows.nth(30).hover();
    await rows.nth(28).getByRole('checkbox').check();
    await rows.nth(29).getByRole('link').first().focus();
    const before = await order(page);
    const scrolled = await scrollPositions(page);

    proxy.delayMs = SLOW_MS;
    await app.enqueue('mail', [{}, {}, {}]);
    await expect(page.getByText('3 newer: show')).toBeAttached();
    expect(await order(page)).toEqual(before);
    await expect(rows.nth(28).getByRole('checkbox')).toBeChecked();
    await expect(rows.nth(29).getByRole('link').first()).toBeFocused();
    expect(await scrollPositions(page)).toEqual(scrolled);

    // Switching the time zone must keep the same state.
    await page.getByRole('button', { name: 'Local time' }).click();
    await expect(page.getByRole('button', { name: 'UTC' })).toBeVisible();
    await expect(rows.nth(28).getByRole('checkbox')).toBeChecked();
    expect(await order(page)).toEqual(before);
    expect(await scrollPositions(page)).toEqual(scrolled);
    await rows.nth(29).getByRole('link').first().focus();

    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(/queue=mail&job=/);
    await expect(page.getByRole('complementary', { name: 'Job' })).toContainText('Payload');
    await page.goBack();
    await expect(page).toHaveURL(/queue=mail$/);
    await expect(rows.nth(28).getByRole('checkbox')).toBeChecked();
    proxy.delayMs = 0;
    await page.getByRole('button', { name: 'Cancel', exact: true }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Cancel 1 job' }).click();
    await expect(page.getByText('1 job cancelled')).toBeVisible();
    await expect(page).toHaveURL(/queue=mail$/);
    await closePages(context);
    await proxy.stop();
  },
);

appTest('turning a page shows the first row of the new page', async ({ page, app }) => {
  await app.store.enqueue(Array.from({ length: 100 }, (_, at) => ({ queue: `q-${at}`, name: 'send', payload: '{}' })));
  for (const path of ['jobs', 'queues']) {
    await page.goto(app.url + path);
    for (const [button, position] of [
      ['Next', /^(26–50|51–100) of 100$/],
      ['Previous', /^1–\d+ of 100$/],
    ] as const) {
      await page.getByRole('button', { name: button }).click();
      await expect(page.getByText(position)).toBeAttached();
      await expect(page.getByRole('row').nth(1)).toBeInViewport({ ratio: 1 });
    }
  }
});

const HOUR_MS = 3_600_000;
/** Twelve or thirteen hours from UTC, so that no time on a page is valid in both zones. */
const ZONE = 'Pacific/Auckland';

seededTest.describe('in a browser whose clock is two months fast', () => {
  seededTest.use({ timezoneId: ZONE });

  seededTest('ages and countdowns follow the server, and all times use one zone', async ({ page, dashboard }) => {
    await page.clock.setSystemTime(Date.now() + 60 * 24 * HOUR_MS);
    for (const path of ['', 'jobs?state=leased', 'jobs?state=scheduled', 'leases', 'activity']) {
      await page.goto(`${dashboard.url}${path}`);
      await expect(page.getByRole('row').nth(1)).toBeVisible();
      await expect(page.locator('main')).not.toContainText(/-\d+ ?(s|min|h|d)\b/);
      await expect(page.locator('main')).not.toContainText(/\b\d{2,} d (ago|overdue)\b/);
    }
    await page.goto(`${dashboard.url}jobs?state=leased`);
    const cells = page.getByRole('row').nth(1).getByRole('cell');
    await expect(cells.filter({ hasText: /^(<?\d+\ss|[12]\smin.*)$/ })).toBeVisible();

    await page.goto(`${dashboard.url}storage?range=10m`);
    await expectLoaded(page);
    await page.getByRole('button', { name: 'Table' }).first().click();
    const first = page.getByRole('table').first().getByRole('row').nth(1).getByRole('cell').first();
    await expect(first).toHaveText(nearbyTime(ZONE));
    await page.getByRole('button', { name: 'Local time' }).click();
    // Still a table: switching zones does not reset the page.
    await expect(first).toHaveText(nearbyTime('UTC'));
    for (const path of ['storage?range=10m', 'leases', '']) {
      await page.goto(`${dashboard.url}${path}`);
      await expectLoaded(page);
      const labels = await page.getByText(/\b\d\d:\d\d\b/).allTextContents();
      const clocks = labels.flatMap((label) => label.match(/\b\d\d:\d\d/g) ?? []);
      expect(clocks.filter((clock) => !nearbyTime('UTC').test(clock))).toEqual([]);
    }
  });
});

/** Matches a time of day within about two hours of now. */
function nearbyTime(timeZone: string): RegExp {
  const format = new Intl.DateTimeFormat('en-GB', { timeZone, hour: '2-digit', hourCycle: 'h23' });
  const hours = [-2, -1, 0, 1, 2].map((offset) => format.format(Date.now() + offset * HOUR_MS));
  return new RegExp(`^(${hours.join('|')}):`);
}

function order(page: Page): Promise<(string | null)[]> {
  return page.getByRole('row').evaluateAll((rows) => rows.map((row) => row.getAttribute('data-row')));
}

function scrollPositions(page: Page): Promise<number[]> {
  return page.evaluate(() => [...document.querySelectorAll('main, html')].map((part) => part.scrollTop));
}

appTest('an alert in the overview keeps focus while its text changes', async ({ page, app }) => {
  await app.createDeadJobs('mail', [{ class: 'Error', message: 'refused', stack: '' }]);
  await page.goto(app.url);
  const line = page.getByRole('link', { name: /died in mail/ });
  await line.focus();
  await app.createDeadJobs('mail', [{ class: 'Error', message: 'refused', stack: '' }]);
  await expect(line).toContainText('2 jobs');
  await expect(line).toBeFocused();
});
