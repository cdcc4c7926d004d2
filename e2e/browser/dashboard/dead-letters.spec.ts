import { expectAccessible } from '../fixtures/accessibility.js';
import { expect, test } from '../fixtures/app.js';

const MESSAGE = 'The receiver is unavailable, because its database is being restored from a backup';
const UNAVAILABLE = {
  class: 'WebhookDeliveryFailedError',
  message: MESSAGE,
  stack: [
    `WebhookDeliveryFailedError: ${MESSAGE}`,
    '    at request (/srv/shop/node_modules/undici/index.js:13:5)',
    '    at callWebhook (/srv/shop/dist/webhooks/webhook-call.js:31:9)',
  ].join('\n'),
};
const GONE = { class: 'Error', message: 'The endpoint was removed' };

test('an operator reads a failure on a phone, and retries the dead jobs of one customer', {
  tag: ['@main', '@postgres'],
}, async ({ page, app }) => {
  const of = (email: string) => ({ payload: JSON.stringify({ email }) });
  const [id = ''] = await app.createDeadJobs('webhooks', [UNAVAILABLE, GONE], of('ada@example.org'));
  await app.createDeadJobs('webhooks', [UNAVAILABLE, UNAVAILABLE], of('bob@example.org'));
  const rows = page.locator('tbody tr');
  await page.setViewportSize({ width: 390, height: 844 });

  await test.step('the first screen has the error, its place and the other jobs', async () => {
    await page.goto(`${app.url}jobs?job=${id}`);
    const failure = page.getByRole('region', { name: 'Why did it fail?' });
    await expect(failure.getByText(MESSAGE)).toBeInViewport({ ratio: 0.99 });
    await expect(failure).toBeInViewport({ ratio: 0.99 });
    await expect(failure.getByRole('listitem')).toHaveText(['callWebhook webhooks/webhook-call.js:31']);
    await failure.getByRole('button', { name: /^1\sframe in libraries/ }).click();
    await expect(failure.getByRole('listitem')).toHaveText([/^request/, /^callWebhook/]);
    await failure.getByRole('button', { name: 'Raw' }).click();
    await expect(failure).toContainText('/srv/shop/dist/webhooks/webhook-call.js:31:9');
    await failure.getByRole('link', { name: /^2\sother jobs died of this error/ }).click();
    await expect(rows).toHaveText(Array(3).fill(/The receiver is unavailable/));
  });

  await test.step('an expanded group shows its stack', async () => {
    await page.goto(`${app.url}dead`);
    await expect(page.getByText(MESSAGE)).toBeInViewport({ ratio: 0.99 });
    await page.getByRole('button', { name: /^WebhookDelivery/ }).click();
    await expect(page.getByRole('region', { name: /^Stack trace/ })).toContainText('webhook-call.js:31');
    await expectAccessible(page, 'an expanded group of errors');
  });

  await test.step('a search by payload offers only the jobs that match', async () => {
    await page.getByRole('searchbox').fill('ada@example.org');
    await expect(rows).toHaveText([/ada@example.org/, /ada@example.org/]);
    await expect(page.getByRole('button', { name: /^Retry all/ })).toHaveCount(0);
    await page.getByRole('checkbox', { name: 'Select all jobs of this page' }).check();
    await page.getByRole('button', { name: 'Retry 2 jobs' }).click();
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^Retry/ })
      .click();
    await expect(page.getByText('No dead job matches')).toBeVisible();
    expect(await app.store.queues(['webhooks'])).toMatchObject([{ counts: { ready: 2, dead: 2 } }]);
  });
});
