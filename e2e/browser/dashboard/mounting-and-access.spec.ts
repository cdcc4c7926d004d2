import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { type ProxyOptions, ReverseProxy } from '../../dashboard/reverse-proxy.js';
import { expectAccessible } from '../fixtures/accessibility.js';
import { test as appTest, expect } from '../fixtures/app.js';
import { closePages } from '../fixtures/base.js';
import { expectLoaded } from '../fixtures/page-load.js';

/** Mount paths, reverse proxies, security policies and access control. */

const PAGES = ['', 'jobs?state=dead', 'dead', 'leases', 'storage', 'activity'];

/** The default Content Security Policy of helmet 8. */
const HELMET = [
  "default-src 'self'",
  "base-uri 'self'",
  "font-src 'self' https: data:",
  "form-action 'self'",
  "frame-ancestors 'self'",
  "img-src 'self' data:",
  "object-src 'none'",
  "script-src 'self'",
  "script-src-attr 'none'",
  "style-src 'self' https: 'unsafe-inline'",
].join(';');
/** Forbids assigning plain strings to DOM sinks such as innerHTML. */
const TRUSTED_TYPES = "require-trusted-types-for 'script'";

const test = appTest.extend<{ readonly proxyOptions: ProxyOptions; readonly reverseProxy: ReverseProxy }>({
  proxyOptions: [{}, { option: true }],

  reverseProxy: async ({ context, app, proxyOptions }, use) => {
    const reverseProxy = await ReverseProxy.start(app.url, proxyOptions);
    await use(reverseProxy);
    await closePages(context);
    await reverseProxy.stop();
  },
});

const MOUNTS = [
  { name: 'at the default path', appOptions: {}, proxyOptions: {} },
  { name: 'under a global prefix', appOptions: { globalPrefix: 'ops/v2' }, proxyOptions: {} },
  {
    name: 'behind a proxy that strips a prefix',
    appOptions: {},
    proxyOptions: { path: '/company/ops/admin/queues/' },
  },
];

for (const { name, appOptions, proxyOptions } of MOUNTS) {
  test.describe(name, () => {
    test.use({ appOptions, proxyOptions });

    test('pages, deep links, reloads, assets, actions and events all work', async ({ page, app, reverseProxy }) => {
      const [id = ''] = await app.createDeadJobs('mail', [{ class: 'Error', message: 'gone' }]);
      await page.goto(`${reverseProxy.url}jobs?state=dead&job=${id}`);
      await page.reload();
      await expect(page.getByRole('complementary', { name: 'Job' })).toContainText('gone');
      for (const link of ['Overview', 'Jobs', 'Leases', 'Storage', 'Activity', /^Dead letters/]) {
        await page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name: link }).click();
        await expect(page.getByRole('heading', { level: 1, name: link })).toBeVisible();
        expect(page.url().startsWith(reverseProxy.url)).toBe(true);
      }
      await expect.poll(() => reverseProxy.streams).toBe(1);
      expect(await page.evaluate(() => document.fonts.load('1em "Inter Variable"', 'a'))).toHaveLength(1);
      await page.getByRole('button', { name: /^Retry all:/ }).click();
      await page.getByRole('dialog').getByRole('button', { name: 'Retry 1 job' }).click();
      await expect(page.getByText('1 job retried')).toBeVisible();
      expect(
        reverseProxy.requestedPaths.filter((path) => !path.startsWith(new URL(reverseProxy.url).pathname)),
      ).toEqual([]);
    });
  });
}

test.describe('with named stores', () => {
  test.use({ appOptions: { namedStores: true }, proxyOptions: { path: '/company/ops/admin/queues/' } });

  test('the switcher opens the listed stores, also behind a proxy', async ({ page, app, reverseProxy }) => {
    await app.createDeadJobs('mail', [{ class: 'Error', message: 'gone' }]);
    await page.goto(`${reverseProxy.url}jobs`);
    const stores = page.getByRole('region', { name: 'Stores' });
    await page.getByRole('button', { name: 'Store: default' }).click();
    await expect(stores.getByRole('link')).toHaveText(['default', 'billing']);
    await expect(stores).toContainText('payroll');
    await expectAccessible(page, 'The store switcher');
    await stores.getByRole('link', { name: 'billing' }).click();
    await expect(page).toHaveURL(`${reverseProxy.url}stores/billing/`);
    await expectLoaded(page);
    await expect(page.getByTitle('1 dead', { exact: true })).toBeHidden();
    await page.getByRole('button', { name: 'Store: billing' }).click();
    await stores.getByRole('link', { name: 'default' }).click();
    await expect(page.getByTitle('1 dead', { exact: true })).toBeVisible();
  });
});

