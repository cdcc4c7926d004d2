import { expect, type Page } from '@playwright/test';

/** Waits until a dashboard page shows its data. */
export async function expectLoaded(page: Page): Promise<void> {
  // Some sections start loading only after the server has returned the user's role and its capabilities.
  await expect(page.getByRole('banner').getByTitle(/\b(viewer|operator|admin)\b/)).toBeAttached();
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  await expectNothingAwaited(page);
}

/** Also works on the shop page and under a dialog. Skeleton rows have a label but no text. */
export async function expectNothingAwaited(page: Page): Promise<void> {
  await expect(page.getByText(/^(Loading|Counting)/).or(page.getByLabel(/^Loading/))).toHaveCount(0);
}
