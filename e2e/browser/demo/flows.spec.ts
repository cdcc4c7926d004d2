import { expect, test } from '../fixtures/base.js';

// The import leaves dead jobs behind, which other tests would retry. A setting of its own gives this file its own demo.
test.use({ demoEnv: { DEMO_SEED: '1' } });

test('an import shows its progress live', async ({ page, shop }) => {
  await page.goto(shop.url);
  await page.getByRole('button', { name: 'Import a price list' }).click();
  await expect(page.getByRole('progressbar', { name: /^Importing: [1-9]\d* of 200/ })).toBeVisible({ timeout: 60_000 });
  await expect(page.getByText('Finished: 197 of 200 rows, 3 failed')).toBeVisible({ timeout: 60_000 });
});

for (const [button, name] of [
  ['Ship a parcel', 'Shipment'],
  ['Import a price list', 'Price list import'],
] as const) {
  test(`"${button}" starts a flow and links to it in the dashboard`, async ({ page, shop }) => {
    await page.goto(shop.url);
    await page.getByRole('button', { name: button }).click();
    await page.getByRole('link', { name: 'Watch it in the dashboard' }).click();
    await expect(page.getByRole('heading', { level: 1 })).toContainText(name);
  });
}

test('a report appears word by word in the shop and in the dashboard', async ({ page, shop }) => {
  await page.goto(shop.url);
  await page.getByRole('button', { name: 'Write a report' }).click();
  await expect(page.getByText(/^Webhook report of/)).toBeVisible();
  await page.getByRole('link', { name: 'See its output in the dashboard' }).click();
  await expect(page.getByRole('region', { name: 'Output' })).toContainText('Webhook report of');
});
