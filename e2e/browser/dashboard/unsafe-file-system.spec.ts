import { mkdtempSync, rmSync } from 'node:fs';
import { openLogStore } from '@holdfast/core';
import { DashboardApp } from '../../dashboard/dashboard-app.js';
import { expectLoaded } from '../fixtures/page-load.js';
import { expect, test } from '../fixtures/scenario.js';

test('the Overview and the storage page warn of a production log on tmpfs', async ({ page }) => {
  const directory = mkdtempSync('/dev/shm/holdfast-');
  // A deployed process would not create the log.
  await (await openLogStore({ directory, acceptDataLoss: true })).close();
  const { env } = process;
  process.env = { ...env, NODE_ENV: 'production' };
  const app = await DashboardApp.start({ directory }).finally(() => {
    process.env = env;
  });
  try {
    await page.goto(app.url);
    await page.getByRole('link', { name: 'its jobs can be lost' }).click();
    await expectLoaded(page);
    await expect(page.getByRole('alert').filter({ hasText: 'its jobs can be lost' })).toBeVisible();
    await expect(page.getByText(`${directory} is on tmpfs`)).toBeVisible();
  } finally {
    await page.close();
    await app.stop();
    rmSync(directory, { recursive: true });
  }
});
