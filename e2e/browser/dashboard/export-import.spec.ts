import 'reflect-metadata';
import { readFile } from 'node:fs/promises';
import type { JobStore } from '@holdfast/contract';
import { HOLDFAST_STORE, HoldfastAdminModule, HoldfastModule } from '@holdfast/nestjs';
import { NestFactory } from '@nestjs/core';
import { temporaryStore } from '../../dashboard/temporary-store.js';
import { expectAccessible } from '../fixtures/accessibility.js';
import { test as base, closePages, expect } from '../fixtures/base.js';

const PASSWORD = 'correct-horse';

const test = base.extend<{ readonly app: { readonly url: string; readonly store: JobStore } }>({
  app: async ({ context }, use) => {
    const { source, remove } = await temporaryStore('log');
    const users = [{ name: 'ada', password: PASSWORD, role: 'admin' as const }];
    const admin = HoldfastAdminModule.forRoot({ path: '/admin', users, allowEnqueue: true });
    const root = { module: class FilesModule {}, imports: [HoldfastModule.forRoot({ store: source }), admin] };
    const app = await NestFactory.create(root, { logger: false, forceCloseConnections: true });
    await app.listen(0, '127.0.0.1');
    await use({ url: `${await app.getUrl()}/admin/`, store: app.get(HOLDFAST_STORE) });
    await closePages(context);
    await app.close();
    await remove();
  },
});

test('an admin with a login in the address exports a filter, edits the file and imports it', { tag: '@main' }, async ({
  page,
  app,
}) => {
  await app.store.enqueue(['mail', 'reports'].map((queue) => ({ queue, name: 'send', payload: '{"to":"ada"}' })));
  const stream = page.waitForResponse((response) => response.url().includes('/api/v1/events') && response.ok());
  await page.goto(`${app.url.replace('//', `//ada:${PASSWORD}@`)}jobs?queue=mail`, { waitUntil: 'commit' });
  await stream;
  await page.getByRole('link', { name: 'Leases' }).click();
  await expect(page).toHaveURL(`${app.url}leases`);
  await page.goBack();
  await page.getByRole('button', { name: 'Export' }).click();
  const links = await page.locator('a').evaluateAll((all: HTMLAnchorElement[]) => all.map(({ href }) => href));
  expect(links.join()).not.toContain(PASSWORD);
  await expectAccessible(page, 'the export panel');
  const downloading = page.waitForEvent('download');
  await page.getByRole('link', { name: /^JSON Lines/ }).click();
  const exported = await readFile(await (await downloading).path(), 'utf8');
  expect(JSON.parse(exported)).toMatchObject({ queue: 'mail', payload: { to: 'ada' } });

  await page.getByRole('button', { name: 'Import' }).click();
  const dialog = page.getByRole('dialog', { name: 'Import jobs' });
  const confirm = dialog.getByRole('button', { name: 'Import', exact: true });
  const choose = (text: string) =>
    dialog
      .getByLabel('JSON Lines file')
      .setInputFiles({ name: 'jobs.jsonl', mimeType: 'text/plain', buffer: Buffer.from(`\ufeff${text}`, 'utf16le') });
  await choose(`${exported}${exported.replace('"mail"', '"Mail"')}`);
  await expect(dialog.getByRole('region', { name: 'Invalid lines' })).toContainText(/Line 2.*Did you mean "mail"/);
  await expect(confirm).toBeDisabled();
  await expectAccessible(page, 'the import dialog');
  await dialog.getByLabel('Create the queue Mail').check();
  await expect(dialog).toContainText('1 job in the file (new queue)');
  await expect(confirm).toBeEnabled();

  await choose(`${exported}${exported.replace('ada', 'grace')}`);
  await expect(dialog).toContainText('1 job will be enqueued');
  await confirm.click();
  await expect(page.getByText('Imported 1 job')).toBeVisible();
  expect(await app.store.queues(['mail'])).toMatchObject([{ counts: { ready: 2 } }]);

  await page.getByRole('button', { name: 'Import', exact: true }).click();
  await choose(exported.replace('"ready"', '"completed"'));
  await dialog.getByLabel('Destination queue').fill('reports');
  await expect(dialog.getByRole('region', { name: 'Skipped jobs' })).toContainText('completed or cancelled');
  await expect(confirm).toBeDisabled();
  await dialog.getByLabel('Also run completed and cancelled jobs again').check();
  await expect(dialog).toContainText('1 job will be enqueued');
  await confirm.click();
  await expect.poll(() => app.store.queues(['reports'])).toMatchObject([{ counts: { ready: 2 } }]);
});
