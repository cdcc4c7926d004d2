import { Queue } from '@holdfast/core';
import { expectAccessible } from '../fixtures/accessibility.js';
import { expect, test } from '../fixtures/app.js';

/** Decoding it twice, treating it as a path or rendering it as HTML gives another key. */
const KEY = '../<b>sum</b> %41+&#';

// The page may read the schedule once more after it is removed.
test.use({ expectedErrors: [/404/], timezoneId: 'America/New_York' });

test('an operator finds a schedule and acts on it', { tag: ['@main', '@postgres'] }, async ({ page, app }) => {
  const region = (name: string) => page.getByRole('region', { name, exact: true });
  const dialog = page.getByRole('dialog');
  const act = async (name: string) => {
    await page.getByRole('button', { name, exact: true }).click();
    await dialog.getByRole('button', { name, exact: true }).click();
    await expect(dialog).toBeHidden();
  };

  await page.goto(`${app.url}schedules`);
  await expect(page.getByText('No schedules yet')).toBeVisible();

  const reports = new Queue('reports', { store: app.store });
  const payload = { password: 'hunter22' };
  await reports.schedule(KEY, { cron: '0 3 29 2 *', zone: 'Europe/Berlin', name: 'sum', payload });
  const digest = { cron: '0 0 29 2 *', name: 'digest', payload: null };
  await Promise.all(Array.from({ length: 60 }, (_, tenant) => reports.schedule(`digest-${tenant}`, digest)));
  await page.reload();
  await page.getByRole('button', { name: 'Next' }).click();
  await expect(page.getByText('51–61 of 61')).toBeVisible();
  await page.getByRole('combobox', { name: 'Queue' }).selectOption('reports');
  await page.getByRole('searchbox', { name: 'Key starts with' }).fill('../');
  await expect(page.getByRole('row')).toHaveText([/^Key/, /At 03:00, on day 29.*February \(Europe\/Berlin\)active/]);
  await expectAccessible(page, 'the list of schedules');

  for (const key of ['Escape', 'j', 'Enter']) await page.keyboard.press(key);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(KEY);
  await expect(region('Next ticks').getByRole('listitem')).toHaveText(Array(10).fill(/29 Feb \d+, 03:00:00 CET/));
  await expect(region('Job')).toContainText('[redacted]');

  await act('Pause');
  await expect(page.getByText('This schedule is paused.')).toBeVisible();
  await act('Run now');
  // 03:00 in Berlin is 21:00 of the previous day in New York, so this range has the ticks of 2016 and 2020.
  await page.getByRole('button', { name: 'Backfill' }).click();
  await dialog.getByLabel(/^From/).fill('2016-02-28T21:00');
  await dialog.getByLabel(/^Until/).fill('2024-02-28T21:00');
  await dialog.getByRole('button', { name: 'Backfill' }).click();
  await expect(region('Recent actions')).toContainText('Backfilled 2 jobs');
  await page.setViewportSize({ width: 360, height: 740 });
  await expectAccessible(page, 'a schedule on a narrow screen');

  await region('Recent ticks').getByRole('link').click();
  await page.getByRole('complementary', { name: 'Job' }).getByRole('link', { name: KEY }).click();
  await act('Resume');
  await expect(page.getByText('This schedule is paused.')).toBeHidden();
  await act('Remove');
  await expect(page.getByText('1–50 of 60')).toBeVisible();

  await page.goto(`${app.url}activity`);
  await page.getByRole('row', { name: 'Remove schedule' }).getByRole('link', { name: KEY }).click();
  await expect(page.getByRole('heading', { name: 'Schedule not found' })).toBeVisible();
});

test('a phone shows that a schedule fails, and leads to its jobs', async ({ page, app }) => {
  const reports = new Queue('reports', { store: app.store });
  await reports.enqueue('other', null, { delayMs: 3_600_000 });
  await reports.schedule('nightly-report', { cron: '0 3 29 2 *', name: 'sum', payload: null, maxAttempts: 1 });
  await page.setViewportSize({ width: 390, height: 740 });
  await page.goto(`${app.url}schedule?queue=reports&key=nightly-report`);
  await page.getByRole('button', { name: 'Run now' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Run now' }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  const jobs = await app.store.claim({ queues: ['reports'], limit: 1, leaseMs: 60_000, worker: 'web-1' });
  const error = { class: 'Error', message: 'no' };
  const then = 'backoff';
  await app.store.fail(jobs.map(({ id, token }) => ({ id, token, error, then })));

  await page.goto(`${app.url}schedules`);
  await expect(page.getByRole('row', { name: 'nightly' }).getByText('dead')).toBeInViewport({ ratio: 1 });
  await page.getByRole('link', { name: 'nightly' }).click();
  await page.getByRole('link', { name: 'View its jobs' }).click();
  await expect(page.getByText('schedule is “nightly-report”')).toBeVisible();
  await expect(page.getByRole('row').filter({ has: page.getByRole('cell') })).toHaveText([/sum/]);
});
