import type { DashboardApp } from '../../dashboard/dashboard-app.js';
import { expectAccessible } from '../fixtures/accessibility.js';
import { expect, test } from '../fixtures/app.js';

const HOUR_MS = 3_600_000;
const WEEK_MS = 7 * 24 * HOUR_MS;

/** Three confirmations wait for the mail server, an invoice for something else, and two reminders for next week. */
async function startOutage(app: DashboardApp) {
  const backoff = { kind: 'fixed', baseMs: HOUR_MS, jitter: 'none' } as const;
  await app.enqueue('mail', Array(2).fill({ name: 'reminder', delayMs: WEEK_MS }));
  await app.enqueue('mail', [...Array(3).fill({ name: 'confirmation', backoff }), { name: 'invoice', backoff }]);
  const failures = (await app.lease('mail', 4)).map(({ id, token, name }, index) => {
    const message = name === 'invoice' ? 'The template is missing' : `Relay ${index} is unavailable`;
    // biome-ignore lint/suspicious/noThenProperty: `then` is a field of FailItem.
    return { id, token, then: 'backoff', error: { class: 'SmtpError', message } } as const;
  });
  await app.store.fail(failures);
}

test('an operator ends an outage in three clicks, and no other job runs', { tag: ['@main', '@postgres'] }, async ({
  page,
  app,
}) => {
  await startOutage(app);
  await page.goto(app.url);
  await page.locator('dl > div', { hasText: 'Retrying' }).getByRole('link').click();
  const groups = page.getByRole('table', { name: 'Errors' }).locator('tbody tr');
  await expect(groups).toHaveText([/^3SmtpError Relay \d is unavailable.*in (59 min|1 h)/, /^1SmtpError The template/]);
  await expectAccessible(page, 'the errors of retrying jobs');
  await page.getByRole('button', { name: /^Run all now: SmtpError: Relay/ }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Run 3 jobs now' }).click();
  await expect.poll(() => app.store.queues(['mail'])).toMatchObject([{ counts: { ready: 3, scheduled: 3 } }]);

  await test.step('a group leads to its jobs', async () => {
    await page.getByRole('button', { name: /^SmtpError The template/ }).click();
    await page.getByRole('link', { name: 'View 1 job' }).click();
    await expect(page.locator('tbody tr')).toHaveText([/invoice/]);
  });
});

test('Scheduled and Retrying share no job, except in a filter that asks for both', async ({ page, app }) => {
  await startOutage(app);
  const states = page.getByRole('navigation', { name: 'States' }).getByRole('link');
  const rows = page.locator('tbody tr');
  await page.goto(`${app.url}jobs`);
  await expect(states).toHaveText([/All 6/, /Scheduled 2/, /Ready 0/, /Running 0/, /Retrying 4/, /0/, /0/, /0/]);
  await states.filter({ hasText: 'Scheduled' }).click();
  await expect(rows).toHaveText([/reminder/, /reminder/]);

  await page.goto(`${app.url}jobs?state=scheduled&sort=due`);
  await expect(states.and(page.locator('[aria-current]'))).toHaveText(['Scheduled', 'Retrying']);
  await expect(rows).toHaveText([...Array(4).fill(/confirmation|invoice/), /reminder/, /reminder/]);
  await page.getByRole('checkbox', { name: 'Select all jobs of this page' }).check();
  await page.getByRole('button', { name: 'Run 6 jobs now' }).click();
  await expect(page.getByRole('dialog')).toContainText(/2 of these jobs have never failed.*due in (6 d|7 d)/);
});

test('an expanded group of dead jobs fills its table beside an open job', async ({ page, app }) => {
  const errors = [1, 2].map((number) => ({ class: 'Error', message: `Mailbox ${number} does not exist` }));
  const [id = ''] = await app.createDeadJobs('mail', errors);
  await page.goto(`${app.url}dead`);
  const table = page.getByRole('table', { name: 'Errors' });
  await expect(table.locator('tbody tr')).toHaveText(/^2Error Mailbox \d does not existmail 2/);
  await table.getByRole('button', { name: /^Error Mailbox/ }).click();
  await table.getByRole('link', { name: id }).click();
  await expect(page.getByRole('region', { name: 'Why did it fail?' })).toBeVisible();
  const rightOf = (element: Element) => Math.round(element.getBoundingClientRect().right);
  const lastCell = table.locator('tbody tr').first().locator('td').last();
  expect(await lastCell.evaluate(rightOf)).toBe(await table.evaluate(rightOf));
});
