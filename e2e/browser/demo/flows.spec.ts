import { expect, test } from '../fixtures/base.js';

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
