import { expect, test } from '../fixtures/app.js';
import { expectLoaded } from '../fixtures/page-load.js';

test('the scripts and styles of the first render transfer less than 170 kB', { tag: '@main' }, async ({
  page,
  app,
}) => {
  const html = await (await page.goto(app.url))!.text();
  await expectLoaded(page);
  const urls = [...html.matchAll(/"([^"]+\.(?:js|css))"/g)].map(([, file]) => new URL(file!, app.url).href);
  const sizes = await page.evaluate(
    (names) => names.map((name) => (performance.getEntriesByName(name)[0] as PerformanceResourceTiming).transferSize),
    urls,
  );
  const bytes = sizes.reduce((sum, size) => sum + size, 0);
  console.log(`First load: ${Math.ceil(bytes / 1000)} kB`);
  expect(bytes).toBeGreaterThan(10_000);
  expect(bytes).toBeLessThan(170_000);
});

test('the page renders before its font arrives, redraws its charts in it, and cannot be translated', async ({
  page,
  app,
}) => {
  let releaseFont = () => {};
  const released = new Promise<void>((resolve) => {
    releaseFont = resolve;
  });
  await page.route('**/*.woff2', (route) => released.then(() => route.continue()));
  await page.goto(`${app.url}leases?from=2026-01-01T00:00Z&to=2026-01-02T00:00Z`, { waitUntil: 'commit' });
  await expectLoaded(page);
  // Any other value hides the text while the font loads.
  expect(await page.evaluate(() => [...new Set([...document.fonts].map(({ display }) => display))])).toEqual(['swap']);
  const picture = () => page.locator('canvas').evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());
  await page.getByRole('button', { name: 'Pause refresh' }).click();
  const inFallbackFont = await picture();
  releaseFont();
  await expect.poll(picture).not.toBe(inFallbackFont);
  expect(await page.evaluate(() => document.body.translate)).toBe(false);
});

test('a client gets the best encoding that it accepts', async ({ app }) => {
  const [, script] = /"([^"]*assets[^"]+\.js)"/.exec(await (await fetch(app.url)).text())!;
  const responses = await Promise.all(
    ['gzip, br', 'GZIP;q=0.5, br; q=0', 'identity'].map((accepted) =>
      fetch(new URL(script!, app.url), { headers: { 'Accept-Encoding': accepted } }),
    ),
  );
  const header = (name: string) => responses.map(({ headers }) => headers.get(name));
  expect(header('Content-Encoding')).toEqual(['br', 'gzip', null]);
  expect(new Set(header('Vary'))).toEqual(new Set(['Accept-Encoding']));
  expect(new Set(header('ETag')).size).toBe(3);
  expect(new Set(await Promise.all(responses.map((response) => response.text()))).size).toBe(1);
});
