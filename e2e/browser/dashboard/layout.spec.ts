import type { Locator } from '@playwright/test';
import { expect, test } from '../fixtures/app.js';
import { expectLoaded } from '../fixtures/page-load.js';

/** Layout with long names and full queues: text that distinguishes one item from another must not be truncated. */

const PAGES = ['', 'jobs', 'dead', 'leases', 'storage', 'activity'];
const HOST = 'ip-10-0-12-34.eu-central-1.compute.internal:4711';
const LONG_NAME = 'com.example.billing.subscription.renewal.payment-method-expiring-soon.v2';
const LONG_QUEUE = 'billing.subscription-renewal.europe-1';
const LINE_PX = 20;

test.use({ appOptions: { environmentLabel: 'staging eu-central-1 blue' } });

for (const width of [390, 768]) {
  test(`a long environment label pushes nothing off screen at ${width} px`, async ({ page, app }) => {
    await page.setViewportSize({ width, height: 844 });
    for (const path of PAGES) {
      await page.goto(app.url + path);
      await expectLoaded(page);
      const overflow = () => page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
      expect(await overflow(), path).toBeLessThanOrEqual(0);
      const theme = await boxOf(page.getByRole('radio', { name: 'Dark' }));
      expect(theme.x + theme.width).toBeLessThanOrEqual(width);
    }
  });
}

test('shows the user name when there is enough space', async ({ page, app }) => {
  await page.setViewportSize({ width: 768, height: 844 });
  await page.goto(app.url);
  const actor = page.getByTitle(/^grace@example\.org/);
  expect((await boxOf(actor)).width).toBeGreaterThan(100);
});

for (const width of [390, 768, 1280]) {
  test(`workers on one host are distinguishable and take one line each at ${width} px`, async ({ page, app }) => {
    await app.enqueue('mail', [{}, {}]);
    for (const worker of [`${HOST}/receipts`, `${HOST}/webhooks`]) {
      await app.store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker });
    }
    await page.setViewportSize({ width, height: 844 });
    await page.goto(`${app.url}leases`);
    const workers = page.getByRole('table', { name: 'Workers' }).getByRole('row');
    for (const end of ['4711/receipts', '4711/webhooks']) {
      const row = workers.filter({ hasText: end });
      expect((await boxOf(row)).height).toBeLessThan(2 * LINE_PX);
      expect(await isTruncated(row.getByText(end.slice(-8)).last())).toBe(false);
    }
  });
}

test('a long queue name wraps to two lines without making its row taller', async ({ page, app }) => {
  for (const queue of [LONG_QUEUE, 'mail']) {
    await app.enqueue(queue, [{}, {}]);
    await app.lease(queue, 1);
  }
  await page.setViewportSize({ width: 1280, height: 844 });
  for (const path of ['', 'jobs', 'leases']) {
    await page.goto(app.url + path);
    const rowOf = (queue: string) => page.getByRole('row').filter({ has: page.getByTitle(queue, { exact: true }) });
    expect(await isTruncated(rowOf(LONG_QUEUE).first().getByText(LONG_QUEUE)), path).toBe(false);
    const heights = [await boxOf(rowOf(LONG_QUEUE).first()), await boxOf(rowOf('mail').first())].map(
      ({ height }) => height,
    );
    expect(Math.abs((heights[0] ?? 0) - (heights[1] ?? 0)), path).toBeLessThanOrEqual(1);
  }
});

test('a job id is shortened before the name, and never disappears', async ({ page, app }) => {
  const [id = ''] = await app.enqueue('mail', [{ name: LONG_NAME }]);
  const shownId = page.getByRole('link').getByText(id);
  for (const width of [390, 768, 1280, 1920]) {
    await page.setViewportSize({ width, height: 844 });
    await page.goto(`${app.url}jobs`);
    await expect(shownId, String(width)).toBeInViewport({ ratio: 0.5 });
    // On a phone, the id has a line of its own.
    if (width === 390) expect(await isTruncated(shownId)).toBe(false);
    else if (await isTruncated(page.getByRole('table').getByText(LONG_NAME)))
      expect(await isTruncated(shownId), String(width)).toBe(true);
  }
});

test("long names leave space for a job's error at every width", async ({ page, app }) => {
  const message = 'The provider returned 401';
  const job = { name: 'send-order-confirmation-email', group: crypto.randomUUID() };
  await app.createDeadJobs('order-notifications', [{ class: 'Error', message }], job);
  await page.goto(`${app.url}jobs`);
  for (const width of [1280, 390, 768, 1920]) {
    await page.setViewportSize({ width, height: 844 });
    await expect(page.getByText(message), String(width)).toBeInViewport({ ratio: 0.99 });
  }
});

