import type { Page } from '@playwright/test';
import { expect, test } from '../fixtures/app.js';
import { expectLoaded } from '../fixtures/page-load.js';

/** A tab that stays open while the server changes, and then opens a page whose files it has not loaded yet. */

const FAILED = 'Part of the dashboard could not be loaded';

test.use({ expectedErrors: [/Failed to load resource|MissingFileError/] });

test.beforeEach(async ({ page, app }) => {
  await page.goto(app.url);
  await expectLoaded(page);
});

/**
 * Makes the server seem to have another build than the tab, and to lack the files of the Storage page until the tab
 * has reloaded `reloadsNeeded` times.
 */
async function deploy(page: Page, reloadsNeeded: number) {
  const tab = { reloads: 0 };
  await page.route(/\/storage$/, async (route) => {
    if (route.request().isNavigationRequest()) {
      tab.reloads++;
      return route.continue();
    }
    const html = await (await route.fetch()).text();
    return route.fulfill({ contentType: 'text/html', body: html.replaceAll('assets/', 'assets/new-') });
  });
  await page.route('**/assets/storage-page*', (route) =>
    tab.reloads < reloadsNeeded ? route.fulfill({ status: 404 }) : route.continue(),
  );
  return tab;
}

test('reloads after a deployment, and shows the page that was asked for', async ({ page }) => {
  const tab = await deploy(page, 1);
  await page.getByRole('link', { name: 'Storage' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Storage');
  expect(tab.reloads).toBe(1);
});

test('reloads only once while old and new servers take turns', async ({ page }) => {
  const tab = await deploy(page, Number.POSITIVE_INFINITY);
  await page.getByRole('link', { name: 'Storage' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(FAILED);
  expect(tab.reloads).toBe(1);
});
