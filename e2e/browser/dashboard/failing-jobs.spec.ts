import { Flows, Limits, Queue, startWorker } from '@holdfast/core';
import type { DashboardApp } from '../../dashboard/dashboard-app.js';
import { expectAccessible } from '../fixtures/accessibility.js';
import { expect, test } from '../fixtures/app.js';

const RETRIES = { maxAttempts: 20, backoff: { kind: 'fixed', baseMs: 3_600_000, jitter: 'none' } } as const;
const ERROR = { class: 'HttpError', message: 'POST https://city-arena.example/hooks answered <b>503</b>' };
const NOTE = /HttpError: POST \S+ answered <b>503<\/b>The job “send” has failed once\. Its retry is due in /;
const LINK = { name: 'Open the failing job' };

async function failNextJob(app: DashboardApp): Promise<string> {
  const [job] = await app.lease('hooks', 1);
  // biome-ignore lint/suspicious/noThenProperty: `then` is a field of FailItem.
  await app.store.fail([{ id: job!.id, token: job!.token, error: ERROR, then: 'backoff' }]);
  return job!.id;
}

test('an operator finds the group that a failing job holds, among many @postgres', async ({ page, app }) => {
  await new Limits(app.store).declare({ queues: { hooks: { groups: { ordered: true } } } });
  const [, behind] = await app.enqueue('hooks', Array(2).fill({ group: 'city-arena', ...RETRIES }));
  const id = await failNextJob(app);
  await app.enqueue(
    'hooks',
    Array.from({ length: 180 }, (_, index) => ({ group: `venue-${index % 60}` })),
  );
  const groups = page.getByRole('region', { name: 'Groups' });
  const panel = page.getByRole('complementary', { name: 'Job' });

  await page.goto(`${app.url}queue?name=hooks&section=groups`);
  await expect(groups.locator('summary')).toContainText('1 held by a failing job');
  await expect(groups.getByRole('row').nth(1)).toContainText(/city-arena.*Held by failing job/);
  await expect(groups.getByRole('row').nth(2)).toContainText(NOTE);
  await expectAccessible(page, 'a group that a failing job holds');
  await groups.getByLabel('Groups to show').selectOption('Held by a failing job');
  await expect(groups.getByRole('row')).toHaveCount(3);
  await groups.getByRole('link', LINK).click();
  await expect(panel).toContainText(id);

  await page.goto(`${app.url}jobs?job=${behind}`);
  await expect(panel).toContainText('the first one is failing.');
  await expect(panel).toContainText(NOTE);
  await expect(panel.getByRole('link', LINK)).toHaveAttribute('href', new RegExp(`${id}$`));
});

test('a flow and its jobs name the failing job that they wait for @postgres', async ({ page, app }) => {
  const queue = new Queue('hooks', { store: app.store, defaults: RETRIES });
  const drafts = { notify: queue.draft('send', {}), archive: queue.draft('send', {}, { after: ['notify'] }) };
  await new Flows({ store: app.store }).enqueue(drafts, { name: 'booking' });
  const id = await failNextJob(app);

  await page.goto(`${app.url}flows`);
  await expect(page.getByRole('row', { name: 'booking' })).toContainText('retrying');
  await expect(page.getByRole('table')).toContainText(NOTE);
  await expect(page.getByRole('link', LINK)).toHaveAttribute('href', new RegExp(`jobs\\?job=${id}$`));
  await expectAccessible(page, 'a list with a flow that waits for a failing job');
  await page.getByRole('link', { name: 'booking' }).click();
  await expect(page.getByRole('alert').filter({ hasText: 'This flow waits for a failing job.' })).toContainText(NOTE);
  await expect(page.getByRole('link', { name: 'notify retrying' })).toBeVisible();
  await expectAccessible(page, 'a flow that waits for a failing job');
  await page.getByRole('link', { name: 'Table' }).click();
  await expect(page.getByRole('row', { name: 'notify retrying' })).toContainText('HttpError');
  await page.getByRole('link', { name: 'archive' }).click();
  await expect(page.getByRole('complementary', { name: 'Job' })).toContainText(NOTE);
  await page.getByRole('link', { name: '1 retrying' }).click();
  await expect(page.locator('[data-row]')).toHaveCount(1);
  await expect(page.locator('[data-row]')).toHaveAttribute('data-row', id);
});

test('a schedule names the failing job that it waits for @postgres', async ({ page, app }) => {
  const queue = new Queue('hooks', { store: app.store, defaults: RETRIES });
  await queue.schedule('digest', { name: 'send', payload: {}, cron: '@yearly' });
  await queue.runScheduleNow('digest');
  const id = await failNextJob(app);

  await page.goto(`${app.url}schedules`);
  await expect(page.getByRole('row', { name: 'digest' })).toContainText('retrying');
  await expect(page.getByRole('table')).toContainText(NOTE);
  await page.getByRole('link', { name: 'digest' }).click();
  await expect(page.getByRole('alert').filter({ hasText: 'ticks are skipped until it ends' })).toContainText(NOTE);
  await expect(page.getByRole('row', { name: 'Run manually' })).toContainText('retrying');
  await page.getByRole('link', LINK).click();
  await expect(page.getByRole('complementary', { name: 'Job' })).toContainText(id);
});

test('a schedule that skips ticks names the failing child of its job', { tag: '@main' }, async ({ page, app }) => {
  const queue = new Queue('hooks', { store: app.store, defaults: RETRIES });
  const worker = startWorker({
    store: app.store,
    queue: 'hooks',
    handlers: { digest: (_, { step }) => step.spawn('all', [queue.draft('send', {})]) },
  });
  await queue.schedule('digest', { everyMs: 1000 });
  await expect
    .poll(async () => (await queue.getSchedule('digest'))!.warnings, { timeout: 15_000 })
    .toMatchObject([{ kind: 'skipping' }])
    .finally(() => worker.close());
  const id = await failNextJob(app);

  await page.goto(`${app.url}schedule?queue=hooks&key=digest`);
  const banner = page.getByRole('alert').filter({ hasText: 'ticks were skipped' });
  await expect(banner).toContainText('That job waits for a failing child.');
  await expect(banner).toContainText(NOTE);
  await banner.getByRole('link', LINK).click();
  await expect(page.getByRole('complementary', { name: 'Job' })).toContainText(id);
});
