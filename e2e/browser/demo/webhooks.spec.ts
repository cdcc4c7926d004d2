import { eventually } from '../../demo/eventually.js';
import { orderBy, placeOrder, postControl } from '../../demo/shop-client.js';
import type { Shop } from '../../demo/shop-pool.js';
import { DASHBOARD, expect, test } from '../fixtures/base.js';
import { expectLoaded } from '../fixtures/page-load.js';

test('a webhook dies, is retried when the receiver recovers, and completes', async ({ page, shop }) => {
  const id = await deadWebhook(shop);
  await page.goto(`${shop.url}${DASHBOARD}/dead?view=jobs`);
  const row = page.getByRole('row').filter({ hasText: id });
  await expect(row).toContainText('The receiver returned 410');

  await postControl(shop.url, '/receiver/fix');
  await page.getByRole('checkbox', { name: `Select job ${id}` }).check();
  await page.getByRole('button', { name: 'Retry 1 job' }).click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Retry/ })
    .click();

  await expect(row).toBeHidden();
  await expectCompleted(shop, id);
  await page.goto(`${shop.url}${DASHBOARD}/jobs?queue=webhooks&job=${encodeURIComponent(id)}`);
  const detail = page.getByRole('complementary', { name: 'Job' });
  await expect(detail).toContainText('completed');
  await expect(detail).toContainText('local visitor');
});

test('all dead webhooks are retried at once', async ({ page, shop }) => {
  const ids = [await deadWebhook(shop), await deadWebhook(shop), await deadWebhook(shop)];
  await postControl(shop.url, '/receiver/fix');
  await page.goto(`${shop.url}${DASHBOARD}/dead`);
  await page.getByRole('button', { name: /^Retry all \d/ }).click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Retry/ })
    .click();
  for (const id of ids) await expectCompleted(shop, id);
  await expect(page.getByText('No dead jobs', { exact: true })).toBeVisible();
  await expect(page.getByRole('button', { name: /^Retry all/ })).toHaveCount(0);
});

test('retries an error group using only the keyboard', async ({ page, shop }) => {
  const id = await deadWebhook(shop);
  await postControl(shop.url, '/receiver/fix');
  await page.goto(`${shop.url}${DASHBOARD}`);
  await expect(page.getByRole('heading', { level: 1, name: 'Overview' })).toBeVisible();
  await expectLoaded(page);

  await page.keyboard.press('g');
  await page.keyboard.press('d');
  await expect(page.getByRole('heading', { level: 1, name: 'Dead letters' })).toBeVisible();
  await expect(page.getByRole('row').filter({ hasText: 'The receiver returned' })).toBeVisible();
  await page.keyboard.press('j');
  await page.keyboard.press('r');
  await expect(page.getByRole('dialog').getByRole('button', { name: /^Retry \d+ jobs?$/ })).toBeVisible();
  await page.keyboard.press('Control+Enter');

  await expect(page.getByRole('dialog')).toBeHidden();
  await expectCompleted(shop, id);
});

/** Creates a webhook job that gets a 410 and so dies on its first attempt. */
async function deadWebhook(shop: Shop): Promise<string> {
  await postControl(shop.url, '/receiver/break', { response: 'gone' });
  const before = await deadIds(shop);
  await placeOrder(shop.url, orderBy('ada@example.org'));
  return eventually('a dead webhook', 15_000, async () => (await deadIds(shop)).find((id) => !before.includes(id)));
}

async function deadIds(shop: Shop): Promise<string[]> {
  return (await shop.admin.deadJobs('webhooks')).rows.map(({ id }) => id);
}

async function expectCompleted(shop: Shop, id: string): Promise<void> {
  await expect.poll(async () => (await shop.admin.job(id)).job.state).toBe('completed');
}
