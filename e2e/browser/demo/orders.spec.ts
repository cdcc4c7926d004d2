import { DASHBOARD, expect, test } from '../fixtures/base.js';
import { expectLoaded } from '../fixtures/page-load.js';

const HELD_RECEIPTS = { NODE_OPTIONS: `--import=${new URL('../../demo/held-receipts.mjs', import.meta.url)}` };

test.describe('an order', () => {
  test.use({ demoEnv: HELD_RECEIPTS });

  test('appears in the dashboard, completes, and its mail is in the mailbox', { tag: '@main' }, async ({
    page,
    context,
    shop,
    shops,
  }) => {
    const dashboard = await context.newPage();
    await dashboard.goto(`${shop.url}${DASHBOARD}/jobs?queue=receipts`);
    await expectLoaded(dashboard);
    await page.goto(shop.url);
    await page.getByLabel('Name').fill('Grace <b>Hopper</b>');
    await page.getByRole('button', { name: 'Place order' }).click();
    const status = page.getByRole('status').filter({ hasText: 'was placed' });
    await expect(status).toBeVisible();
    const [, orderId, jobId] =
      /^Order (\S+) was placed\. Job (\S+) will send the receipt\.$/.exec((await status.textContent()) ?? '') ?? [];

    const row = dashboard.getByRole('row').filter({ hasText: jobId ?? 'missing job id' });
    await expect(row).toContainText('running');
    const { demo } = await shops.of(HELD_RECEIPTS);
    process.kill(demo.pid, 'SIGUSR2');
    await expect(row).toContainText('completed');
    await dashboard.close();

    const ordered = page.getByRole('row').filter({ hasText: orderId ?? 'missing order id' });
    await ordered.getByRole('link', { name: 'Delivered' }).click();
    await expect(page.getByText(`Message-ID: <order-${orderId}@shop.holdfast.example>`)).toBeVisible();
  });
});

test('an order row keeps its element and its focus as more orders arrive', async ({ page, shop }) => {
  await page.goto(shop.url);
  // The customer's name also appears in the table of emails.
  const orders = page.getByRole('region', { name: 'Latest orders' }).getByRole('row');
  const receiptOf = (name: string) => orders.filter({ hasText: name }).getByRole('link', { name: 'Delivered' });
  const place = async (name: string) => {
    await page.getByLabel('Name').fill(name);
    await page.getByRole('button', { name: 'Place order' }).click();
    await expect(receiptOf(name)).toBeVisible();
  };
  await place('Mary Anning');
  const first = await receiptOf('Mary Anning').elementHandle();
  await place('Emmy Noether');
  expect(await first?.evaluate((link) => link.isConnected)).toBe(true);

  await page.getByLabel('Name').fill('Lise Meitner');
  await first?.focus();
  await page.getByRole('button', { name: 'Place order' }).dispatchEvent('click');
  await expect(receiptOf('Lise Meitner')).toBeVisible();
  expect(await first?.evaluate((link) => link.matches(':focus'))).toBe(true);
});

test('an invalid order is rejected with the field name and creates no job', async ({ page, shop, browserErrors }) => {
  const receipts = async () => (await shop.admin.jobs('receipts')).rows.map(({ id }) => id).toSorted();
  const before = await receipts();
  await page.goto(shop.url);
  await page.getByLabel('Price in cents').fill('-1');
  await page.getByRole('button', { name: 'Place order' }).click();
  await expect(page.getByRole('status')).toContainText('items[0].unitPriceCents must be an integer');
  expect(await receipts()).toEqual(before);
  // The only browser error is the console entry for the 400 response.
  expect(browserErrors.splice(0)).toEqual([expect.stringContaining('400 (Bad Request)')]);
});

test('the shop page shows and toggles the receiver and the simulated customer', async ({ page, shop }) => {
  await page.goto(shop.url);
  await page.getByRole('button', { name: 'Fix receiver' }).click();
  await expect(page.getByText('Healthy')).toBeVisible();
  await page.getByRole('button', { name: 'Break receiver' }).click();
  await expect(page.getByText('Flaky')).toBeVisible();
  await page.getByRole('button', { name: 'Start ordering' }).click();
  await expect(page.getByText('Ordering about once a second')).toBeVisible();
  await expect(page.getByText('Pending').or(page.getByText('Delivered')).first()).toBeVisible();
  await page.getByRole('button', { name: 'Stop ordering' }).click();
  await expect(page.getByText('Stopped')).toBeVisible();
});
