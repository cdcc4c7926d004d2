import type { JobState } from '@holdfast/contract';
import { createWorker } from '@holdfast/core';
import type { Page } from '@playwright/test';
import type { DashboardApp } from '../../dashboard/dashboard-app.js';
import { expect, test } from '../fixtures/app.js';
import { expectLoaded } from '../fixtures/page-load.js';

/** The pages and single-job actions that must work on every store. */

const QUEUE = 'mail';
const GONE = { class: 'TypeError', message: 'no mailbox' };
/**
 * On a store without notifications, a worker learns of a cancellation at its next renewal, a third of a lease later.
 */
const LEASE_MS = 3000;

test.describe('actions on one job', () => {
  // The panel fetches a deleted job once more.
  test.use({ expectedErrors: [/ 404 /] });

  test('each action succeeds and the job panel shows the result', { tag: ['@main', '@postgres'] }, async ({
    page,
    app,
  }) => {
    const [dead = ''] = await app.createDeadJobs(QUEUE, [GONE]);
    const [ready = '', later = ''] = await app.enqueue(QUEUE, [{}, { delayMs: 3_600_000 }]);
    const panel = page.getByRole('complementary', { name: 'Job' });
    const more = panel.getByRole('button', { name: 'More', exact: true });

    await open(page, app, ready);
    await more.click();
    await runAction(page, 'Change priority', 'Change the priority', async (dialog) => {
      await dialog.getByRole('textbox', { name: /^Priority/ }).fill('7');
    });
    await expect(panel.getByText('Priority set to 7')).toBeVisible();
    await more.click();
    await runAction(page, 'Move', 'Move this job', async (dialog) => {
      await dialog.getByRole('combobox', { name: 'Destination queue' }).fill('mail-slow');
    });
    await expect(panel).toContainText('mail-slow');
    await more.click();
    await runAction(page, 'Cancel job', 'Cancel this job');
    await expectState(app, ready, 'cancelled');
    await expect(panel).toContainText('It was cancelled by grace@example.org.');
    await more.click();
    await runAction(page, 'Delete', 'Delete this job');
    await expect.poll(() => app.store.job(ready)).toBeUndefined();

    await open(page, app, later);
    await runAction(page, 'Run now', 'Run this job now');
    await expectState(app, later, 'ready');
    await more.click();
    await panel.getByRole('button', { name: 'Clone' }).click();
    await page.getByRole('dialog').getByRole('textbox', { name: 'Payload' }).fill('{"again":true}');
    await page.getByRole('dialog').getByRole('button', { name: 'Enqueue the copy' }).click();
    await expect(page.getByText(/^Enqueued as job/)).toBeVisible();

    await open(page, app, dead);
    await expect(panel).toContainText('no mailbox');
    await runAction(page, 'Retry', 'Retry this job');
    await expectState(app, dead, 'ready');

    await page.goto(app.url);
    await page.getByRole('button', { name: `More actions for ${QUEUE}`, exact: true }).click();
    await page.getByRole('button', { name: 'Cancel waiting jobs' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Cancel 3 waiting jobs' }).click();
    await expect(page.getByText('3 jobs cancelled')).toBeVisible();
    await expectState(app, dead, 'cancelled');
  });
});

test('cancelling a running job shows each step until the handler returns', { tag: '@postgres' }, async ({
  page,
  app,
}) => {
  let finish = () => {};
  const finished = new Promise<void>((resolve) => {
    finish = resolve;
  });
  const worker = createWorker({
    ...{ store: app.store, queue: QUEUE, name: 'shop-a:4100', leaseMs: LEASE_MS },
    handler: () => finished,
  });
  worker.start();
  const [id = ''] = await app.enqueue(QUEUE, [{}]);
  await expectState(app, id, 'leased');
  await open(page, app, id);
  await runAction(page, 'Cancel job', 'Cancel this job');
  const steps = page.getByRole('list', { name: 'Cancellation progress' });
  await expect(steps).toContainText('Cancellation requested');
  await expect(steps).toContainText('Handler signalled');
  await expect(steps).toContainText('Handler still running');
  finish();
  await expect(steps).toContainText('Handler returned; its result was discarded');
  expect((await app.store.job(id))?.state).toBe('cancelled');
  await worker.close();
});

test('every page renders its data', { tag: ['@main', '@postgres'] }, async ({ page, app }) => {
  await app.createDeadJobs(QUEUE, [GONE]);
  await app.enqueue(QUEUE, [{}, {}]);
  const [leased] = await app.lease(QUEUE, 1, 'shop-a:4100');
  await app.store.pause('quiet', { actor: 'ada', reason: 'too loud' });
  const expectPage = async (path: string, ...texts: readonly string[]) => {
    await page.goto(`${app.url}${path}`);
    for (const text of texts) await expect(page.locator('main')).toContainText(text);
    await expectLoaded(page);
    await expect(page.getByRole('alert')).toHaveCount(0);
  };
  await expectPage('', 'no mailbox 1 job (send) died in mail · TypeError', 'quiet was paused by ada: too loud');
  await expectPage('jobs', leased?.id ?? '', '1–3 of 3');
  await expectPage('dead', 'TypeError', 'no mailbox');
  await expectPage('leases', 'shop-a:4100', leased?.id ?? '');
  await expectPage('storage', app.store.capabilities.kind === 'log' ? 'Segments' : 'PostgreSQL');
  await expectPage('activity', 'No');
});

async function open(page: Page, app: DashboardApp, id: string): Promise<void> {
  await page.goto(`${app.url}jobs?job=${id}`);
  await expect(page.getByRole('complementary', { name: 'Job' })).toContainText(id);
}

/** Clicks an action in the job panel, fills in its dialog and confirms. */
async function runAction(
  page: Page,
  verb: string,
  title: string,
  fill: (dialog: ReturnType<Page['getByRole']>) => Promise<void> = async () => {},
): Promise<void> {
  const panel = page.getByRole('complementary', { name: 'Job' });
  await panel.getByRole('button', { name: verb, exact: true }).click();
  const dialog = page.getByRole('dialog', { name: new RegExp(`^${title}`) });
  await fill(dialog);
  await dialog.getByRole('button', { name: verb, exact: true }).click();
  await expect(dialog).toHaveCount(0);
}

async function expectState({ store }: DashboardApp, id: string, state: JobState): Promise<void> {
  await expect.poll(async () => (await store.job(id))?.state).toBe(state);
}
