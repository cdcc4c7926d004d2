import { expect, type Page } from '@playwright/test';

/** Until a page shows its answers. Grey rows that hold their place have no text, only a label. */
export async function expectLoaded(page: Page): Promise<void> {
  // Parts of a page are asked for only once the server has said who looks and what it can do.
  await expect(page.getByRole('banner').getByTitle(/\b(viewer|operator|admin)\b/)).toBeAttached();
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  await expectNothingAwaited(page);
}

/** Also for a page of the shop, and one over which a dialog lies. */
export async function expectNothingAwaited(page: Page): Promise<void> {
  await expect(page.getByText(/^(Loading|Counting)/).or(page.getByLabel(/^Loading/))).toHaveCount(0);
}
