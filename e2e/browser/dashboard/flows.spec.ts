import { Flows, Queue, startWorker } from '@holdfast/core';
import type { Page } from '@playwright/test';
import { expectAccessible } from '../fixtures/accessibility.js';
import { test as base, expect } from '../fixtures/app.js';

/** Decoding it twice or rendering it as HTML gives another key. */
const KEY = '<b>join</b> %41+&#';

interface Media {
  readonly flows: Flows;
  readonly queue: Queue;
  /** Jobs with these names fail. Jobs named `hold` have no handler, so they stay ready. */
  readonly broken: Set<string>;
}

const test = base.extend<{ media: Media }>({
  media: async ({ app: { store } }, use) => {
    const broken = new Set(['encode']);
    const run = ({ name }: { readonly name: string }) => {
      if (broken.has(name)) throw new Error('No such codec');
    };
    const worker = startWorker({ store, queue: 'media', handlers: { copy: run, encode: run } });
    await use({ flows: new Flows({ store }), queue: new Queue('media', { store }), broken });
    await worker.close();
  },
});

async function confirm(page: Page, name: string): Promise<void> {
  const dialog = page.getByRole('dialog');
  await page.getByRole('button', { name }).click();
  await dialog.getByLabel('Reason').fill('Ticket 42');
  await dialog.getByRole('button', { name }).click();
  await expect(dialog).toBeHidden();
}

test('an operator traces a failure through a flow and retries it', { tag: '@main' }, async ({ page, app, media }) => {
  const { flows, queue, broken } = media;
  const parts = Array.from({ length: 60 }, (_, index) => `part-${index}`);
  await flows.enqueue(
    {
      split: queue.draft('copy', null),
      ...Object.fromEntries(parts.map((key) => [key, queue.draft('copy', null, { after: ['split'] })])),
      audio: queue.draft('encode', null, { after: ['split'], maxAttempts: 1 }),
      [KEY]: queue.draft('copy', null, { after: ['audio', ...parts] }),
    },
    { name: 'Publish' },
  );
  const nodes = page.getByRole('region', { name: 'Graph of the flow' }).getByRole('link');
  const panel = page.getByRole('complementary', { name: 'Job' });

  await page.goto(`${app.url}flows?view=dead`);
  await page.getByRole('link', { name: 'Publish' }).click();
  await expect(nodes).toHaveText([/^split completed/, /^60 × copy 60\scompleted/, /^audio dead/, `${KEY} dead`]);
  await nodes.last().click();
  await expect(panel).toContainText('It depends on audio, which is dead.');
  await expect(panel.getByRole('button', { name: 'Retry' })).toBeHidden();
  await expectAccessible(page, 'a dead flow');
  await panel.getByRole('link', { name: 'Open audio' }).click();
  await expect(panel).toContainText('No such codec');
  await page.keyboard.press('Escape');
  await expect(nodes.nth(2)).toBeFocused();

  broken.clear();
  await confirm(page, 'Retry flow');
  await expect(nodes.last()).toHaveText(`${KEY} completed`);

  await nodes.nth(1).click();
  await page.getByRole('button', { name: 'Next' }).click();
  await expect(page.getByText('51–60 of 60')).toBeVisible();
  await page.getByRole('link', { name: 'Show all jobs' }).click();
  await page.getByRole('searchbox', { name: 'Key contains' }).fill('JOIN');
  await expect(page.getByRole('row')).toHaveText([/^Key/, /completed.*part-\d+ and 56 more/]);
  await page.setViewportSize({ width: 360, height: 740 });
  await expectAccessible(page, 'the table of a flow on a narrow screen');
});

