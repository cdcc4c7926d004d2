import { expect, test } from '../fixtures/app.js';

test('a bulk retry links to its jobs and to those that died again @postgres', async ({ page, app }) => {
  const error = { class: 'TimeoutError', message: 'no response' };
  const ids = await app.createDeadJobs('mail', Array(6).fill(error));
  await app.createDeadJobs('reports', [error]);
  await page.goto(`${app.url}dead?queue=mail`);
  await page.getByRole('button', { name: /^Retry all: / }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Retry 6 jobs' }).click();
  const card = page.getByRole('list', { name: 'Operations in progress' });
  const listed = () => page.locator('tr[data-row]').evaluateAll((rows) => rows.map(({ dataset }) => dataset.row));
  await expect(card).toContainText('6 jobs retried');
  await card.getByRole('link', { name: 'Show jobs' }).click();
  await expect.poll(listed).toEqual(ids.toReversed());

  const leased = await app.lease('mail', 2);
  // biome-ignore lint/suspicious/noThenProperty: `then` is a field of FailItem.
  await app.store.fail(leased.map(({ id, token }) => ({ id, token, error, then: 'dead' })));
  const link = { name: '2 died again' };
  await expect(card.getByRole('link', link)).toBeVisible();
  await page.goto(`${app.url}activity`);
  await page.getByRole('table', { name: 'Operations' }).getByRole('link', link).click();
  await expect.poll(listed).toEqual(leased.map(({ id }) => id).toReversed());
});
