import { once } from 'node:events';
import { startWorker } from '@holdfast/core';
import { expect, test } from '../fixtures/app.js';

const httpError = (status: number, order: number) => ({
  class: 'WebhookError',
  message: `HTTP ${status} from https://partner.example/hooks for order ${order}`,
});

test('dead letters are grouped by status code, and the audit trail names the retried error', async ({ page, app }) => {
  await app.createDeadJobs('webhooks', [httpError(404, 1), httpError(503, 2), httpError(503, 3)]);
  await page.goto(`${app.url}dead`);
  const groups = page.getByRole('table', { name: 'Errors' }).locator('tbody tr');
  await expect(groups).toContainText([/HTTP 503 from https:\S+ for order \d/, /HTTP 404 from https:\S+ for order 1/]);

  await page.getByRole('button', { name: /^Retry all: .*WebhookError: HTTP 503/ }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Retry 2 jobs' }).click();
  await expect(page.getByText('2 jobs retried')).toBeVisible();

  await page.goto(`${app.url}activity`);
  const label = 'WebhookError: HTTP 503 from <url> for order <number>';
  await expect(page.getByRole('table', { name: 'Operations' })).toContainText(label);
  await expect(page.getByRole('table', { name: 'Audit trail' })).toContainText(label);
});

test('only the jobs that nothing holds are blamed on missing workers', async ({ page, app }) => {
  await app.enqueue('mail', [{}, {}]);
  await app.enqueue('paused', [{}, {}, {}]);
  await app.store.pause('paused', { actor: 'ada' });
  await page.goto(`${app.url}leases`);
  const queues = page.getByRole('region', { name: 'Jobs are ready, but none are running' }).getByRole('listitem');
  await expect(queues).toContainText([
    /^2 ready jobs in mail.*No worker is polling/,
    /^3 ready jobs in paused.*by ada\. Show/,
  ]);
});

test('a fully busy worker shows its concurrency', async ({ page, app }) => {
  await app.enqueue('mail', [{}, {}, {}, {}]);
  const worker = startWorker({
    store: app.store,
    queue: 'mail',
    concurrency: 3,
    handler: async (_job, { signal }) => void (await once(signal, 'abort')),
  });
  await page.goto(`${app.url}leases`);
  await expect(page.getByText('3 of 3')).toBeVisible();
  await worker.close({ graceMs: 0 });
});