test.describe('behind a proxy that strips a prefix without sending X-Forwarded-Prefix', () => {
  test.use({ expectedErrors: [/ 404 /] });

  test('names the required header when the assets are not found', async ({ page, app }) => {
    await page.route('**/assets/*', (route) => route.fulfill({ status: 404 }));
    await page.goto(app.url);
    await expect(page.getByText('X-Forwarded-Prefix')).toBeVisible();
  });

  test('shows no hint while the script is only slow to start', async ({ page, app }) => {
    await page.route('**/assets/*.js', (route) => route.fulfill({ contentType: 'text/javascript', body: '' }));
    await page.goto(app.url);
    await expect(page.getByText('X-Forwarded-Prefix')).toBeHidden();
  });
});

test.describe("with helmet's policy and Trusted Types added to its own policy", () => {
  test.use({ proxyOptions: { headers: { 'content-security-policy': `${HELMET};${TRUSTED_TYPES}` } } });

  // The base fixture fails the test on any policy violation.
  test('every page and dialog renders', { tag: '@main' }, async ({ page, app, reverseProxy }) => {
    await app.createDeadJobs('mail', [{ class: 'Error', message: 'gone' }]);
    for (const path of PAGES) {
      await page.goto(`${reverseProxy.url}${path}`);
      await expectLoaded(page);
    }
    await page.goto(`${reverseProxy.url}dead`);
    await page.getByRole('button', { name: /^Retry all:/ }).click();
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.keyboard.press('Escape');
    await page.keyboard.press('Control+k');
    await expect(page.getByRole('dialog')).toBeVisible();
  });
});

test.describe('without authorize', () => {
  test.use({ appOptions: { closed: true }, expectedErrors: [/ 403 /] });

  test('pages, assets, API and events return 403, and the page names the missing option', { tag: '@main' }, async ({
    page,
    app,
  }) => {
    await page.goto(app.url);
    await expect(page.getByText('authorize').first()).toBeVisible();
    for (const path of ['jobs', 'theme.js', 'favicon.svg', 'api/v1/meta', 'api/v1/jobs', 'api/v1/events']) {
      const { status } = await fetch(`${app.url}${path}`);
      expect(status, path).toBe(403);
    }
  });
});

test.describe('a viewer', () => {
  test.use({ expectedErrors: [/ 403 /] });

  test('sees why actions are disabled, and cannot call the API directly', { tag: '@main' }, async ({ page, app }) => {
    const [id = ''] = await app.createDeadJobs('mail', [{ class: 'Error', message: 'gone' }]);
    app.role = 'viewer';
    await page.goto(`${app.url}dead`);
    const redrive = page.getByRole('button', { name: /^Retry all:/ }).first();
    await expect(redrive).toHaveAttribute('aria-disabled', 'true');
    // Without `force`, Playwright waits for the button to be enabled.
    await redrive.click({ force: true });
    await expect(page.getByRole('dialog')).toHaveCount(0);
    // A click hides the tooltip. Focusing the button again brings it back.
    await page.keyboard.press('Shift+Tab');
    await page.keyboard.press('Tab');
    await expect(redrive).toBeFocused();
    await expect(page.getByRole('tooltip')).toContainText('Your role is viewer');

    const statuses = await page.evaluate(
      async ([base, job]) => {
        const post = async (path: string, body: unknown) => {
          const headers = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1' };
          return (await fetch(`${base}${path}`, { method: 'POST', headers, body: JSON.stringify(body) })).status;
        };
        return [
          await post('redrives', { ids: [job] }),
          await post(`jobs/${job}/actions/redrive`, {}),
          await post(`jobs/${job}/actions/remove`, {}),
          await post('queues/pause', { queue: 'mail' }),
        ];
      },
      [`${app.url}api/v1/`, id] as const,
    );
    expect(statuses).toEqual([403, 403, 403, 403]);
    expect((await app.store.job(id))?.state).toBe('dead');
  });
});

test.describe('a page on another origin', () => {
  test.use({ expectedErrors: [/ 403 | 415 |CORS|net::ERR_/] });

  test('cannot change anything with a form or with fetch', { tag: '@main' }, async ({ page, app }) => {
    const [id = ''] = await app.createDeadJobs('mail', [{ class: 'Error', message: 'gone' }]);
    const body = JSON.stringify({ ids: [id] });
    const other = createServer((_, response) => {
      response.setHeader('Content-Type', 'text/html');
      response.end(
        `<form method="post" enctype="text/plain" action="${app.url}api/v1/redrives"><input name="a"></form>`,
      );
    });
    await new Promise<void>((resolve) => other.listen(0, '127.0.0.1', resolve));
    await page.goto(`http://127.0.0.1:${(other.address() as AddressInfo).port}/`);
    await page.evaluate(
      async ([url, text]) => {
        const json = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1' };
        await fetch(url, { method: 'POST', mode: 'no-cors', body: text }).catch(() => undefined);
        await fetch(url, { method: 'POST', headers: json, body: text }).catch(() => undefined);
      },
      [`${app.url}api/v1/redrives`, body] as const,
    );
    await page.evaluate(() => document.forms[0]?.submit());
    await expect(page.getByText('NOT_JSON').or(page.getByText('CROSS_SITE_REQUEST')).first()).toBeVisible();
    expect((await app.store.job(id))?.state).toBe('dead');
    other.closeAllConnections();
    other.close();
  });
});
