import type { JobStore } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { StandaloneDashboard } from '../../dashboard/standalone-dashboard.js';
import { temporaryDirectory } from '../../demo/temporary-directory.js';
import { test as base, closePages, expect } from '../fixtures/base.js';

interface StandaloneFixtures {
  /** The store that holds the log's lock, opened in the test process. */
  readonly owner: JobStore;
  readonly standalone: StandaloneDashboard;
  readonly directory: string;
}

const test = base.extend<StandaloneFixtures>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright requires a destructuring pattern here.
  directory: async ({}, use) => {
    const directory = await temporaryDirectory();
    await use(directory.path);
    await directory.remove();
  },

  owner: async ({ directory }, use) => {
    const owner = await openLogStore({ directory });
    await owner.enqueue(Array.from({ length: 3 }, () => ({ queue: 'mail', name: 'send', payload: '{"to":"ada"}' })));
    const [dead] = await owner.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'shop-a:4100' });
    const error = { class: 'TypeError', message: 'no mailbox' };
    // biome-ignore lint/suspicious/noThenProperty: `then` is a field of FailItem.
    await owner.fail([{ id: dead!.id, token: dead!.token, error, then: 'dead' }]);
    await owner.claim({ queues: ['mail'], limit: 1, leaseMs: 3_600_000, worker: 'shop-a:4100' });
    await use(owner);
    await owner.close();
  },

  standalone: async ({ context, directory, owner }, use) => {
    expect(owner.health().status).toBe('open');
    const standalone = await StandaloneDashboard.start(directory);
    await use(standalone);
    await closePages(context);
    await standalone.stop();
  },
});

test('the printed URL opens every page read-only for a log that another process owns', async ({
  page,
  standalone,
  owner,
}, testInfo) => {
  await page.goto(standalone.address);
  expect(page.url()).not.toContain('token');
  const banner = page.getByRole('alert').filter({ hasText: 'Read-only' });
  await expect(banner).toContainText(/showing jobs as of .*Process \d+ had the log open/s);
  await expect(page.getByRole('table').getByRole('link', { name: 'mail' }).first()).toBeVisible();
  await testInfo.attach('overview', { body: await page.screenshot(), contentType: 'image/png' });

  for (const path of ['jobs?state=ready', 'dead', 'leases', 'storage', 'activity']) {
    await page.goto(new URL(path, standalone.address).href);
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    await expect(banner).toBeVisible();
  }
  await page.goto(new URL('leases', standalone.address).href);
  await expect(page.getByText('unknown', { exact: true })).toBeVisible();

  await page.goto(new URL('jobs?state=dead', standalone.address).href);
  await page.getByRole('table').getByText('send').first().click();
  const redrive = page.getByRole('complementary').getByRole('button', { name: 'Retry' });
  await expect(redrive).toHaveAttribute('aria-disabled', 'true');
  await testInfo.attach('job', { body: await page.screenshot(), contentType: 'image/png' });

  await page.goto(new URL('jobs?queue=mail', standalone.address).href);
  await owner.enqueue([{ queue: 'mail', name: 'arrives-later', payload: '{}' }]);
  await expect(page.getByRole('table').getByText('arrives-later')).toBeVisible({ timeout: 30_000 });
});
