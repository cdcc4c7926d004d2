import { eventually } from '../../demo/eventually.js';
import { orderBy, placeOrder, postControl } from '../../demo/shop-client.js';
import { expectAccessible } from '../fixtures/accessibility.js';
import { DASHBOARD, expect, test } from '../fixtures/base.js';

// Keeps the receipt running while the test inspects the pages.
test.use({ demoEnv: { DEMO_SLOW_MS: '60000' } });

test('the shop and its dashboard have no accessibility violations', async ({ page, shop }) => {
  await postControl(shop.url, '/receiver/break', { response: 'gone' });
  await placeOrder(shop.url, orderBy('ada@example.org'));
  const deadId = await eventually(
    'a dead webhook',
    15_000,
    async () => (await shop.admin.deadJobs('webhooks')).rows[0]?.id,
  );
  for (const path of ['/', DASHBOARD, `${DASHBOARD}/jobs?job=${encodeURIComponent(deadId)}`]) {
    await page.goto(`${shop.url}${path}`);
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    await expectAccessible(page, path);
  }
});
