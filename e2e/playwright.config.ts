import { join } from 'node:path';
import { defineConfig } from '@playwright/test';
import { installedChromium } from '../scripts/find-chromium.mjs';
import type { Fixtures } from './browser/fixtures/base.js';

const chromium = installedChromium();
const results = join(import.meta.dirname, '..', '.test-results');

/**
 * One project per store. By default only the tests tagged @postgres also run on PostgreSQL. With
 * `HOLDFAST_BROWSER_STORE=postgres` every test runs there, except those that need the log store.
 */
const log = { name: 'log', use: { storeKind: 'log' } } as const;
const postgres = { name: 'postgres', use: { storeKind: 'postgres' } } as const;
const postgresOnly = process.env.HOLDFAST_BROWSER_STORE === 'postgres';

/** Chromium reads only the last `--disable-features`, so the features that Playwright disables are repeated here. */
const DISABLED_BY_PLAYWRIGHT = [
  'AimEnabled',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsFirstBalancedModeAutoEnable',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
  'TcpPortRandomizationWin',
  'ThirdPartyStoragePartitioning',
];

/** Each test opens a window, for which these features start processes that no test uses. */
const UNUSED_RENDERERS = [
  'PreloadTopChromeWebUI',
  'SpareRendererForSitePerProcess',
  'WebUIOmniboxAimPopup',
  'WebUIOmniboxFullPopup',
  'WebUIOmniboxPopup',
];

export default defineConfig<Fixtures>({
  projects: postgresOnly ? [postgres] : [log, { ...postgres, grep: /@postgres/ }],
  testDir: 'browser',
  // Playwright would otherwise compile the built packages again, because they are outside node_modules.
  build: { external: ['**/packages/*/dist/**'] },
  outputDir: join(results, 'browser'),
  // Sized for two-core machines. Tests share only the demo processes of their worker.
  workers: 2,
  fullyParallel: true,
  // An axe check takes seconds per page on a busy machine.
  timeout: 120_000,
  // Without events, a page polls only every 8 s, which exceeds the default of 5 s.
  expect: { timeout: 20_000 },
  forbidOnly: process.env.CI !== undefined,
  reporter: [
    ['list'],
    ['json', { outputFile: process.env.PLAYWRIGHT_JSON_OUTPUT_FILE ?? join(results, 'browser.json') }],
  ],
  use: {
    screenshot: 'only-on-failure',
    // Tracing doubles the run time. To debug a failure, run `npm run test:browser -- orders --trace on`.
    trace: 'off',
    launchOptions: {
      // Without a path, Playwright uses the browser that it downloaded.
      ...(chromium === undefined ? {} : { executablePath: chromium }),
      // Chromium's sandbox does not work as root, which is the usual user in containers.
      chromiumSandbox: process.getuid?.() !== 0,
      // Disable background requests, which fill the log with errors on a machine without network access.
      args: [
        '--disable-background-networking',
        '--disable-component-update',
        `--disable-features=${[...DISABLED_BY_PLAYWRIGHT, ...UNUSED_RENDERERS].join(',')}`,
        '--disable-gpu',
        '--disable-quic',
        '--disable-sync',
        '--no-first-run',
      ],
    },
  },
});
