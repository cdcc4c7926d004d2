import { Queue } from '@holdfast/core';
import { expectAccessible } from '../fixtures/accessibility.js';
import { expect, test } from '../fixtures/app.js';

test('the page says how to set alerts up', async ({ page, app }) => {
  await page.goto(`${app.url}alerts`);
  await expect(page.getByRole('alert')).toContainText('HoldfastModule.forRoot()');
});

test('without a destination, the page lists the problems that its badge counts', { tag: '@main' }, async ({
  page,
  app,
}) => {
  await app.createDeadJobs('mail', [{ class: 'Error', message: 'The mailbox does not exist' }]);
  await new Queue('sync', { store: app.store }).pauseGroup('acme');
  await page.goto(`${app.url}alerts`);
  await expect(page.getByRole('link', { name: 'Alerts 1' })).toBeVisible();
  await expect(page.getByRole('heading', { name: '1 problem needs attention' })).toBeVisible();
  const problems = page.getByRole('region', { name: 'Needs attention' }).getByRole('listitem');
  await expect(problems).toHaveText([/The mailbox does not exist/]);
  await expect(page.getByRole('link', { name: 'sync has 1 paused group' })).toBeVisible();
  await expect(page.getByRole('main')).not.toContainText('No alert');
  await expectAccessible(page, 'problems');
});

test.describe('with a destination', () => {
  const received: string[] = [];
  const thresholds = { queues: { mail: { minFailures: 3 } } };
  test.use({ appOptions: { alerts: { notify: ({ text }) => received.push(text), thresholds } } });

  test('an outage raises an alert, which an operator silences @postgres', async ({ page, app }) => {
    await app.createDeadJobs('mail', Array(3).fill({ class: 'Error', message: 'The mail server is down' }));
    await new Queue('sync', { store: app.store }).pauseGroup('acme');
    const outage = '3 of 3 attempts in mail failed';
    const row = 'The mail server is down 3 jobs in mail died. 100% of attempts failed';
    await page.goto(app.url);
    await expect(page.getByRole('link', { name: row })).toBeVisible();
    await expect(page.getByRole('link', { name: 'sync has 1 paused group' })).toBeVisible();
    await expect.poll(() => received.join(), { timeout: 60_000 }).toContain(outage);
    await expect(page.getByRole('link', { name: 'Alerts 1' })).toBeVisible();
    const deaths = page.getByRole('link', { name: 'The mail server is down 3 jobs (send) died in mail' });
    await expect(deaths).toBeHidden();
    await page.getByText('Related').click();
    await expect(deaths).toBeVisible();
    await expect(page.getByRole('region', { name: 'Incidents' })).not.toContainText('Alert:');

    await page.goto(`${app.url}queue?name=mail`);
    const problem = page.getByRole('region', { name: 'Needs attention' }).getByRole('listitem');
    await expect(problem).toContainText([row]);
    await expect(problem.getByRole('img', { name: 'Critical' })).toBeVisible();
    await page.getByRole('link', { name: /^Alerts \d/ }).click();
    const alert = page.getByRole('list', { name: 'Alerts' }).getByRole('listitem').filter({ hasText: outage });
    await alert.getByRole('button', { name: 'Silence' }).click();
    await alert.getByRole('button', { name: 'For a day' }).click();
    await expect(alert).toContainText('Silenced by');
    await alert.getByRole('button', { name: 'Silence' }).click();
    await expectAccessible(page, 'alerts');
    await alert.getByRole('button', { name: 'End silence' }).click();
    await expect(alert).not.toContainText('Silenced by');

    await page.getByRole('button', { name: 'Silence all' }).click();
    await page.getByRole('button', { name: 'For an hour' }).click();
    await page.getByRole('link', { name: 'Overview' }).click();
    const notice = page.getByRole('alert').filter({ hasText: 'All alerts are silenced' });
    await expect(notice).toContainText(/By .+, until /);
    await notice.getByRole('button', { name: 'End silence' }).click();
    await expect(notice).toBeHidden();
    await page.goBack();

    await page.getByRole('button', { name: 'Send a test' }).click();
    await expect(page.getByText('The test message was delivered')).toBeVisible();
    await expect(alert).toContainText('Critical');
    await alert.getByRole('link').click();
    await expect(page).toHaveURL(/jobs\?queue=mail&state=dead&job=/);
    await page.goto(`${app.url}activity`);
    await expect(page.getByRole('row', { name: 'Silence alert' }).first()).toBeVisible();

    app.role = 'viewer';
    await page.goto(`${app.url}alerts`);
    await expect(alert.getByRole('button', { name: 'Silence' })).toBeDisabled();
  });
});
