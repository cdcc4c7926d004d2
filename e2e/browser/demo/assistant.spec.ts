import { expectAccessible } from '../fixtures/accessibility.js';
import { expect, test } from '../fixtures/base.js';

const QUESTION = 'Which <b>rope</b> do I need?';

test('an answer survives a retry and a reload, and Stop cancels', { tag: '@main' }, async ({ page, shop }) => {
  const texts = page.getByRole('log').getByRole('paragraph');
  const status = page.getByRole('status');
  await page.goto(shop.url);
  await page.getByRole('link', { name: 'Ask the shop assistant' }).click();

  await page.getByRole('textbox', { name: 'Question' }).fill(QUESTION);
  await page.getByLabel('Fails once').check();
  await page.getByRole('button', { name: 'Send' }).click();
  await expect(page.getByRole('timer')).toHaveText(/in \d s/);
  await expect(texts).toHaveText([QUESTION, /^Good question\. For a dinghy/]);

  await expect(texts).toHaveText([QUESTION, /^Happy to help\./]);
  await page.reload();
  await expectAccessible(page, '/assistant');
  await expect(texts).toHaveText([QUESTION, /^Happy to help\. For a dinghy(?!.*dinghy).* in the shade\.$/]);

  // The attempts and their backoffs keep this job unfinished for long enough on a slow machine.
  await page.getByRole('textbox', { name: 'Question' }).fill('And an anchor?');
  await page.getByLabel('Always fails').check();
  await page.getByRole('button', { name: 'Send' }).click();
  await expect(texts).toHaveCount(4);
  await page.getByRole('button', { name: 'Stop' }).click();
  await expect(status).toHaveText('Stopped.');
  const address = await page.getByRole('link', { name: 'Open the job in the dashboard' }).getAttribute('href');
  const id = new URL(address!, shop.url).searchParams.get('job')!;
  await expect.poll(async () => (await shop.admin.job(id)).job.state).toBe('cancelled');
});
