import type { JobError } from '@holdfast/contract';
import type { DashboardApp } from '../../dashboard/dashboard-app.js';
import { expect, NO_EXACT_COUNT, test } from '../fixtures/app.js';

const TIMEOUT: JobError = { class: 'TimeoutError', message: 'no response within 2,000 ms' };
const CONNECTION: JobError = { class: 'ConnectionError', message: 'connect ECONNREFUSED 10.0.4.17:587' };
/** The labels of the bulk action buttons. */
const ACTIONS = /^(Retry|Run now|Change priority|Move|Cancel|Delete)/;

test('a bulk action changes exactly the planned jobs, not other or later ones', {
  tag: ['@quick', '@main', '@postgres'],
}, async ({ page, app }) => {
  await app.createDeadJobs('mail', [TIMEOUT, TIMEOUT, TIMEOUT, ...Array.from({ length: 7 }, () => CONNECTION)]);
  await page.goto(`${app.url}jobs?state=dead&q=class%3ATimeoutError`);
  await page.getByRole('checkbox', { name: 'Select all jobs of this page' }).check();
  await page.getByRole('button', { name: 'Retry 3 jobs' }).click();
  const confirm = page.getByRole('dialog').getByRole('button', { name: 'Retry 3 jobs' });
  await expect(confirm).toBeVisible();
  await page.keyboard.press('Escape');

  await page.goto(`${app.url}dead`);
  await page.getByRole('button', { name: /^Retry all: .*TimeoutError/ }).click();
  await expect(confirm).toBeVisible();
  // Two more jobs die of the same error after the plan was made.
  await app.createDeadJobs('mail', [TIMEOUT, TIMEOUT]);
  await confirm.click();
  await expect(page.getByText('3 jobs retried')).toBeVisible();
  expect(await states(app, 'mail')).toMatchObject({ ready: 3, dead: 9 });
});

test('deleting shows the job count, requires a reason and can be undone', { tag: '@main' }, async ({ page, app }) => {
  await app.createDeadJobs('mail', [TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT]);
  await page.goto(`${app.url}jobs?state=dead`);
  await expect(page.getByText('staging', { exact: true })).toBeVisible();
  await page.getByRole('checkbox', { name: 'Select all jobs of this page' }).check();
  await page.getByRole('button', { name: /^Delete/ }).click();
  const dialog = page.getByRole('dialog');
  const confirm = dialog.getByRole('button', { name: 'Delete 4 jobs' });
  await expect(confirm).toHaveAttribute('aria-disabled', 'true');
  await dialog.getByRole('textbox', { name: 'Reason' }).fill('Only a test');
  await confirm.click();
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(page.getByText('Undone: nothing was changed')).toBeVisible();
  expect(await states(app, 'mail')).toMatchObject({ dead: 4 });
});

test('reschedules one job, and then all selected jobs', { tag: '@main' }, async ({ page, app }) => {
  const ids = await app.enqueue('mail', [{}, { delayMs: 3_600_000 }]);
  const years = () => Promise.all(ids.map(async (id) => new Date((await app.store.job(id)).runAtMs).getFullYear()));
  const dialog = page.getByRole('dialog');
  await page.goto(`${app.url}jobs?job=${ids[0]}`);
  const panel = page.getByRole('complementary', { name: 'Job' });
  await panel.getByRole('button', { name: 'More', exact: true }).click();
  await panel.getByRole('button', { name: 'Reschedule' }).click();
  await dialog.getByLabel(/^Start time/).fill('2090-06-01T08:00');
  await dialog.getByRole('button', { name: 'Reschedule' }).click();
  await expect(panel).toContainText('Rescheduled by');
  expect((await years())[0]).toBe(2090);

  await page.goto(`${app.url}jobs?state=scheduled`);
  await page.getByRole('checkbox', { name: 'Select all jobs of this page' }).check();
  await page.getByRole('button', { name: 'Reschedule' }).click();
  await dialog.getByLabel(/^Start time/).fill('2091-06-01T08:00');
  await dialog.getByRole('button', { name: 'Continue' }).click();
  await dialog.getByRole('button', { name: /^Reschedule to/ }).click();
  await expect.poll(years).toEqual([2091, 2091]);
});

