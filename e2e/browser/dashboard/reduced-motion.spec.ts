import type { Page } from '@playwright/test';
import { expectLoaded } from '../fixtures/page-load.js';
import { expect, test } from '../fixtures/scenario.js';

const PAGES = ['', 'jobs?state=dead', 'dead', 'leases', 'storage', 'activity'];

/** Lists the elements and pseudo-elements that have a transition, an animation or smooth scrolling. */
function animatedElements(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const isLong = (durations: string) => durations.split(',').some((duration) => Number.parseFloat(duration) > 0);
    return [...document.querySelectorAll('*')].flatMap((element) =>
      ['', '::before', '::after'].flatMap((part) => {
        const { transitionDuration, animationName, animationDuration, scrollBehavior } = getComputedStyle(
          element,
          part,
        );
        const moves =
          isLong(transitionDuration) ||
          (animationName !== 'none' && isLong(animationDuration)) ||
          scrollBehavior === 'smooth';
        return moves ? [`${element.tagName}.${element.className}${part}`] : [];
      }),
    );
  });
}

for (const [preference, moves] of [
  ['no-preference', true],
  ['reduce', false],
] as const) {
  test.describe(`prefers-reduced-motion: ${preference}`, () => {
    test.use({ contextOptions: { reducedMotion: preference } });

    test(
      moves ? 'some elements are animated' : 'no page, dialog or toast is animated',
      async ({ page, dashboard, stallRetries }) => {
        const found: string[] = [];
        const collect = async () => found.push(...(await animatedElements(page)));
        for (const path of PAGES) {
          await page.goto(`${dashboard.url}${path}`);
          await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
          // Check the loading state too.
          await collect();
          await expectLoaded(page);
          await collect();
        }
        await page.goto(`${dashboard.url}dead`);
        await expect(page.getByRole('table', { name: 'Errors' })).toBeVisible();
        await page.keyboard.press('j');
        stallRetries();
        await page.keyboard.press('r');
        await expect(page.getByRole('dialog').getByRole('button', { name: /^Retry [\d,]+ jobs$/ })).toBeVisible();
        await collect();
        await page.keyboard.press('Control+Enter');
        // This shows a progress bar and a toast.
        await expect(page.getByRole('status').filter({ hasText: /^Retrying/ })).toBeVisible();
        await collect();
        await page.keyboard.press('Control+k');
        await expect(page.getByRole('dialog')).toBeVisible();
        await collect();
        if (moves) expect(found.length).toBeGreaterThan(0);
        else expect([...new Set(found)]).toEqual([]);
        expect(await page.evaluate(() => matchMedia('(prefers-reduced-motion: reduce)').matches)).toBe(!moves);
      },
    );
  });
}
