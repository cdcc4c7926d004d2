import 'reflect-metadata';
import { getQueueToken, HoldfastAdminModule, HoldfastModule, type Queue } from '@holdfast/nestjs';
import { NestFactory } from '@nestjs/core';
import { ExpressAdapter } from '@nestjs/platform-express';
import { temporaryStore } from '../../dashboard/temporary-store.js';
import { expectAccessible } from '../fixtures/accessibility.js';
import { test as base, closePages, expect } from '../fixtures/base.js';

const ADA = { username: 'ada', password: 'correct horse' };
const NEEDS_RECIPIENT = {
  '~standard': {
    version: 1,
    vendor: 'test',
    validate: (value: unknown) =>
      'to' in Object(value) ? { value } : { issues: [{ message: 'is required', path: ['to'] }] },
  },
} as const;

/** An application with the built-in login and two registered queues. */
const test = base.extend<{ readonly app: { readonly url: string; readonly mail: Queue } }>({
  app: async ({ context }, use) => {
    const { source, remove } = await temporaryStore('log');
    const imports = [
      HoldfastModule.forRoot({ store: source }),
      HoldfastModule.registerQueue({ name: 'mail', schemas: { send: NEEDS_RECIPIENT } }, { name: 'reports' }),
      HoldfastAdminModule.forRoot({
        path: '/admin/queues',
        users: [{ name: ADA.username, password: ADA.password, role: 'admin' }],
        allowEnqueue: true,
      }),
    ];
    const options = { logger: false, forceCloseConnections: true } as const;
    const app = await NestFactory.create({ module: class FormModule {}, imports }, new ExpressAdapter(), options);
    await app.listen(0, '127.0.0.1');
    await use({ url: `${await app.getUrl()}/admin/queues/`, mail: app.get(getQueueToken('mail')) });
    await closePages(context);
    await app.close();
    await remove();
  },
});

test.use({ httpCredentials: ADA, expectedErrors: [/status of 400/] });

test('an admin logs in, corrects a payload that the schema rejects, and enqueues one job', { tag: '@main' }, async ({
  page,
  app,
}) => {
  await page.goto(`${app.url}jobs`);
  await page.getByRole('button', { name: 'Enqueue job' }).click();
  const dialog = page.getByRole('dialog', { name: 'Enqueue a job' });
  const confirm = dialog.getByRole('button', { name: 'Enqueue', exact: true });
  await dialog.getByRole('combobox', { name: 'Queue' }).selectOption('mail');
  await dialog.getByLabel('Job name').fill('send');
  await dialog.getByLabel('Payload').fill('{');
  await expect(confirm).toHaveAccessibleDescription(/not valid JSON/);

  await dialog.getByLabel('Payload').fill('{}');
  await confirm.click();
  await expect(dialog).toContainText('payload.to: is required');
  await expectAccessible(page, 'the enqueue form');

  await dialog.getByLabel('Payload').fill('{ "to": "grace@example.org" }');
  await dialog.getByLabel('Delay').fill('600');
  await dialog.getByLabel('Retry for').fill('1');
  await expect(confirm).toHaveAccessibleDescription(/2 seconds or more/);
  await dialog.getByLabel('Retry for').fill('90');
  await dialog.getByLabel('Group').fill('acme');
  await dialog.getByLabel('Cost').fill('3');
  await confirm.click();
  await page.getByRole('button', { name: 'Show job' }).click();
  await expect(page).toHaveURL(/job=/);
  const job = await app.mail.job(String(new URL(page.url()).searchParams.get('job')));
  expect(job).toMatchObject({ name: 'send', state: 'scheduled', payload: { to: 'grace@example.org' } });
  expect(job).toMatchObject({ group: 'acme', cost: 3, retryForMs: 90_000 });
  expect(await app.mail.counts()).toMatchObject({ scheduled: 1, ready: 0 });
});

test.describe(() => {
  test.use({ expectedErrors: [/ERR_FAILED/] });

  test('an edited form survives a click outside and a lost response, and enqueues one job', async ({ page, app }) => {
    await page.setViewportSize({ width: 390, height: 700 });
    await page.route('**/api/v1/enqueue', (route) => route.fetch().then(() => route.abort()));
    await page.goto(`${app.url}jobs`);
    await page.getByRole('button', { name: 'Enqueue job' }).click();
    const dialog = page.getByRole('dialog', { name: 'Enqueue a job' });
    const confirm = dialog.getByRole('button', { name: 'Enqueue', exact: true });
    await dialog.getByRole('combobox', { name: 'Queue' }).selectOption('mail');
    await dialog.getByLabel('Job name').fill('send');
    await dialog.getByLabel('Payload').fill('{ "to": "first" }');
    await page.mouse.click(5, 5);
    await confirm.click();
    await expect(dialog.getByRole('alert')).toContainText('Your first attempt was enqueued');

    await dialog.getByLabel('Payload').fill('{ "to": "second" }');
    await confirm.click();
    await expect(dialog.getByRole('alert')).toContainText('has not been sent again');
    await expect(dialog.getByRole('alert')).toBeInViewport();
    await expectAccessible(page, 'the form after a lost response');
    await dialog.getByRole('button', { name: 'Go back' }).click();
    await page.getByRole('link', { name: /^Show job/ }).click();
    await expect(page.getByRole('complementary', { name: 'Job' })).toContainText('first');
    expect(await app.mail.counts()).toMatchObject({ ready: 1 });
  });
});

test('a registered queue is listed and has a page before its first job', async ({ page, app }) => {
  await page.goto(app.url);
  await expect(page.getByText('No jobs yet')).toBeVisible();
  await page.getByRole('link', { name: 'reports', exact: true }).click();
  await expect(page.getByText('This queue has no jobs')).toBeVisible();
});
