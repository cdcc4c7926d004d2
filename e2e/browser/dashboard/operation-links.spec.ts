import { expect, test } from '../fixtures/app.js';

test('a finished bulk action links to its jobs, from its card and from Activity @postgres', async ({ page, app }) => {
  const error = { class: 'TimeoutError', message: 'no response' };
  const ids = await app.createDeadJobs('mail', Array(6).fill(error));
  await app.createDeadJobs('reports', [error]);
  await page.goto(`${app.url}dead?queue=mail`);
  await page.getByRole('button', { name: /^Retry all: / }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Retry 6 jobs' }).click();
  const link = { name: 'Jobs in mail changed since then' };
  const listed = () => page.locator('tr[data-row]').evaluateAll((rows) => rows.map(({ dataset }) => dataset.row));
  await page.getByRole('list', { name: 'Operations in progress' }).getByRole('link', link).click();
  await expect.poll(listed).toEqual(ids.toReversed());

  // The link still finds the jobs after they have run.
  await app.store.ack((await app.lease('mail', 3)).map(({ id, token }) => ({ id, token })));
  await page.goto(`${app.url}activity`);
  await page.getByRole('table', { name: 'Operations' }).getByRole('link', link).click();
  await expect.poll(listed).toEqual(ids.toReversed());
});
