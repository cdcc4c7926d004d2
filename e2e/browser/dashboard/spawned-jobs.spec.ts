import { Queue, type StepContext, startWorker } from '@holdfast/core';
import { expectAccessible } from '../fixtures/accessibility.js';
import { expect, test } from '../fixtures/app.js';

test('a retry leaves out the children of a refunded order unless asked', async ({ page, app: { store, url } }) => {
  const queue = new Queue('orders', { store, defaults: { maxAttempts: 1 } });
  const order = async (_: unknown, { step }: StepContext) => {
    await step.spawn('pack', [queue.draft('pack', 1), queue.draft('pack', 2)]);
    await step.run('refund', () => {});
  };
  const pack = () => Promise.reject(new Error('No carrier'));
  const worker = startWorker({ store, queue: 'orders', handlers: { order, pack } });
  try {
    await queue.enqueue('order', null);
    await queue.enqueue('pack', 3);
    await expect.poll(() => queue.counts()).toMatchObject({ completed: 1, dead: 3 });
  } finally {
    await worker.close();
  }

  const dialog = page.getByRole('dialog');
  const retryAll = async () => {
    await page.goto(`${url}dead?queue=orders`);
    await page.getByRole('button', { name: /^Retry all(?!:)/ }).click();
    await expect(dialog).toContainText('2 spawned jobs whose parent has moved on');
  };
  await retryAll();
  await expectAccessible(page, 'a retry with unneeded children');
  await dialog.getByRole('button', { name: 'Retry 1 job' }).click();
  await expect.poll(() => queue.counts()).toMatchObject({ ready: 1, dead: 2 });

  await retryAll();
  await dialog.getByRole('checkbox', { name: 'Retry these jobs too' }).check();
  await dialog.getByRole('button', { name: 'Retry 2 jobs' }).click();
  await expect.poll(() => queue.counts()).toMatchObject({ ready: 3, dead: 0 });
});
