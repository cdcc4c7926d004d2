import { mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DashboardApp } from '../../dashboard/dashboard-app.js';
import { expect, test } from '../fixtures/scenario.js';

test('the storage page shows what the backup can restore, and why it fails', { tag: '@main' }, async ({ page }) => {
  const root = mkdtempSync(join(tmpdir(), 'holdfast-'));
  const to = join(root, 'backup');
  mkdirSync(to);
  const app = await DashboardApp.start({ directory: join(root, 'log'), backup: { to, intervalMs: 20 } });
  try {
    await page.goto(`${app.url}storage`);
    const backup = page.getByRole('region', { name: 'Backup' });
    await expect(backup).toContainText(to);
    await expect(backup.locator('time')).toHaveCount(2);
    renameSync(to, join(root, 'unmounted'));
    await expect(backup).toContainText('mount its disk', { timeout: 20_000 });
  } finally {
    await page.close();
    await app.stop();
    rmSync(root, { recursive: true });
  }
});
