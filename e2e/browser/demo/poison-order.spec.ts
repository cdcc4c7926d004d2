import { AdminClient } from '../../demo/admin-client.js';
import { eventually } from '../../demo/eventually.js';
import { orderBy, tryPlaceOrder } from '../../demo/shop-client.js';
import { Supervisor } from '../../demo/supervisor.js';
import { temporaryDirectory } from '../../demo/temporary-directory.js';
import { DASHBOARD, expect, test } from '../fixtures/base.js';

test('a job that keeps killing its process ends up dead, and its attempts and crashes are shown', async ({ page }) => {
  const directory = await temporaryDirectory();
  const supervisor = new Supervisor({ dataDirectory: directory.path, env: { DEMO_POISON: 'on' } });
  try {
    // The process may die before it responds.
    await tryPlaceOrder(await supervisor.url(), orderBy('poison@example.org', 'poison'));
    const dead = await eventually('the poison order is dead', 90_000, async () => {
      const jobs = await new AdminClient(await supervisor.url()).deadJobs('receipts');
      return jobs.rows[0];
    });

    await page.goto(`${await supervisor.url()}${DASHBOARD}/dead?view=jobs`);
    const row = page.getByRole('row').filter({ hasText: dead.id });
    await expect(row).toContainText('4/4');
    await expect(row).toContainText(/The process of worker \S+ ended/);
    await row.getByRole('link').first().click();
    const detail = page.getByRole('complementary', { name: 'Job' });
    await expect(detail.getByRole('region', { name: 'Why did it fail?' })).toContainText('ProcessEnded');
    await expect(detail.getByText('process ended', { exact: true })).toHaveCount(4);

    await page.getByRole('link', { name: 'Overview' }).click();
    await expect(page.getByRole('region', { name: 'Incidents' })).toContainText(/Process \d+ on \S+ crashed/);
    await expect(
      page.getByRole('region', { name: 'Throughput' }).locator('[data-marker=failure]').first(),
    ).toBeVisible();
  } finally {
    await page.close();
    await supervisor.stop();
    await directory.remove();
  }
});
