import type { Page } from '@playwright/test';
import type { HandlerCall } from '../streams/handler-calls.js';
import { expect, expectState, retryNow, test } from './fixtures/guide.js';

const MAIN = { tag: ['@main', '@postgres'] };
const OTHER = { tag: '@postgres' };

test('a page follows the tail of a build through a retry', MAIN, async ({ page, site }) => {
  const lines = Array.from({ length: 150 }, (_, index) => `line ${index}`);
  const expectPage = async (status: string, shown: string[]): Promise<void> => {
    const texts = () => page.locator('pre, [role=status]').allTextContents();
    await expect.poll(texts, { intervals: [50] }).toEqual([shown.join('\n'), status]);
  };
  const { id } = await site.queue('builds').enqueue('build', { userId: 'ada' });
  const build = await site.calls.next();
  build.write(...lines);
  build.throw('The compiler crashed.');
  await expectState(site, 'builds', id, 'scheduled');
  await page.goto(`${site.url}/?build=${id}`);
  await expectPage('retrying', lines.slice(50));

  await retryNow(site, 'builds', id);
  const retry = await site.calls.next();
  retry.write('again');
  await expectPage('running', ['again']);
  retry.end();
  await expectPage('completed', ['again']);
  await expect(page.getByRole('alert')).toHaveText('ended');
});

test(
  'ten jobs in each of two tabs progress over HTTP/1.1, and other requests complete',
  MAIN,
  async ({ context, site }) => {
    const tabs: { page: Page; builds: HandlerCall[] }[] = [];
    const expectTab = ({ page }: { page: Page }, text: (index: number) => string): Promise<void> =>
      expect(page.locator('article')).toHaveText(Array.from({ length: 10 }, (_, index) => text(index)));
    while (tabs.length < 2) {
      const [ids, builds]: [string[], HandlerCall[]] = [[], []];
      for (let index = 0; index < 10; index++) {
        ids.push((await site.queue('builds').enqueue('build', { userId: 'ada' })).id);
        builds.push(await site.calls.next());
        builds[index]!.write(`build ${index}`);
      }
      const tab = { page: await context.newPage(), builds };
      tabs.push(tab);
      await tab.page.goto(`${site.url}/?builds=${ids}`);
      await expectTab(tab, (index) => `running: build ${index}`);
    }

    for (const { builds } of tabs) for (const build of builds) build.write('more');
    for (const tab of tabs) {
      await expectTab(tab, (index) => `running: build ${index}, more`);
      const outcome = await tab.page.evaluate(async () => {
        const responses = await Promise.all(Array.from({ length: 10 }, (_, index) => fetch(`/?other=${index}`)));
        const requests = performance.getEntriesByType('resource') as PerformanceResourceTiming[];
        const protocols = new Set(requests.map(({ nextHopProtocol }) => nextHopProtocol).filter(Boolean));
        return { completed: responses.filter(({ ok }) => ok).length, protocols: [...protocols] };
      });
      expect(outcome).toEqual({ completed: 10, protocols: ['http/1.1'] });
    }
    await expect.poll(() => site.openStreams).toBe(3);

    await test.step('the second tab takes over the connections of the first', async () => {
      const [first, second] = [tabs[0]!, tabs[1]!];
      for (const build of first.builds) build.end();
      await expectTab(first, (index) => `completed: build ${index}, more`);
      await expect.poll(() => site.openStreams).toBe(3);
      for (const build of second.builds) build.end();
      await expectTab(second, (index) => `completed: build ${index}, more`);
      await expect.poll(() => site.openStreams).toBe(0);
    });
  },
);

test(
  'across origins on Fastify, progress arrives and a plain EventSource stops at the end',
  OTHER,
  async ({ context, page, site }) => {
    const server = await site.start('fastify');
    const { id } = await site.queue('exports').enqueue('export', { userId: 'ada' });
    const job = await site.calls.next();
    await context.addCookies([{ name: 'token', value: 'ada', url: server }]);
    await page.goto(`${site.url}/?export=${id}&server=${server}`);
    const plain = await page.evaluateHandle((url) => {
      const view = { source: new EventSource(url, { withCredentials: true }), updates: [] as { end?: string }[] };
      view.source.onmessage = ({ data }) => view.updates.push(JSON.parse(data));
      return view;
    }, `${server}/exports/${id}/progress`);
    const updates = () => plain.evaluate((view) => view.updates);

    for (const progress of [40, 100]) {
      job.write(progress);
      await expect(page.getByRole('progressbar')).toHaveJSProperty('value', progress);
      await expect.poll(async () => (await updates()).at(-1)).toMatchObject({ progress });
    }
    const last = page.waitForResponse((r) => r.status() === 204 && r.request().resourceType() === 'eventsource');
    job.end();
    await expect(page.getByRole('alert')).toHaveText('ended');
    await expect(page.getByRole('progressbar')).toHaveJSProperty('value', 100);
    await last;
    await expect.poll(() => plain.evaluate(({ source }) => source.readyState === source.CLOSED)).toBe(true);
    expect((await updates()).flatMap(({ end }) => end ?? [])).toEqual(['completed']);
    await site.stop('fastify', 'SIGTERM');
  },
);

test.describe('with rejected requests', () => {
  test.use({ expectedErrors: [/Failed to load resource: .* 404/] });

  for (const name of ['build', 'export']) {
    test(`another user cannot follow the ${name}`, MAIN, async ({ page, site }) => {
      const { id } = await site.queue(`${name}s`).enqueue(name, { userId: 'ada' });
      const job = await site.calls.next();
      await page.goto(`${site.url}/?${name}=${id}&user=bob`);
      await expect(page.getByRole('alert')).toHaveText('failed with 404');
      job.end();
    });
  }
});
