import { Limits } from '@holdfast/core';
import { expectAccessible } from '../fixtures/accessibility.js';
import { expect, test } from '../fixtures/app.js';

/** It needs quoting in a filter, and escaping in a URL and in HTML. */
const KEY = '<b>eu</b> "a" %41+&#';

test('an operator limits a queue, follows the explanation and resets the limit', { tag: '@main' }, async ({
  page,
  app,
}) => {
  const [running, waiting] = await app.enqueue('sync', [{}, {}]);
  await app.lease('sync', 1);
  const limits = page.getByRole('region', { name: 'Limits' });
  const dialog = page.getByRole('dialog');

  await page.goto(`${app.url}queue?name=sync`);
  await page.getByRole('main').getByRole('button', { name: 'More', exact: true }).click();
  await page.getByRole('button', { name: 'Change limits', exact: true }).click();
  await limits.getByRole('button', { name: 'Change limits' }).first().click();
  await dialog.getByLabel('Concurrency').selectOption('Custom');
  await dialog.getByLabel('Jobs at once').fill('1');
  await dialog.getByLabel('Rate').selectOption('Custom');
  await dialog.getByLabel('Starts', { exact: true }).fill('30');
  await dialog.getByLabel('Reason').fill('The CRM is slow');
  await expectAccessible(page, 'the form for limits');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await expect(limits).toContainText(/Concurrency1 of 1.*by grace@example.org at .*: The CRM is slow/);
  await expect(page.getByRole('region', { name: 'Groups' }).getByRole('searchbox')).toBeHidden();
  expect(await app.lease('sync', 1)).toEqual([]);

  await page.goto(`${app.url}jobs?job=${waiting}`);
  await expect(page.getByText('The concurrency limit of the queue sync is 1')).toBeVisible();
  await expect(page.getByRole('link', { name: 'Longest running job' })).toHaveAttribute(
    'href',
    new RegExp(`${running}$`),
  );
  await page.getByRole('link', { name: 'View limits' }).click();
  await limits.getByRole('button', { name: 'Reset' }).click();
  await dialog.getByRole('button', { name: 'Reset' }).click();
  await expect(limits.locator('summary')).toHaveText('Limits None');

  await page.getByRole('link', { name: 'Activity' }).click();
  await expect(page.getByRole('row', { name: 'Change limits' })).toHaveText([
    /reset/,
    /concurrency 1, rate 30 per 1 s/,
  ]);
});

test.describe(() => {
  test.use({ expectedErrors: [/status of 409/] });

  test("a colleague's change survives Save and Reset, and so does what was typed", async ({ page, app }) => {
    await app.enqueue('sync', [{}]);
    const limits = new Limits(app.store);
    const target = { kind: 'queue', queue: 'sync' } as const;
    const rate = { max: 5, perMs: 1000 };
    const stored = async () => (await limits.ofQueue('sync')).queue.limits;
    const dialog = page.getByRole('dialog');
    await limits.set(target, { concurrency: 8 }, { actor: 'olga' });

    await page.goto(`${app.url}queue?name=sync`);
    await page.getByRole('button', { name: 'Change limits of the queue sync' }).click();
    await dialog.getByLabel('Jobs at once').fill('2');
    await limits.set(target, { concurrency: 8, rate }, { actor: 'olga' });
    await dialog.getByRole('button', { name: 'Save' }).click();
    await expect(dialog.getByRole('alert')).toContainText(/rate limit was set to 5 per 1.s.*"olga"/);
    await expect(dialog.getByLabel('Jobs at once')).toHaveValue('2');
    await dialog.getByRole('button', { name: 'Save' }).click();
    await expect(page.getByRole('region', { name: 'Limits' })).toContainText('Set to concurrency 2, rate 5');

    await page.getByRole('button', { name: 'Reset' }).click();
    await limits.set(target, { concurrency: 3, rate }, { actor: 'olga' });
    await dialog.getByRole('button', { name: 'Reset' }).click();
    await expect(dialog.getByRole('alert')).toContainText('the concurrency was set to 3');
    expect(await stored()).toEqual({ concurrency: 3, rate });
    await dialog.getByRole('button', { name: 'Reset' }).click();
    await expect.poll(stored).toEqual({});
  });
});

