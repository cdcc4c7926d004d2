import { Queue, type StepContext, startWorker } from '@holdfast/core';
import { expectAccessible } from '../fixtures/accessibility.js';
import { expect, test } from '../fixtures/app.js';

// The open panel requests the job that it has erased.
test.use({ expectedErrors: [/404 .*\/jobs\//] });

test('a job and a selection are erased with their spawned jobs, after a confirmation', { tag: '@main' }, async ({
  page,
  app: { store, url },
}) => {
  const [orders, labels] = [new Queue('orders', { store }), new Queue('labels', { store })];
  const handler = (_: unknown, { step }: StepContext) => step.spawn('label', [labels.draft('print', null)]);
  const worker = startWorker({ store, queue: 'orders', handler });
  const jobs = await orders.enqueueMany([1, 2, 3].map((payload) => ({ name: 'ship', payload })));
  await expect.poll(() => orders.counts()).toMatchObject({ scheduled: 3 });
  await worker.close();

  const dialog = page.getByRole('dialog', { name: /^Erase/ });
  await page.goto(`${url}jobs?queue=orders&job=${jobs[0]!.id}`);
  await page.getByRole('button', { name: 'More', exact: true }).click();
  await page.getByRole('button', { name: 'Erase' }).click();
  await expect(dialog).toContainText('This cannot be undone.');
  await expectAccessible(page, 'the confirmation of an erasure');
  await dialog.getByLabel('Reason').fill('Request 7');
  await dialog.getByRole('button', { name: 'Erase' }).click();
  await expect(page.getByText('1 job and 1 spawned job erased')).toBeVisible();

  await page.goto(`${url}jobs?queue=orders`);
  for (const { id } of jobs.slice(1)) await page.locator(`[data-row="${id}"]`).getByRole('checkbox').check();
  await page.getByRole('button', { name: 'Erase' }).click();
  await dialog.getByRole('button', { name: 'Erase' }).click();
  await expect(page.getByText('2 jobs and 2 spawned jobs erased')).toBeVisible();
  expect((await store.browse({ queue: 'labels' }, { limit: 1 })).rows).toEqual([]);

  await page.goto(`${url}activity`);
  await expect(page.getByRole('row', { name: /Erase.*1 done with 1 spawned job.*Request 7/ })).toBeVisible();
});
