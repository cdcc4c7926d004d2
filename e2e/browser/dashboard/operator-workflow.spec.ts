import { createWorker, type Worker } from '@holdfast/core';
import type { Page } from '@playwright/test';
import { type DashboardApp, OPERATOR } from '../../dashboard/dashboard-app.js';
import { expect, test } from '../fixtures/app.js';

const QUEUE = 'receipts';

class ConnectionError extends Error {
  override readonly name = 'ConnectionError';
}

/** A worker that fails while the mail server is down, and always fails jobs named "odd". */
class MailWorker {
  mailServerUp = false;
  readonly #worker: Worker;

  constructor({ store }: DashboardApp) {
    this.#worker = createWorker({ store, queue: QUEUE, name: 'shop-a:4100', handler: (job) => this.#send(job.name) });
  }

  start(): void {
    this.#worker.start();
  }

  stop(): Promise<void> {
    return this.#worker.close();
  }

  #send(name: string): void {
    if (name === 'odd') throw new TypeError('rope is not a colour');
    if (!this.mailServerUp) throw new ConnectionError('connect ECONNREFUSED 10.0.4.17:587');
  }
}

test('an operator pauses a queue, resumes it, retries dead letters and checks the audit trail', {
  tag: ['@main', '@postgres'],
}, async ({ page, app }) => {
  const mailWorker = new MailWorker(app);
  mailWorker.start();
  const jobs = (count: number, name: string) => Array.from({ length: count }, () => ({ name, maxAttempts: 1 }));
  await app.enqueue(QUEUE, [...jobs(12, 'send'), ...jobs(3, 'odd')]);
  await expect.poll(() => deadJobs(app)).toBe(15);

  await test.step('pause with a duration and a reason', async () => {
    await page.goto(app.url);
    await page.getByRole('button', { name: `Pause ${QUEUE}` }).click();
    const dialog = page.getByRole('dialog', { name: `Pause ${QUEUE}` });
    await dialog.getByRole('combobox', { name: 'Duration' }).selectOption('1 hour');
    await dialog.getByRole('textbox', { name: /^Reason/ }).fill('The mail server moves');
    await dialog.getByRole('button', { name: 'Pause' }).click();
    await expect(page.getByRole('region', { name: 'Needs attention' })).toContainText('paused');
  });

  const [waiting = ''] = await app.enqueue(QUEUE, jobs(1, 'send'));
  await test.step('see why a job is not running', async () => {
    await page.goto(`${app.url}jobs?state=ready&job=${waiting}`);
    const panel = page.getByRole('complementary', { name: 'Job' });
    await expect(panel).toContainText('Why is it not running?');
    await expect(panel).toContainText(
      new RegExp(`Its queue was paused by ${OPERATOR} at .+, until .+: The mail server moves`),
    );
  });

  await test.step('resume', async () => {
    mailWorker.mailServerUp = true;
    await page.goto(app.url);
    await page.getByRole('button', { name: `Resume ${QUEUE}` }).click();
    await expect(page.getByRole('button', { name: `Pause ${QUEUE}` })).toBeVisible();
    await expect.poll(async () => (await app.store.job(waiting))?.state).toBe('completed');
  });

  await test.step('retry an error group by keyboard from another page', async () => {
    await page.goto(`${app.url}storage`);
    await expect(page.getByRole('heading', { level: 1, name: 'Storage' })).toBeVisible();
    await pressAndExpect(page, ['g', 'd'], page.getByRole('table', { name: 'Errors' }).getByText('ConnectionError'));
    await pressAndExpect(page, ['j', 'r'], page.getByRole('dialog').getByRole('button', { name: 'Retry 12 jobs' }));
    await expect(page.getByRole('dialog')).toContainText('12 can be retried');
    await pressAndExpect(page, ['Control+Enter'], page.getByText('12 jobs retried'));
    await expect.poll(() => deadJobs(app)).toBe(3);
    await expect(page.getByRole('table', { name: 'Errors' })).not.toContainText('ConnectionError');
  });

  await test.step('check the audit trail', async () => {
    await page.goto(`${app.url}activity`);
    const operation = page.getByRole('table', { name: 'Operations' }).getByRole('row').nth(1);
    await expect(operation).toContainText('12 of 12');
    await expect(operation).toContainText(OPERATOR);
    const audit = page.getByRole('table', { name: 'Audit trail' });
    const entry = (action: string) => audit.getByRole('row').filter({ has: page.getByText(action, { exact: true }) });
    await expect(entry('Pause')).toContainText('The mail server moves');
    await expect(entry('Pause')).toContainText(OPERATOR);
    await expect(entry('Resume')).toContainText(`queue ${QUEUE}`);
    await expect(audit.getByRole('row').filter({ hasText: /retry/i })).toContainText(OPERATOR);
  });
  await mailWorker.stop();
});

async function deadJobs({ store }: DashboardApp): Promise<number> {
  return (await store.queues()).find(({ name }) => name === QUEUE)?.counts.dead ?? 0;
}

/** Presses the keys, then waits for the element to appear. */
async function pressAndExpect(
  page: Page,
  keys: readonly string[],
  expected: ReturnType<Page['getByText']>,
): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
  await expect(expected).toBeVisible();
}
