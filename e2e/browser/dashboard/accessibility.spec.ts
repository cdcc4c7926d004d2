import type { AdminRole } from '@holdfast/contract';
import type { Scenario } from '../../dashboard/scenarios.js';
import { expectAccessible } from '../fixtures/accessibility.js';
import { expectLoaded } from '../fixtures/page-load.js';
import { expect, test } from '../fixtures/scenario.js';

/** The job lists are filtered to a few rows, because axe checks every cell and the rows are all alike. */
const EVERY_PAGE = [
  '',
  'jobs?queue=exports&state=leased',
  'dead',
  'dead?view=jobs&q=ValidationError',
  'leases',
  'storage',
  'activity',
];

/** The banner for a full or failed store is the same on every page, so two pages are enough. */
const SITUATIONS: readonly (readonly [name: string, scenario: Scenario, role: AdminRole, pages: readonly string[]])[] =
  [
    ['with seeded data', 'seeded', 'admin', EVERY_PAGE],
    // A filter that names an unknown queue is an error, not an empty list.
    ['with an empty store', 'empty', 'admin', EVERY_PAGE.map((path) => path.replace('queue=exports&', ''))],
    ['with a failing API', 'closed-store', 'admin', EVERY_PAGE],
    ['with a full disk', 'full-disk', 'admin', ['', 'storage']],
    ['with a failed store', 'failed-store', 'admin', ['', 'storage']],
    ['as a viewer', 'seeded', 'viewer', ['', 'dead', 'activity']],
  ];

/** Panels and dialogs, with the keys that open them. */
const OVERLAYS: readonly (readonly [
  name: string,
  path: string,
  keys: readonly string[],
  role: 'complementary' | 'dialog',
])[] = [
  ['the panel of a dead job', 'jobs?state=dead&q=class%3ATimeoutError', ['j', 'Enter'], 'complementary'],
  ['the panel of a running job', 'jobs?state=leased&queue=exports', ['j', 'Enter'], 'complementary'],
  ['the bulk retry dialog', 'dead', ['j', 'r'], 'dialog'],
  ['the bulk delete dialog', 'jobs?state=dead&queue=exports', ['j', 'x', '#'], 'dialog'],
  ['the command palette', '', ['Control+k', 'p', 'a'], 'dialog'],
  ['the shortcut list', '', ['?'], 'dialog'],
];

test.beforeEach(async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 900 });
});

for (const [name, scenario, role, pages] of SITUATIONS) {
  test.describe(name, { tag: scenario === 'seeded' && role === 'admin' ? '@main' : [] }, () => {
    test.use({ scenario, expectedErrors: scenario === 'closed-store' || scenario === 'failed-store' ? [/503/] : [] });

    test('no page has accessibility violations or overflow', async ({ page, dashboard }) => {
      dashboard.role = role;
      for (const path of pages) {
        await page.goto(`${dashboard.url}${path}`);
        await expectLoaded(page);
        await expectAccessible(page, `/${path}`);
      }
    });
  });
}

for (const [name, path, keys, role] of OVERLAYS) {
  test(`${name} has no accessibility violations`, async ({ page, dashboard }) => {
    await page.goto(`${dashboard.url}${path}`);
    await expectLoaded(page);
    await expect(page.getByRole('row').nth(1)).toBeVisible();
    for (const key of keys) await page.keyboard.press(key);
    await expect(page.getByRole(role)).toBeVisible();
    await expectAccessible(page, name);
  });
}
