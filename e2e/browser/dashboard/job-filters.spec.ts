import { expectAccessible } from '../fixtures/accessibility.js';
import { expect, test } from '../fixtures/app.js';

const REMOVED = { class: 'UnrecoverableError', message: 'The hook was removed', stack: '' };

test.use({ expectedErrors: [/ 400 /], timezoneId: 'Asia/Tokyo' });

test('the column headings fit above short names', async ({ page, app }) => {
  await app.createDeadJobs('q', [REMOVED], { name: 'a' });
  await page.goto(`${app.url}jobs`);
  await expect(page.locator('tr[data-row]')).toHaveCount(1);
  const cut = await page
    .getByRole('columnheader')
    .evaluateAll((all) => all.filter((head) => head.scrollWidth > head.clientWidth).map((head) => head.textContent));
  expect(cut).toEqual([]);
});

test('a filter applies as it is typed, and an invalid one shows no list', async ({ page, app }) => {
  const payload = JSON.stringify({ orderId: 'o-1', token: 'hunter2' });
  await app.createDeadJobs('webhooks', [REMOVED, REMOVED], { name: 'deliver-subscription-renewal-notice', payload });
  await app.enqueue('mail', [{}]);
  const filter = page.getByRole('combobox', { name: 'Filter' });
  const rows = page.locator('tr[data-row]');
  await page.goto(`${app.url}jobs?state=failed`);
  await expect(rows).toHaveCount(2);
  await expect(rows.first()).toContainText('orderId o-1 token [redacted]');
  const name = rows.first().getByText('deliver-subscription-renewal-notice');
  expect(await name.evaluate((text) => text.scrollWidth - text.clientWidth)).toBe(0);

  await page.getByRole('checkbox', { name: 'Select all jobs of this page' }).check();
  await filter.fill('queue:webhook');
  await expect(page.getByText('Unknown queue "webhook". Did you mean "webhooks"?')).toBeVisible();
  await expect(rows).toHaveCount(0);
  await expect(page.getByRole('region', { name: 'Selection' })).toHaveCount(0);

  await filter.fill('Webhooks failed error:hook was removed');
  await expect(rows).toHaveCount(2);
  await expect(page.getByText(/^Read as: state is Dead · queue is “webhooks” · last error contains/)).toBeVisible();
  await filter.fill('enqueued:05.12.2020');
  await expect(page.getByText('enqueued since 5 Dec 2020, 00:00:00')).toBeVisible();

  await page.goto(`${app.url}jobs?state=zombie`);
  await expect(page.getByText('Unknown state "zombie"')).toBeVisible();
  await expect(rows).toHaveCount(0);
});

test('a search continues until it is stopped or complete', async ({ page, app }) => {
  const orders = Array.from({ length: 1000 }, (_, number) => ({ payload: `{"orderId":"o-${number}"}` }));
  const [oldest = ''] = await app.enqueue('orders', orders);
  await app.store.pause('mail', { actor: 'ada' });
  // Small batches stand in for a large store, and the gate holds the search after its first one.
  let openGate = () => {};
  const gate = new Promise<void>((resolve) => {
    openGate = resolve;
  });
  await page.route(/api\/v1\/jobs\?/, async (route) => {
    const url = new URL(route.request().url());
    url.searchParams.set('scanMax', '200');
    if (url.searchParams.has('cursor')) await gate;
    await route.continue({ url: url.href });
  });
  await page.goto(`${app.url}jobs?q=payload.orderId:o-0`);
  const progress = page.getByRole('region', { name: 'Search progress' });
  await expect(progress).toContainText('0 jobs found, 200');
  await expect(page.getByText('No job matches')).toHaveCount(0);
  await expectAccessible(page, 'a running search');
  await progress.getByRole('combobox', { name: 'Queue' }).selectOption('orders');
  await expect(page.getByRole('combobox', { name: 'Filter' })).toHaveValue('queue:orders payload.orderId:o-0');
  await expect(progress).toContainText('0 jobs found, 200');
  await progress.getByRole('button', { name: 'Stop' }).click();
  openGate();
  await expect(progress).toContainText('Search stopped.');
  await expect(page.getByText('Nothing found so far')).toBeVisible();

  await progress.getByRole('button', { name: 'Continue' }).click();
  await expect(progress).toContainText('Search finished. 1 job found, 1,000 checked');
  await expect(page.getByRole('row', { name: oldest })).toBeVisible();
  await expect(page.getByRole('mark')).toHaveText('o-0');
  await page.getByRole('combobox', { name: 'Filter' }).fill('payload.orderId:none');
  await expect(page.getByText('No job matches the filter')).toBeVisible();
  await expect(page.getByText(/retention/)).toBeVisible();
  await expect(progress).toContainText('0 jobs found, 1,000 checked');
});

test('the active tab is visible on a phone', async ({ page, app }) => {
  await app.enqueue('mail', [{}]);
  await page.setViewportSize({ width: 390, height: 800 });
  await page.goto(`${app.url}jobs?state=dead`);
  await expect(
    page.getByRole('navigation', { name: 'States' }).getByRole('link', { name: /^Dead\s*0/ }),
  ).toBeInViewport({ ratio: 0.99 });
});