test.describe('a job that changed after it was displayed', () => {
  test.use({ expectedErrors: [/409/] });

  test('is left unchanged, and the dialog shows its new state', { tag: '@main' }, async ({ page, app }) => {
    const [id = ''] = await app.enqueue('mail', [{}]);
    await page.goto(`${app.url}jobs?job=${id}`);
    const panel = page.getByRole('complementary', { name: 'Job' });
    await panel.getByRole('button', { name: 'More', exact: true }).click();
    await panel.getByRole('button', { name: 'Change priority' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('textbox', { name: /^Priority/ }).fill('7');
    const [leased] = await app.lease('mail', 1);
    await app.store.ack([{ id, token: leased?.token ?? '' }]);
    await dialog.getByRole('button', { name: 'Change priority' }).click();
    await expect(dialog).toContainText('JOB_STATE');
    await expect(dialog).toContainText('completed');
    await dialog.getByRole('button', { name: 'Go back' }).click();
    await expect(panel).toContainText('completed');
  });
});

test('a bulk action on 20,001 jobs processes all of them', async ({ page, app, storeKind }) => {
  test.skip(storeKind === 'postgres', NO_EXACT_COUNT);
  const count = 20_001;
  await app.enqueue(
    'mail',
    Array.from({ length: count }, () => ({ delayMs: 3_600_000 })),
  );
  await page.goto(`${app.url}jobs?state=scheduled`);
  await page.getByRole('checkbox', { name: 'Select all jobs of this page' }).check();
  await page.getByRole('button', { name: 'Select all 20,001 matching jobs' }).click();
  await page.getByRole('button', { name: 'Run 20,001 jobs now' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('textbox', { name: /^Jobs per second/ }).fill('10000');
  await dialog.getByRole('button', { name: 'Run 20,001 jobs now' }).click();
  await expect(page.getByText('20,001 jobs made ready')).toBeVisible();
  expect(await states(app, 'mail')).toMatchObject({ ready: count, scheduled: 0 });
  await page.goto(`${app.url}activity`);
  await expect(page.getByRole('table', { name: 'Operations' })).toContainText('20,001 of 20,001');
});

test('lists show their total, actions show how many jobs qualify, and an empty selection is rejected', async ({
  page,
  app,
}) => {
  await app.enqueue(
    'mail',
    Array.from({ length: 57 }, (_, number) => ({ payload: JSON.stringify({ vip: number < 2 }) })),
  );
  await app.lease('mail', 3);
  await page.goto(`${app.url}jobs?queue=mail`);
  await expect(page.getByText('1–50 of 57', { exact: true })).toBeVisible();
  const actions = page.getByRole('region', { name: 'Selection' }).getByRole('button', { name: ACTIONS });
  await expect(actions).toHaveCount(0);
  await page.keyboard.press('#');
  await expect(page.getByText('Select jobs first.')).toBeVisible();

  await page.getByRole('checkbox', { name: 'Select all jobs of this page' }).check();
  await page.getByRole('button', { name: 'Select all 57 matching jobs' }).click();
  await actions.last().click();
  await expect(page.getByRole('dialog')).toContainText('54 can be deleted');
  await expect(page.getByRole('dialog')).toContainText('3 will be skipped: 3 running');
  await page.keyboard.press('Escape');

  await page
    .getByRole('checkbox', { name: /^Select job/ })
    .first()
    .uncheck();
  await expect(page.getByText('All 57 matching jobs except 1 are selected')).toBeVisible();
  await actions.last().click();
  await expect(page.getByRole('dialog')).toContainText('53 can be deleted');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Export' }).click();
  const href = await page.getByRole('link', { name: /^JSON Lines/ }).getAttribute('href');
  expect((await (await page.request.get(href!)).text()).trim().split('\n')).toHaveLength(56);

  await page.goto(`${app.url}jobs?q=payload.vip%3Atrue`);
  await expect(page.getByText('2 jobs found, 57 checked')).toBeVisible();
  const rejected = await page.request.post(`${app.url}api/v1/bulk/plans`, {
    headers: { 'X-Holdfast-Request': '1', Origin: new URL(app.url).origin },
    data: { act: { kind: 'remove' }, selection: { ids: [] } },
  });
  expect(rejected.status()).toBe(400);
});

async function states({ store }: DashboardApp, queue: string) {
  return (await store.queues()).find(({ name }) => name === queue)?.counts;
}
