import { AxeBuilder } from '@axe-core/playwright';
import type { Page } from '@playwright/test';
import { expect } from './fixture.js';
import { expectNothingAwaited } from './loaded.js';

const TAGS = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];

/**
 * Checks the page with axe, and for horizontal overflow. The dark theme differs only in colours, so only its contrast
 * is checked.
 */
export async function expectNoBarrier(page: Page, where: string): Promise<void> {
  await expectNothingAwaited(page);
  await page.emulateMedia({ colorScheme: 'light', reducedMotion: 'reduce' });
  expect.soft(await barriers(page, (axe) => axe.withTags(TAGS)), where).toEqual([]);
  await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' });
  expect.soft(await barriers(page, (axe) => axe.withRules(['color-contrast'])), `${where}, dark theme`).toEqual([]);
  const wider = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
  expect.soft(wider, `${where} overflows horizontally`).toBeLessThanOrEqual(0);
}

async function barriers(page: Page, choose: (axe: AxeBuilder) => AxeBuilder) {
  // Legacy mode skips the slow extra page that axe opens to merge results from frames. These pages have no frames.
  const axe = new AxeBuilder({ page }).setLegacyMode();
  // Every rule still runs, but axe skips the slow step of describing the elements that pass.
  const { violations } = await choose(axe.options({ resultTypes: ['violations'] })).analyze();
  return violations.map(({ id, nodes }) => ({ id, where: nodes.slice(0, 3).map(({ html }) => html) }));
}
