import { expectAccessible } from '../fixtures/accessibility.js';
import { expect, test } from '../fixtures/app.js';
import { expectLoaded } from '../fixtures/page-load.js';

test('an operator finds the worst of 300 queues, and no page downloads them all @postgres', async ({ page, app }) => {
  await app.createDeadJobs('tenant-217', Array(12).fill({ class: 'Error', message: 'The token has expired' }));
  await app.store.enqueue(
    Array.from({ length: 300 }, (_, tenant) => ({ queue: `tenant-${tenant}`, name: 'sync', payload: '{}' })),
  );
  await app.enqueue('tenant-88', [{}, {}]);
  const sizes: number[] = [];
  const session = await page.context().newCDPSession(page);
  await session.send('Network.enable');
  const firstCounts = new Promise<string>((resolve) =>
    session.on('Network.eventSourceMessageReceived', ({ eventName, data }) => eventName === 'counts' && resolve(data)),
  );
  page.on('response', (response) => {
    if (response.url().includes('/api/')) sizes.push(Number(response.headers()['content-length'] ?? 0));
  });
  const names = page.getByRole('rowheader');

  await page.goto(app.url);
  await expect(names).toHaveCount(8);
  await expect(page.getByRole('row').nth(1)).toContainText('tenant-217');
  await expect(page.getByRole('region', { name: 'Needs attention' })).toContainText(/^The token has expired/);
  expect(JSON.parse(await firstCounts)).toMatchObject({ queues: [], totals: { counts: { ready: 302 } } });
  await page.getByRole('link', { name: 'View all 300 queues' }).click();
  await expect(page.getByRole('row').nth(1)).toContainText(/tenant-217failing/i);
  await page.getByRole('button', { name: 'Next' }).click();
  await expect(page.getByText('26–50 of 300')).toBeVisible();
  await page.getByRole('link', { name: 'Ready', exact: true }).click();
  await expect(names.first()).toHaveText('tenant-88');
  await page.getByLabel('Filter by name').fill('17');
  await expect(names).toHaveCount(13);
  await expectAccessible(page, 'queues');

  await page.keyboard.press('Control+k');
  await page.keyboard.type('tenant-21');
  await expect(page.getByRole('option', { selected: true })).toHaveText(/^(?!Search).*tenant-21/);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('tenant-21');
  await page.goto(`${app.url}jobs`);
  await expectLoaded(page);
  expect(Math.max(...sizes)).toBeGreaterThan(1000);
  expect(Math.max(...sizes)).toBeLessThan(50_000);
});

test('a phone reaches the Storage page, which warns about a slow disk', async ({ page, app }) => {
  const metrics = await app.store.metrics();
  const slow = { atMs: Date.now(), count: 12, p50Ms: 800, p99Ms: 810, maxMs: 820 };
  app.store.metrics = async () => ({ ...metrics, syncLatency: [slow] });
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(app.url);
  await expect(page.getByRole('navigation', { name: 'Pages' }).getByRole('listitem')).toHaveCount(5);
  await page.getByRole('button', { name: /^More [1-9]/ }).click();
  await page.getByRole('dialog').getByRole('link', { name: 'Storage' }).click();
  await expect(page.getByRole('alert').filter({ hasText: 'Disk syncs are taking 800 to 820 ms' })).toBeVisible();
  await expect(page.getByRole('dialog')).toBeHidden();
});
