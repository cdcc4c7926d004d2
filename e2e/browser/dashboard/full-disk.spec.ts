import { expectLoaded } from '../fixtures/page-load.js';
import { expect, test } from '../fixtures/scenario.js';

test.use({ scenario: 'full-disk' });

test('the storage page shows one full-disk warning, with its start time and the remaining reserve', async ({
  page,
  dashboard,
}) => {
  await page.goto(`${dashboard.url}storage`);
  await expectLoaded(page);
  await expect(page.getByRole('alert').filter({ hasText: 'The disk is full' })).toHaveCount(1);
  await expect(page.getByText(/full since .+ 9 MB of 16\.8 MB are left/)).toBeVisible();
});

test('the job panel does not cover the full-disk warning', async ({ page, dashboard }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto(`${dashboard.url}jobs?state=dead`);
  await expect(page.getByRole('row').nth(1)).toBeVisible();
  for (const key of ['j', 'Enter']) await page.keyboard.press(key);
  const warning = page.getByRole('alert').filter({ hasText: 'The disk is full' });
  const warningBottom = await warning.evaluate((element) => element.getBoundingClientRect().bottom);
  const panelTop = await page.getByRole('complementary').evaluate((element) => element.getBoundingClientRect().top);
  expect(panelTop).toBeGreaterThan(warningBottom);
});
