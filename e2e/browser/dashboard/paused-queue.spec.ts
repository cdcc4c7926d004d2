import { expect, test } from '../fixtures/scenario.js';

for (const [width, height] of [
  [1440, 900],
  [1366, 768],
  [390, 844],
] as const) {
  test(`the name of a paused queue is not truncated by its badge at ${width} px`, async ({ page, dashboard }) => {
    await page.setViewportSize({ width, height });
    await page.goto(`${dashboard.url}queues`);
    const name = page.getByRole('rowheader', { name: 'exports' }).getByRole('link');
    await expect(name).toBeVisible();
    const cut = await name.evaluate((link) => link.scrollWidth - link.clientWidth);
    expect(cut).toBe(0);
    const heads = page.getByRole('columnheader');
    const truncatedHeaders = await heads.evaluateAll((all) =>
      all.filter((head) => head.clientWidth > 0 && head.scrollWidth > head.clientWidth).map((head) => head.textContent),
    );
    expect(truncatedHeaders).toEqual([]);
  });
}
