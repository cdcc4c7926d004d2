import { once } from 'node:events';
import { Queue, type StepContext, startWorker } from '@holdfast/core';
import { expectAccessible } from '../fixtures/accessibility.js';
import { expect, test } from '../fixtures/app.js';

test('an admin approves a waiting job, and sees where its retry resumes', async ({ page, app: { store, url } }) => {
  const queue = new Queue('orders', { store, defaults: { maxAttempts: 1 } });
  const order = async (_: unknown, { step }: StepContext) => {
    await step.run('<b>charge</b>', () => ({ cents: 4200, token: 'swordfish' }));
    await step.spawn('pack', [queue.draft('pack', 1), queue.draft('pack', 2)]);
    await step.receive('review', { key: 'o-7', messages: ['yes', 'no'], timeoutMs: 86_400_000 });
    await step.run('ship', () => Promise.reject(new Error('No carrier')));
  };
  const worker = startWorker({ store, queue: 'orders', handlers: { order, pack: () => 'packed' } });
  const panel = page.getByRole('complementary', { name: 'Job' });
  const timeline = panel.getByRole('region', { name: 'Timeline' });
  const send = panel
    .getByRole('region', { name: 'Why is it not running?' })
    .getByRole('button', { name: 'Send message' });
  const dialog = page.getByRole('dialog');
  try {
    const { id } = await queue.enqueue('order', { id: 'o-7' });
    await page.goto(`${url}jobs?job=${id}`);
    await expect(panel).toContainText('The step “review” is waiting for a message');
    await expect(send).toBeInViewport();
    await expect(panel.getByText('"o-7"')).toBeInViewport();
    await expect(panel).toContainText(/Attempts1 of 1.*Attempt 1 suspended/);
    for (const name of [/^<b>charge/, /^pack/, /^review/]) await timeline.getByRole('button', { name }).press('Enter');
    await expect(timeline).toContainText(
      /<b>charge<\/b>.*completed.*"token":"\[redacted\]".*2 of 2\sjobs completed.*o-7/,
    );
    await expect(timeline.getByRole('link', { name: 'View flow' })).toBeVisible();
    await expectAccessible(page, 'a waiting job');

    await page.goto(`${url}queue?name=orders`);
    await page.getByRole('heading', { name: 'Jobs by step' }).click();
    await page.getByRole('region', { name: 'Jobs by step' }).getByRole('link', { name: 'review' }).click();
    const row = page.getByRole('row').filter({ hasText: id });
    await expect(row).toContainText(/scheduled.*Waits for “yes” or “no” for up to/);
    await queue.send(id, 'maybe', null);
    await row.getByRole('link').first().click();
    await expect(panel.getByRole('region', { name: 'Unread messages' })).toContainText('maybe');

    await send.click();
    await dialog.getByRole('combobox').selectOption('yes');
    await dialog.getByRole('button', { name: 'Send message' }).click();
    await expect(panel.getByRole('region', { name: 'Why did it fail?' })).toContainText('No carrier');
    await timeline.getByRole('button', { name: /^review/ }).click();
    await expect(timeline).toContainText('received yes');
    await panel.getByRole('button', { name: 'Retry', exact: true }).click();
    await expect(dialog).toContainText('It resumes at the step “ship”.');
    await dialog.getByRole('button', { name: 'Go back' }).click();

    await timeline
      .getByRole('listitem')
      .filter({ hasText: 'review' })
      .getByRole('button', { name: /^Retry from/ })
      .click();
    await expect(dialog.getByRole('listitem')).toHaveText([/^review/, /^ship/]);
    await expectAccessible(page, 'the retry from a step');
    await dialog.getByRole('button', { name: /^Retry/ }).click();
    await expect(panel).toContainText('The step “review” is waiting for a message');
  } finally {
    await worker.close();
  }
});

