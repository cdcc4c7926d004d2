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

test('a filter applies as it is typed, and an invalid one shows no list', { tag: '@main' }, async ({ page, app }) => {
  const payload = JSON.stringify({ orderId: 'o-1', token: 'hunter2' });
  await app.createDeadJobs('webhooks', [REMOVED, REMOVED], { name: 'deliver-subscription-renewal-notice', payload });
  await app.enqueue('mail', [{}]);
  const filter = page.getByRole('combobox', { name: 'Filter' });
  const rows = page.locator('tr[data-row]');
  await page.goto(`${app.url}jobs?state=failed`);
  await expect(rows).toHaveCount(2);
  await expect(rows.first()).toContainText('The hook was removed orderId o-1 · token [redacted]', {
    useInnerText: true,
  });
  const name = rows.first().getByText('deliver-subscription-renewal-notice');
  expect(await name.evaluate((text) => text.scrollWidth - text.clientWidth)).toBe(0);

  await filter.fill('attempts:>0 queue:');
  await expect(page).toHaveURL(/q=attempts%3A%3E0$/);
  await expect(page.getByRole('option')).toHaveText(['queue:mail', 'queue:webhooks']);
  await expect(page.getByText('“queue:” is not applied yet.')).toBeAttached();
  await expect(filter).toHaveAttribute('aria-invalid', 'false');

  await page.getByRole('checkbox', { name: 'Select all jobs of this page' }).press('Space');
  await expect(page.getByRole('region', { name: 'Selection' })).toBeVisible();
  await filter.fill('queue:webhook');
  await filter.press('Enter');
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
  await page.getByRole('link', { name: 'orders', exact: true }).click();
  await expect(page).toHaveURL(/jobs\?queue=orders&q=payload.orderId%3Ao-0$/);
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

test('a mouse narrows the list by facets, which become menus on a phone', async ({ page, app }) => {
  await app.createDeadJobs('webhooks', [REMOVED, REMOVED], { name: 'deliver' });
  await app.enqueue('mail', [{ name: 'welcome' }, { name: 'receipt' }, { name: 'receipt' }]);
  const rows = page.locator('tr[data-row]');
  const facet = (name: string) => page.getByRole('navigation', { name }).getByRole('link');
  await page.goto(`${app.url}jobs`);
  await expect(facet('Queues to list')).toHaveText(['All', 'mail 3', 'webhooks 2']);
  await facet('States').filter({ hasText: 'Ready 3' }).click();
  await expect(facet('Queues to list')).toHaveText(['All', 'mail 3', 'webhooks 0']);
  await facet('Queues to list').filter({ hasText: 'mail' }).click();
  await expect(facet('Job names')).toHaveText(['All', 'receipt', 'welcome']);
  await facet('Job names').filter({ hasText: 'receipt' }).click();
  await expect(page).toHaveURL(/jobs\?state=ready&queue=mail&name=receipt$/);
  await expect(rows).toHaveCount(2);
  // Stores do not count jobs by name.
  await expect(facet('Queues to list')).toHaveText(['All', 'mail', 'webhooks']);

  await page.setViewportSize({ width: 390, height: 800 });
  await page.getByRole('combobox', { name: 'Filter' }).fill('name:deliver failed');
  await page.getByRole('button', { name: 'mail' }).click();
  const menu = page.getByRole('region', { name: 'Queues to list' });
  await expect(menu).toBeInViewport({ ratio: 1 });
  await expectAccessible(page, 'a menu of queues');
  await menu.getByRole('link', { name: 'webhooks' }).click();
  await expect(page).toHaveURL(/jobs\?queue=webhooks&q=name%3Adeliver\+failed$/);
  await expect(page.getByRole('button', { name: 'Dead', exact: true })).toBeVisible();
  await expect(rows.first().getByText(REMOVED.message)).toBeInViewport({ ratio: 0.99 });
});

test('the slowest jobs are collected from every batch of a scan', { tag: '@postgres' }, async ({ page, app }) => {
  const [slowest = ''] = await app.enqueue('orders', [{}]);
  const slow = await app.lease('orders', 1);
  await app.enqueue('orders', Array(120).fill({}));
  await app.store.ack(await app.lease('orders', 120));
  // Durations are whole milliseconds, so this one must last longer by at least one.
  const endedAtMs = Date.now();
  await expect.poll(() => Date.now()).toBeGreaterThan(endedAtMs + 1);
  await app.store.ack(slow);
  // Small batches stand in for a large store.
  await page.route(/api\/v1\/jobs\?/, (route) => {
    const url = new URL(route.request().url());
    url.searchParams.set('scanMax', '55');
    return route.continue({ url: url.href });
  });
  await page.goto(`${app.url}jobs`);
  await page.getByRole('link', { name: 'Duration' }).click();
  await expect(page).toHaveURL(/jobs\?sort=slowest$/);
  await expect(page.getByRole('region', { name: 'Search progress' })).toContainText('The slowest of 121 jobs');
  const rows = page.locator('tr[data-row]');
  await expect(rows).toHaveCount(50);
  await expect(rows.first()).toHaveAttribute('data-row', slowest);

  await page.getByRole('checkbox', { name: 'Select all jobs of this page' }).check();
  const selection = page.getByRole('region', { name: 'Selection' });
  await expect(selection).toContainText('50 jobs selected');
  await expect(selection).not.toContainText('matching');
  await page.getByRole('button', { name: 'Sort: Slowest' }).click();
  await page.getByRole('button', { name: 'Newest first' }).click();
  await expect(page).toHaveURL(/jobs$/);
});
