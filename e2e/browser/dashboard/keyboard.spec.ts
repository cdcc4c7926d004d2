import { expect, test } from '../fixtures/scenario.js';

test('retries an error group by keyboard from another page, and keeps focus in the error table', {
  tag: '@main',
}, async ({ page, dashboard, stallRetries }) => {
  await page.goto(`${dashboard.url}storage`);
  await expect(page.getByRole('heading', { level: 1, name: 'Storage' })).toBeVisible();
  await page.keyboard.press('g');
  await page.keyboard.press('d');
  const errors = page.getByRole('table', { name: 'Errors' });
  await expect(errors).toBeVisible();
  await page.keyboard.press('j');
  stallRetries();
  await page.keyboard.press('r');
  await expect(page.getByRole('dialog').getByRole('button', { name: /^Retry [\d,]+ jobs$/ })).toBeVisible();
  await page.keyboard.press('Control+Enter');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(page.getByRole('status').filter({ hasText: /^Retrying [\d,]+ jobs$/ })).toBeVisible();
  await expect(errors.getByRole('button', { expanded: false }).first()).toBeFocused();
});

test('the command palette runs actions and opens pages', async ({ page, dashboard }) => {
  await page.goto(dashboard.url);
  await expect(page.getByRole('row').filter({ hasText: 'receipts' })).toBeVisible();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('pause rec');
  await expect(page.getByRole('option', { selected: true })).toHaveText(/Pause receipts/);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog', { name: 'Pause receipts' })).toBeVisible();
  await page.keyboard.type('SMTP is down');
  await page.keyboard.press('Control+Enter');
  await expect(page.getByRole('button', { name: 'Resume receipts' })).toBeVisible();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('stora');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { level: 1, name: 'Storage' })).toBeVisible();
});

test('the command palette searches for an order number, and opens a job by its id', async ({ page, dashboard }) => {
  // The number has the shape of an id.
  const [id = ''] = await dashboard.enqueue('mail', [{ payload: '{"order":"ORDER-890668"}' }]);
  await page.goto(`${dashboard.url}flows`);
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('ORDER-890668');
  await page.keyboard.press('Enter');
  await expect(page.locator('tr[data-row]')).toHaveText([new RegExp(id)]);
  await page.keyboard.press('Control+k');
  await page.keyboard.type(id);
  await expect(page.getByRole('option', { selected: true })).toContainText(`Open job ${id}`);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('complementary', { name: 'Job' })).toContainText('ORDER-890668');
});

test('Tab reaches every control, with a visible focus indicator', async ({ page, dashboard }) => {
  await page.goto(`${dashboard.url}dead`);
  await expect(page.getByRole('table', { name: 'Errors' })).toBeVisible();
  const seen = new Set<string>();
  for (let presses = 0; presses < 40; presses++) {
    await page.keyboard.press('Tab');
    const focused = await page.evaluate(() => {
      const element = document.activeElement;
      const { outlineStyle } = getComputedStyle(element ?? document.body);
      const shown = outlineStyle !== 'none' || element?.closest('label') !== null;
      return { name: element?.getAttribute('aria-label') ?? element?.textContent ?? '', shown, tag: element?.tagName };
    });
    if (focused.tag === 'BODY') break;
    expect(focused.shown, `the focus on ${focused.name} is visible`).toBe(true);
    seen.add(focused.name);
  }
  for (const name of ['Skip to content', 'By job']) expect([...seen]).toContain(name);
  expect([...seen].some((name) => name.startsWith('Commands'))).toBe(true);
  expect([...seen].some((name) => name.startsWith('Retry all:'))).toBe(true);
});

test.describe('the filter bar', () => {
  test.use({ expectedErrors: [/ 400 /] });

  test('completes typed tokens and explains invalid ones', async ({ page, dashboard }) => {
    await page.goto(`${dashboard.url}jobs`);
    await expect(page.getByRole('row').nth(1)).toBeVisible();
    await page.keyboard.press('/');
    await page.keyboard.type('que');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await page.keyboard.type('exp');
    // The names of the queues can arrive after the rows.
    await expect(page.getByRole('option', { name: 'queue:exports' })).toBeVisible();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(/q=queue%3Aexports/);
    await page.keyboard.type('attempts:3');
    await page.keyboard.press('Enter');
    await expect(page.getByText('such as attempts:>3')).toBeVisible();
    await page.keyboard.press('Backspace');
    await page.keyboard.type('>3');
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(/attempts%3A%3E3/);
    await page.reload();
    await expect(page.getByRole('combobox', { name: 'Filter' })).toHaveValue('queue:exports attempts:>3');
  });
});
