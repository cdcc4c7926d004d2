import { orderBy, placeOrder } from '../../demo/shop-client.js';
import { DASHBOARD, expect, test } from '../fixtures/base.js';

test.use({ demoEnv: { DEMO_SLOW_MS: '60000' } });

test('the lease countdown runs, and restarts when the worker extends the lease', async ({ page, shop }) => {
  const { jobId } = await placeOrder(shop.url, orderBy('ada@example.org'));
  await page.goto(`${shop.url}${DASHBOARD}/leases`);
  const row = page.getByRole('row').filter({ hasText: jobId });
  await expect(row).toBeVisible();

  const seconds = async () => Number(/(\d+) s/.exec((await row.textContent()) ?? '')?.[1] ?? Number.NaN);
  let last = await seconds();
  expect(last).toBeLessThanOrEqual(15);
  // Accept either order: the first sample may come just before an extension, when the countdown is lowest.
  const seen = { falls: false, startsAgain: false };
  const sample = async () => {
    const now = await seconds();
    seen.falls ||= now < last;
    // A rise of one second may only be the page syncing its clock with the server.
    seen.startsAgain ||= now > last + 1;
    last = now;
    return seen;
  };
  await expect.poll(sample, { intervals: [250] }).toEqual({ falls: true, startsAgain: true });
  const { leases } = await shop.admin.leases();
  expect(leases.find(({ id }) => id === jobId)?.extensions).toBeGreaterThanOrEqual(1);
});
