import { expectAccessible } from '../fixtures/accessibility.js';
import { expect, test } from '../fixtures/app.js';

test('every filter in a link is applied or reported', async ({ page, app }) => {
  await app.createDeadJobs('webhooks', Array(3).fill({ class: 'Error', message: 'refused' }));
  await app.createDeadJobs('webhooks', [{ class: 'Error', message: 'timed out' }], { group: 'globex' });
  await app.enqueue('webhooks', [{ group: 'globex' }]);
  const rows = page.locator('tbody tr');
  const retryAll = page.getByRole('button', { name: 'Retry all 4' });

  await page.goto(`${app.url}jobs?group=globex&status=dead`);
  await expect(rows).toHaveText([/timed out/]);

  await page.goto(`${app.url}jobs?queue=webhooks&group=Globex`);
  await expect(page.getByText('Did you mean "globex"?')).toBeVisible();

  await page.goto(`${app.url}dead?queue=Webhooks&group=globex`);
  await expect(page.getByRole('alert')).toContainText('no parameter "group"');
  await expectAccessible(page, 'an invalid link');
  await page.getByRole('link', { name: 'Open the page without' }).click();
  await page.getByRole('link', { name: 'Did you mean "webhooks"?' }).click();
  await expect(retryAll).toBeVisible();

  await page.getByRole('searchbox').fill('timed');
  await expect(rows).toHaveText([/timed out/]);
  await expect(retryAll).toBeHidden();
  await page.getByRole('link', { name: 'By job' }).click();
  await expect(rows).toHaveText([/send.*timed out/]);
});
