import { test as appTest } from '../fixtures/app.js';
import { expect, test } from '../fixtures/scenario.js';

test('column choices and saved views survive a reload, and a view opens by URL', async ({ page, dashboard }) => {
  await page.goto(`${dashboard.url}jobs?state=dead&q=class%3ATimeoutError`);
  await expect(page.getByRole('row').nth(1)).toBeVisible();
  await page.getByRole('button', { name: 'Columns' }).click();
  await page.getByRole('checkbox', { name: 'Priority' }).check();
  await page.getByRole('checkbox', { name: 'Queue', exact: true }).uncheck();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('columnheader', { name: 'Priority' })).toBeVisible();
  await page.getByRole('button', { name: 'Views' }).click();
  await page.getByRole('textbox', { name: 'Save this view as' }).fill('Timeouts');
  await page.keyboard.press('Enter');

  await page.goto(`${dashboard.url}jobs`);
  await expect(page.getByRole('columnheader', { name: 'Priority' })).toBeVisible();
  await expect(page.getByRole('columnheader', { name: 'Queue' })).toHaveCount(0);
  await page.keyboard.press('Control+k');
  await page.keyboard.type('timeouts');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/jobs\?state=dead&q=class%3ATimeoutError$/);
  await expect(page.getByRole('button', { name: 'Timeouts' })).toBeVisible();
});

appTest('action buttons show a count only when the list is filtered by state', async ({ page, app }) => {
  await app.enqueue('mail', [{}, {}]);
  await app.createDeadJobs('mail', [{ class: 'Error', message: 'no', stack: '' }]);
  const selectAll = page.getByRole('checkbox', { name: 'Select all jobs of this page' });
  await page.goto(`${app.url}jobs`);
  await selectAll.check();
  await expect(page.getByRole('button', { name: 'Retry', exact: true })).toBeVisible();
  await page.goto(`${app.url}jobs?state=dead`);
  await selectAll.check();
  await expect(page.getByRole('button', { name: 'Retry 1 job' })).toBeVisible();
});

appTest(
  'moves selected jobs and a single job, asking for the destination before counting',
  { tag: '@postgres' },
  async ({ page, app }) => {
    const [, , , last = ''] = await app.enqueue('mail', [{}, {}, { delayMs: 3_600_000 }, {}]);
    await app.lease('mail', 1);
    await page.goto(`${app.url}jobs?queue=mail`);
    await page.getByRole('checkbox', { name: 'Select all jobs of this page' }).check();
    await page.getByRole('button', { name: 'Move', exact: true }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('combobox', { name: 'Destination queue' }).fill('mail-slow');
    await expect(dialog).toContainText('This queue does not exist yet');
    await page.keyboard.press('Enter');
    await expect(dialog).toContainText('1 will be skipped: 1 running');
    await dialog.getByRole('button', { name: 'Move 3 jobs to mail-slow' }).click();
    await expect(page.getByText('3 jobs moved to another queue')).toBeVisible();

    await page.goto(`${app.url}jobs?job=${last}`);
    const panel = page.getByRole('complementary', { name: 'Job' });
    await panel.getByRole('button', { name: 'More', exact: true }).click();
    await panel.getByRole('button', { name: 'Move', exact: true }).click();
    await dialog.getByRole('combobox', { name: 'Destination queue' }).fill('mails');
    await expect(dialog).toContainText('Did you mean "mail"?');
    await expect(dialog).not.toContainText('will be created');
    await dialog.getByRole('button', { name: 'Use mail' }).click();
    await page.keyboard.press('Enter');
    await expect(page.getByText('1 job moved to another queue')).toBeVisible();
    const queues = new Map((await app.store.queues()).map(({ name, counts }) => [name, counts]));
    expect(queues.get('mail')).toMatchObject({ ready: 1, leased: 1 });
    expect(queues.get('mail-slow')).toMatchObject({ ready: 1, scheduled: 1 });

    await page.goto(`${app.url}activity`);
    const audit = page.getByRole('table', { name: 'Audit trail' });
    await expect(audit).toContainText('to mail-slow');
    await expect(audit).toContainText(last);
  },
);
