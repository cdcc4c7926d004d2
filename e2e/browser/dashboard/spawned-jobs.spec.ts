import { Queue, type StepContext, startWorker } from '@holdfast/core';
import { expectAccessible } from '../fixtures/accessibility.js';
import { expect, test } from '../fixtures/app.js';

test('a retry skips stale jobs, says why, and offers to retry them too', { tag: '@main' }, async ({
  page,
  app: { store, url },
}) => {
  const queue = new Queue('orders', { store, defaults: { maxAttempts: 1 } });
  const order = async (_: unknown, { step }: StepContext) => {
    await step.spawn('pack', [queue.draft('pack', 1), queue.draft('pack', 2)]);
    await step.run('refund', () => {});
  };
  const pack = () => Promise.reject(new Error('No carrier'));
  const worker = startWorker({ store, queue: 'orders', handlers: { order, pack } });
  try {
    await queue.enqueue('order', null);
    for (const dead of [3, 4]) {
      await queue.enqueue('pack', dead, { dedupe: { key: 'parcel' } });
      await expect.poll(() => queue.counts()).toMatchObject({ completed: 1, dead });
    }
  } finally {
    await worker.close();
  }

  const dialog = page.getByRole('dialog');
  await page.goto(`${url}dead?queue=orders`);
  await page.getByRole('button', { name: /^Retry all(?!:)/ }).click();
  await expect(dialog).toContainText('3 stale jobs will be skipped');
  await expect(dialog).toContainText('1 superseded: a newer job has had the same dedupe key.');
  await expectAccessible(page, 'a retry with stale jobs');
  const include = dialog.getByRole('checkbox', { name: 'Retry these jobs too' });
  await include.check();
  await expect(dialog.getByRole('button', { name: 'Retry 4 jobs' })).toBeVisible();
  await include.uncheck();
  await dialog.getByRole('button', { name: 'Retry 1 job' }).click();
  await expect(page.getByText('3 skipped: 1 superseded, 2 no longer needed')).toBeVisible();
  expect(await queue.counts()).toMatchObject({ ready: 1, dead: 3 });

  await page.getByRole('button', { name: 'Retry the stale jobs…' }).click();
  await expect(dialog).toContainText('3 stale jobs will be retried');
  await dialog.getByRole('button', { name: 'Retry 3 jobs' }).click();
  await expect.poll(() => queue.counts()).toMatchObject({ ready: 4, dead: 0 });
});

test('the retry of a flow offers to include the stale jobs that it has skipped', async ({
  page,
  app: { store, url },
}) => {
  const queue = new Queue('orders', { store, defaults: { maxAttempts: 1 } });
  const order = (_: unknown, { step }: StepContext) => step.spawn('pack', [queue.draft('pack', 1)]);
  const pack = () => Promise.reject(new Error('No carrier'));
  const worker = startWorker({ store, queue: 'orders', handlers: { order, pack } });
  try {
    await queue.enqueue('order', null);
    await expect.poll(() => queue.counts()).toMatchObject({ completed: 1, dead: 1 });
  } finally {
    await worker.close();
  }
  const { rows } = await store.browse({ state: 'dead' }, { limit: 1 });
  const [flowId] = (await store.job(rows[0]!.id))!.noticeTag!.split('.');

  await page.goto(`${url}flow?id=${flowId}`);
  await page.getByRole('button', { name: 'Retry flow' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Retry flow' }).click();
  await expect(dialog).toContainText('1 stale job was skipped');
  await dialog.getByRole('checkbox', { name: 'Retry this job too' }).check();
  await dialog.getByRole('button', { name: 'Retry flow' }).click();
  await expect(dialog).toBeHidden();
  expect(await queue.counts()).toMatchObject({ ready: 1, dead: 0 });
});