test('an operator watches a batch and cancels it', async ({ page, app, media }) => {
  const { flows, queue } = media;
  await app.createDeadJobs('mail', [{ class: 'Error', message: 'Not in the batch' }]);
  const batch = await flows.openBatch({ name: 'Import', callback: queue.draft('report', null) });
  await batch.add(['copy', 'copy', 'encode', 'hold'].map((name) => queue.draft(name, null, { maxAttempts: 1 })));
  const panel = page.getByRole('complementary', { name: 'Job' });
  const progress = page.getByRole('progressbar');

  await page.goto(`${app.url}jobs?state=scheduled`);
  await page.getByRole('row', { name: 'blocked by other jobs' }).getByRole('link').click();
  await expect(panel).toContainText('It is waiting for its batch to be sealed, and for 1 job to end.');
  await panel.getByRole('button', { name: 'More', exact: true }).click();
  await expect(panel.getByRole('button', { name: 'Run now' })).toBeHidden();
  await page.keyboard.press('Escape');
  await panel.getByRole('link', { name: 'Import' }).click();
  await expect(progress).toHaveAttribute('aria-valuetext', '2 of 4 jobs completed, 1 dead');
  await expect(page.locator('tbody tr')).toHaveText([/encode.*No such codec/]);

  await confirm(page, 'Cancel batch');
  await expect(progress).toHaveAttribute('aria-valuetext', '2 of 4 jobs completed, 2 cancelled');

  app.role = 'viewer';
  await page.goto(`${app.url}activity`);
  await page
    .getByRole('row', { name: /Cancel flow.*Ticket 42/ })
    .getByRole('link')
    .click();
  await expect(page.getByRole('button', { name: 'Retry batch' })).toBeDisabled();
  await page.getByRole('link', { name: 'Flows' }).click();
  await expect(page.getByRole('row')).toHaveText([/^State/, /^cancelledImportbatch/]);
  await expectAccessible(page, 'the list of flows');
});

test.describe('an admin', () => {
  // The page can request the flow once more after it is deleted.
  test.use({ expectedErrors: [/ 404 /] });

  test('deletes a finished flow', async ({ page, app, media: { flows, queue } }) => {
    const { id } = await flows.enqueue({ later: queue.draft('copy', null, { delayMs: 3_600_000 }) }, { name: 'Copy' });
    app.role = 'admin';
    await page.goto(`${app.url}flow?id=${id}`);
    await expect(page.getByRole('button', { name: 'Delete flow' })).toBeDisabled();
    await confirm(page, 'Cancel flow');
    await confirm(page, 'Delete flow');
    await expect(page.getByText('Deleted with 1 job')).toBeVisible();
    expect(await flows.get(id)).toBeUndefined();
  });
});

test('a suspended job shows which of its dependencies wait too', async ({ page, app, media: { flows, queue } }) => {
  await flows.enqueue({
    first: queue.draft('hold', null),
    second: queue.draft('copy', null, { after: ['first'] }),
    later: queue.draft('copy', null, { delayMs: 3_600_000 }),
    last: queue.draft('report', null, { after: ['first', 'second', 'later'] }),
  });
  await page.goto(`${app.url}jobs?state=scheduled`);
  await page.getByRole('row', { name: 'report' }).getByRole('link').click();
  await expect(page.getByRole('complementary', { name: 'Job' })).toContainText(
    /first\s*ready\s*second\s*blocked by other jobs\s*later\s*scheduled/,
  );
});

test('dependants appear under their cause, and old flows can be found @postgres', async ({ page, app, media }) => {
  const { flows, queue } = media;
  const after = ['audio'];
  const drafts = {
    audio: queue.draft('encode', null, { maxAttempts: 1 }),
    upload: queue.draft('copy', null, { after }),
    notify: queue.draft('copy', null, { after }),
  };
  const many = <Result>(length: number, make: (index: number) => Result) =>
    Promise.all(Array.from({ length }, (_, index) => make(index)));
  const dead = await many(40, (index) => flows.enqueue(drafts, { name: `Episode ${index}` }));
  await many(1100, () => flows.enqueue({ only: queue.draft('hold', null) }));
  await expect.poll(async () => (await flows.list({ state: 'dead' })).flows.length).toBe(40);
  const rows = page.locator('tbody tr');

  await page.goto(`${app.url}dead`);
  await expect(rows).toHaveText([/^40Error No such codec/, /^80DependencyDead/]);

  await page.goto(`${app.url}flows?state=failed`);
  await expect(rows).toHaveCount(40);
  await page.getByRole('searchbox', { name: 'Name or id' }).fill('EPISODE 17');
  await expect(rows).toHaveText([/Episode 17/]);
  await page.goto(`${app.url}flows?q=${dead[3]!.id}&created=yesterday..`);
  await expect(rows).toHaveText([/Episode 3/]);
  const created = page.getByRole('searchbox', { name: 'Created' });
  for (const [typed, shown] of [
    ['2020-01', 'No flow matches'],
    ['soon', 'not a valid date'],
    ['>2999-01', 'No flow matches'],
  ]) {
    await created.fill(typed!);
    await expect(page.getByText(shown!)).toBeVisible();
  }
});