test('a failing job shows 54 characters of a long error, beside long names and an open job', async ({ page, app }) => {
  const message =
    '421 4.7.0 Service not available, closing transmission channel (caused by connect ETIMEDOUT relay:587)';
  const job = { name: LONG_NAME, group: crypto.randomUUID(), payload: '{"bookingId":"BK-891015"}' };
  const [id] = await app.createDeadJobs(LONG_QUEUE, [{ class: 'Error', message }], job);
  for (const [width, search] of [
    [1280, ''],
    [1280, `?job=${id}`],
    [768, ''],
    [390, ''],
  ] as const) {
    await page.setViewportSize({ width, height: 844 });
    await page.goto(`${app.url}jobs${search}`);
    const error = page.getByRole('table', { name: 'Jobs' }).getByText(message);
    expect(await visibleCharacters(error), `${width} ${search}`).toBeGreaterThanOrEqual(54);
  }
});

test("a phone shows a queue's retrying jobs without scrolling", async ({ page, app }) => {
  await app.createDeadJobs(LONG_QUEUE, Array(12).fill({ class: 'Error', message: 'refused' }));
  await app.enqueue(LONG_QUEUE, Array(1200).fill({}));
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`${app.url}queues`);
  await expect(page.getByRole('link', { name: /^Failing/ })).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('link', { name: 'Retrying' })).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('button', { name: /^More actions/ })).toBeInViewport({ ratio: 1 });
});

test('a long error takes three lines in the overview, and does not hide its count', async ({ page, app }) => {
  await app.createDeadJobs('mail', [{ class: 'Error', message: 'x'.repeat(400), stack: '' }]);
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(app.url);
  const problem = page.getByRole('link', { name: /^x+/ });
  // The count and the padding take one more line each.
  expect((await boxOf(problem)).height).toBeLessThanOrEqual(5 * LINE_PX);
  await expect(problem.getByText(/^1 job \(.+\) died in mail/)).toBeInViewport({ ratio: 1 });
});

test.describe('an invalid filter', () => {
  test.use({ expectedErrors: [/ 400 /] });

  test('shows an error that does not cover the states', async ({ page, app }) => {
    await page.goto(`${app.url}jobs`);
    await page.getByRole('combobox', { name: 'Filter' }).fill('foo:bar');
    const problem = page.getByText(/^Unknown key "foo"/);
    const { y, height } = await boxOf(problem);
    const states = await boxOf(page.getByRole('navigation', { name: 'States' }));
    expect(y + height).toBeLessThanOrEqual(states.y);
  });
});

test('a dialog focuses its first input', async ({ page, app }) => {
  const [id = ''] = await app.enqueue('mail', [{}]);
  await page.goto(`${app.url}jobs?job=${id}`);
  const more = page.getByRole('complementary', { name: 'Job' }).getByRole('button', { name: 'More', exact: true });
  await more.click();
  await page.getByRole('button', { name: 'Move', exact: true }).click();
  await expect(page.getByLabel('Destination queue')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(more).toBeFocused();
  await more.click();
  await page.getByRole('button', { name: 'Change priority' }).click();
  await expect(page.getByLabel(/^Priority/)).toBeFocused();
});

test('a paused queue can be resumed from the panel of a waiting job', async ({ page, app }) => {
  const [id = ''] = await app.enqueue('mail', [{}]);
  await app.store.pause('mail', { actor: 'ada' });
  await page.goto(`${app.url}jobs?job=${id}`);
  const why = page.getByRole('region', { name: 'Why is it not running?' });
  await expect(why).toContainText('Its queue was paused by ada');
  await why.getByRole('button', { name: 'Resume mail' }).click();
  await expect(why).not.toContainText('paused');
  expect((await app.store.queues())[0]?.paused).toBeUndefined();
});

test('the resume button is disabled for a viewer', async ({ page, app }) => {
  app.role = 'viewer';
  const [id = ''] = await app.enqueue('mail', [{}]);
  await app.store.pause('mail', { actor: 'ada' });
  await page.goto(`${app.url}jobs?job=${id}`);
  await expect(page.getByRole('button', { name: 'Resume mail' })).toHaveAttribute('aria-disabled', 'true');
});

async function boxOf(shown: Locator): Promise<{ x: number; y: number; width: number; height: number }> {
  await expect(shown).toBeVisible();
  return (await shown.boundingBox())!;
}

/** Whether the element, or an ancestor within its table row, clips its content. */
function isTruncated(shown: Locator): Promise<boolean> {
  return shown.evaluate((element) => {
    for (let at: Element | null = element; at !== null && at.tagName !== 'TR'; at = at.parentElement) {
      const { display, webkitLineClamp } = getComputedStyle(at);
      if (display !== 'inline' && at.scrollWidth > at.clientWidth + 1) return true;
      if (webkitLineClamp !== 'none' && at.scrollHeight > at.clientHeight + 1) return true;
    }
    return false;
  });
}

/** How many characters of an element's text are neither clipped nor covered. */
function visibleCharacters(shown: Locator): Promise<number> {
  return shown.evaluate((element) => {
    const range = document.createRange();
    return [...element.textContent].filter((_, at) => {
      range.setStart(element.firstChild!, at);
      range.setEnd(element.firstChild!, at + 1);
      const { x, y, width, height } = range.getBoundingClientRect();
      return document.elementFromPoint(x + width / 2, y + height / 2) === element;
    }).length;
  });
}
