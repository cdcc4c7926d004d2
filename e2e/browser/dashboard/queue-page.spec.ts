import { RETENTION_NAMESPACE, retentionKey } from '@holdfast/contract/internal';
import { startWorker } from '@holdfast/core';
import { expectAccessible } from '../fixtures/accessibility.js';
import { expect, test } from '../fixtures/app.js';

/** Decoding it twice, or treating it as a path, gives another name. */
const QUEUE = '../eu/mail.v2 %41+&#';
/** It is part of a dead job's fingerprint, but not of a listed job. */
const STACK = 'SmtpError: mailbox is full\n    at send (/app/src/mailer.ts:7:11)';

test('a queue has a page with its statistics and actions', { tag: ['@main', '@postgres'] }, async ({ page, app }) => {
  const finished = await app.enqueue(QUEUE, [{ name: 'receipt' }, { name: 'receipt' }]);
  const worker = startWorker({ store: app.store, queue: QUEUE, name: 'mailer:1', handler: async () => {} });
  await expect.poll(async () => (await app.store.queues())[0]?.counts.completed).toBe(2);
  await worker.close();
  await app.createDeadJobs(QUEUE, [{ class: 'SmtpError', message: 'mailbox is full', stack: STACK }]);
  const [waiting = ''] = await app.enqueue(QUEUE, [{ name: 'digest' }]);
  await app.enqueue('print', [{ name: 'poster' }]);
  await app.lease('print', 1, 'printer:1');
  const region = (name: string) => page.getByRole('region', { name, exact: true });

  await page.goto(app.url);
  await expect(region('Throughput').getByRole('img', { name: /^All queues, last/ })).toBeVisible();
  await page.getByRole('rowheader', { name: QUEUE }).getByRole('link').click();
  await page.reload();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(QUEUE);
  await expect(region('Throughput').locator('canvas')).toBeVisible();
  await expect(region('Needs attention').getByRole('listitem')).toHaveText([/^mailbox is full 1 job/]);
  const jobs = region('Recent jobs').locator('tbody tr');
  await expect(jobs).toHaveText([/digest/, /send.*mailbox is full/, /receipt/, /receipt/]);
  for (const name of ['Latency and backlog', 'Job names', 'Workers']) await page.getByRole('heading', { name }).click();
  await expect(region('Latency and backlog')).toContainText('Based on the 2 attempts');
  await expect(region('Job names').getByRole('row')).toHaveText([/^Name/, /^digest10/, /^receipt002/, /^send00/]);
  await expect(region('Workers')).toContainText('mailer:1');
  await expect(region('Workers')).not.toContainText('printer:1');
  await expectAccessible(page, 'the page of a queue');

  await page.getByRole('button', { name: `Pause ${QUEUE}` }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Pause' }).click();
  await expect(page.getByText('This queue is paused.')).toBeVisible();
  await page.getByRole('main').getByRole('button', { name: 'More', exact: true }).click();
  await page.getByRole('button', { name: 'Cancel waiting jobs' }).click();
  await expect(page.getByRole('dialog').getByRole('button', { name: 'Cancel 1 waiting job' })).toBeVisible();
  await expect(page.getByRole('dialog')).toContainText(waiting);
  for (const id of finished) await expect(page.getByRole('dialog')).not.toContainText(id);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: `Resume ${QUEUE}` }).click();
  await expect(page.getByText('This queue is paused.')).toBeHidden();

  await expect(region('Needs attention').getByRole('listitem')).toHaveCount(1);
  await jobs.nth(1).getByRole('link').first().click();
  await expect(page.getByRole('complementary', { name: 'Job' })).toContainText('mailbox is full');
  await region('Recent jobs').getByRole('link', { name: 'All jobs' }).click();
  await expect(page.getByText('1–4 of 4', { exact: true })).toBeVisible();
});

test('a link to an unknown queue offers no actions', async ({ page, app }) => {
  await app.enqueue('mail', [{}]);
  await page.goto(`${app.url}queue?name=Mail`);
  await expect(page.getByText('There is no queue named "Mail".')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Pause Mail' })).toHaveCount(0);
});

test("a queue's page counts the dead jobs that retention has deleted at its limit", async ({ page, app }) => {
  const value = JSON.stringify({ dead: { count: 1 } });
  await app.store.commit({ writes: [{ namespace: RETENTION_NAMESPACE, key: retentionKey('mail'), value }] });
  await app.createDeadJobs('mail', Array(3).fill({ class: 'SmtpError', message: 'mailbox is full' }));
  await page.goto(app.url);
  await page.getByRole('rowheader', { name: 'mail' }).getByRole('link').click();
  await expect(page.getByText('2 deleted at the limit')).toBeVisible();
});