test('an operator limits and pauses a group that has no unfinished jobs @postgres', async ({ page, app }) => {
  await app.enqueue('sync', [{ group: 'acme' }]);
  await app.store.ack(await app.lease('sync', 1));
  const groups = page.getByRole('region', { name: 'Groups' });
  const dialog = page.getByRole('dialog');

  await page.goto(`${app.url}queue?name=sync`);
  await groups.getByRole('searchbox').fill('Acme');
  await expect(groups).toContainText('Check the spelling.');
  await groups.getByRole('link', { name: 'acme', exact: true }).click();
  await expect(groups).toContainText('Its newest job was enqueued');
  await groups.getByRole('button', { name: 'Change limits' }).click();
  await dialog.getByLabel('Concurrency').selectOption('Custom');
  await dialog.getByLabel('Jobs at once').fill('1');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await groups.getByRole('button', { name: 'Pause acme' }).click();
  await dialog.getByRole('button', { name: 'Pause' }).click();
  await expect(groups).toContainText('Paused by grace@example.org');

  await app.enqueue('sync', [{ group: 'acme' }, { group: 'acme' }]);
  expect(await app.lease('sync', 2)).toEqual([]);
  await groups.getByRole('button', { name: 'Resume acme' }).click();
  await expect(groups).not.toContainText('Paused by');
  expect(await app.lease('sync', 2)).toHaveLength(1);
});

test('an operator finds, pauses and unblocks groups', async ({ page, app }) => {
  await new Limits(app.store).declare({ queues: { sync: { groups: { ordered: true } } } });
  await app.createDeadJobs('sync', [{ class: 'CrmError', message: 'rejected' }], { group: 'stuck' });
  await app.enqueue('sync', [{ group: KEY, cost: 3 }, { group: KEY }, { group: 'stuck' }]);
  const [job] = await app.lease('sync', 1);
  await app.store.release([{ id: job!.id, token: job!.token, hold: { forMs: 3_600_000 } }]);
  const groups = page.getByRole('region', { name: 'Groups' });
  const dialog = page.getByRole('dialog');

  await page.goto(app.url);
  await page.getByRole('link', { name: 'A dead job holds the group stuck in sync' }).click();
  await expect(page.getByRole('complementary', { name: 'Job' })).toContainText('CrmError');

  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto(`${app.url}queue?name=sync`);
  await expect(groups).toContainText(/stuck.*Held by dead job.*Rate limited/);
  await expectAccessible(page, 'limits and groups on a narrow screen');
  await groups.getByRole('searchbox').fill('<b>');
  await expect(groups).not.toContainText('stuck');
  await groups.getByRole('button', { name: 'Clear hold' }).click();
  await dialog.getByRole('button', { name: 'Clear hold' }).click();
  await groups.getByRole('button', { name: `Pause ${KEY}` }).click();
  await dialog.getByRole('button', { name: 'Pause' }).click();
  await expect(groups).toContainText('Paused by grace@example.org');

  await groups.getByRole('link', { name: KEY }).click();
  await expect(page.getByText(/^2 jobs found/)).toBeVisible();
  await page.getByRole('link', { name: job!.id }).click();
  const panel = page.getByRole('complementary', { name: 'Job' });
  await panel.getByRole('heading', { name: 'Options and headers' }).click();
  await expect(panel).toContainText('3 starts in rate limits');
  await panel.getByRole('button', { name: `Resume ${KEY}` }).click();
  await expect(panel).not.toContainText('Its group was paused');
  expect(await app.lease('sync', 5)).toMatchObject([{ id: job!.id }]);
});
