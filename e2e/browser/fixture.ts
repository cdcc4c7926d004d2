import { type BrowserContext, test as base } from '@playwright/test';
import type { StoreKind } from '../dashboard/tested-store.js';
import { type Shop, Shops } from '../demo/shops.js';

export const DASHBOARD = '/admin/queues';

export interface Fixtures {
  /** Set by the project in playwright.config.ts. */
  readonly storeKind: StoreKind;
  /** Set it with `test.use({ demoEnv: … })`. */
  readonly demoEnv: Readonly<Record<string, string>>;
  readonly shop: Shop;
  /** Browser errors that the test causes on purpose. */
  readonly provoked: readonly RegExp[];
  readonly complaints: string[];
}

export interface SharedFixtures {
  readonly shops: Shops;
}

/** Fails the test on any unexpected browser error. Tests share demo processes, so each may check only its own jobs. */
export const test = base.extend<Fixtures, SharedFixtures>({
  shops: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright requires a destructuring pattern here.
    async ({}, use) => {
      const shops = new Shops();
      await use(shops);
      await shops.close();
    },
    { scope: 'worker' },
  ],

  storeKind: ['log', { option: true }],

  demoEnv: [{}, { option: true }],

  shop: async ({ context, shops, demoEnv, storeKind }, use, testInfo) => {
    testInfo.skip(storeKind !== 'log', 'the demo supports only the log store');
    const { demo, shop } = await shops.of(demoEnv);
    await use(shop);
    await closePages(context);
    if (testInfo.status !== testInfo.expectedStatus) {
      await testInfo.attach('demo output', { body: demo.output, contentType: 'text/plain' });
    }
  },

  provoked: [[], { option: true }],

  complaints: [
    async ({ context, provoked }, use) => {
      const complaints = await collectComplaints(context);
      await use(complaints);
      const unwanted = complaints.filter((complaint) => !provoked.some((pattern) => pattern.test(complaint)));
      base.expect(unwanted, 'unexpected browser errors').toEqual([]);
    },
    { auto: true },
  ],
});

export { expect } from '@playwright/test';

/** Call this before stopping a server, or open pages log an error for their broken event stream. */
export async function closePages(context: BrowserContext): Promise<void> {
  await Promise.all(context.pages().map((page) => page.close()));
}

/** Collects console errors, uncaught exceptions and Content Security Policy violations from all pages. */
async function collectComplaints(context: BrowserContext): Promise<string[]> {
  const complaints: string[] = [];
  context.on('console', (message) => {
    if (message.type() === 'error') complaints.push(`console: ${message.text()} (${message.location().url})`);
  });
  context.on('weberror', (uncaught) =>
    complaints.push(`uncaught: ${uncaught.error().stack ?? uncaught.error().message}`),
  );
  await context.exposeFunction('noteViolation', (violation: string) => complaints.push(`policy: ${violation}`));
  await context.addInitScript(() => {
    document.addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI, sourceFile }) => {
      const { noteViolation } = window as Window & { noteViolation?: (violation: string) => void };
      noteViolation?.(`${violatedDirective} blocked ${blockedURI} in ${sourceFile}`);
    });
  });
  return complaints;
}