test('a retry warns of a final failure, and an admin retries only that step', { tag: '@main' }, async ({
  page,
  app: { store, url },
}) => {
  let calls = 0;
  const ship = ({ signal }: { signal: AbortSignal }) =>
    calls++ > 0 || once(signal, 'abort').then(() => signal.throwIfAborted());
  const handler = (_: unknown, { step }: StepContext) =>
    step.run('ship', ship).finally(() => step.run('report', () => {}));
  const worker = startWorker({ store, queue: 'orders', handler, steps: { maxAttempts: 1, timeoutMs: 100 } });
  const panel = page.getByRole('complementary', { name: 'Job' });
  const dialog = page.getByRole('dialog');
  try {
    const { id } = await new Queue('orders', { store }).enqueue('order', null);
    await expect.poll(() => store.job(id)).toMatchObject({ state: 'dead' });
    await page.goto(`${url}dead?queue=orders`);
    await page.getByRole('button', { name: /^Retry all: / }).click();
    await expect(dialog).toContainText(/1\sjob will probably die again/);

    await page.goto(`${url}jobs?job=${id}`);
    await panel.getByRole('button', { name: /^ship failed/ }).click();
    await expect(panel).toContainText(/failed, 1\sfailure, outcome unknown/);
    await panel.getByRole('button', { name: 'Retry', exact: true }).click();
    await expect(dialog).toContainText(/the step “ship” is final.*Retry anyway/);
    await page.keyboard.press('Escape');

    const failure = panel.getByRole('region', { name: 'Why did it fail?' });
    await failure.getByRole('button', { name: 'Retry only this step' }).click();
    await expect(dialog).toContainText(/Later steps stay in effect.*report/);
    await expectAccessible(page, 'the retry of one step');
    await dialog.getByRole('button', { name: /^Retry/ }).click();
    await expect(panel).toContainText('Statuscompleted');

    calls = 0;
    const second = await new Queue('orders', { store }).enqueue('order', null);
    await expect.poll(() => store.job(second.id)).toMatchObject({ state: 'dead' });
    await page.goto(`${url}dead?queue=orders`);
    await page.getByRole('button', { name: /^Retry all: / }).click();
    await expect(dialog).toContainText(/as a refund would: report/);
    await dialog.getByRole('checkbox', { name: /^Run the failed step again/ }).check();
    await expect(dialog).not.toContainText('die again');
    await dialog.getByRole('button', { name: /^Retry 1/ }).click();
    await expect.poll(() => store.job(second.id)).toMatchObject({ state: 'completed' });
    await page.goto(`${url}activity`);
    for (const name of ['Operations', 'Audit trail'])
      await expect(page.getByRole('table', { name }).getByText('with failed steps reset')).toBeVisible();
  } finally {
    await worker.close({ graceMs: 0 });
  }
});

test('an operator finds the jobs whose step is being retried, and cancels them', async ({
  page,
  app: { store, url },
}) => {
  const backoff = { kind: 'fixed', baseMs: 3_600_000, jitter: 'none' } as const;
  const handler = (_: unknown, { step }: StepContext) =>
    step.run('ship', () => Promise.reject(new Error('No carrier')), { backoff });
  const worker = startWorker({ store, queue: 'orders', handler });
  const queue = new Queue('orders', { store });
  try {
    await queue.enqueueMany(Array.from({ length: 60 }, () => ({ name: 'order', payload: null })));
    await queue.enqueue('order', null, { delayMs: 3_600_000 });
    await expect.poll(() => store.queues(['orders'])).toMatchObject([{ counts: { scheduled: 61 } }]);
    await page.goto(`${url}queue?name=orders`);
    await page.locator('dl > div', { hasText: 'Retrying' }).getByRole('link', { name: '60' }).click();
    await expect(page.getByRole('link', { name: /^Retrying\s*60/ })).toHaveAttribute('aria-current', 'true');
    await page.getByRole('checkbox', { name: 'Select all jobs of this page' }).check();
    await page.getByRole('button', { name: /^Select all .*matching/ }).click();
    await page.getByRole('button', { name: /^Cancel/ }).click();
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^Cancel 60/ })
      .click();
    await expect.poll(() => store.queues(['orders'])).toMatchObject([{ counts: { scheduled: 1, cancelled: 60 } }]);
  } finally {
    await worker.close();
  }
});
