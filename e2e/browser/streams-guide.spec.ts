import type { Page } from '@playwright/test';
import { isPostgresAvailable, NO_POSTGRES, temporaryStore } from '../dashboard/temporary-store.js';
import { buildGuide } from '../streams/build-guide.js';
import { GuideSite } from '../streams/guide-site.js';
import { test as base, closePages, expect } from './fixtures/base.js';

const headers = { authorization: 'Bearer ada' };

const test = base.extend<{ site: GuideSite }>({
  site: async ({ context, storeKind }, use, testInfo) => {
    testInfo.skip(storeKind === 'postgres' && !(await isPostgresAvailable()), NO_POSTGRES);
    const guide = await buildGuide();
    const store = await temporaryStore(storeKind);
    const site = new GuideSite(guide, store);
    try {
      await site.start();
      await use(site);
      await closePages(context);
    } finally {
      await site.stop();
      await Promise.all([store.remove(), guide.remove()]);
    }
    if (testInfo.status !== testInfo.expectedStatus) {
      await testInfo.attach('application output', { body: site.output, contentType: 'text/plain' });
    }
  },
});

test.use({ expectedErrors: [/Failed to load resource: .* (502|404)/] });

/** The first sentences of an answer of the mock model. `call` is the worker's name and the number of its call. */
function answer(call: string, sentences: number): string {
  const word = (index: number): string => `${call}-${Math.floor(index / 5) + 1}-${(index % 5) + 1}é\n`;
  return Array.from({ length: sentences * 5 }, (_, index) => word(index)).join('');
}

/** Compares exactly, whereas `toHaveText` would normalize white space. */
async function expectAnswers(pages: readonly Page[], ...texts: string[]): Promise<void> {
  for (const page of pages) {
    await expect.poll(() => page.locator('output').allTextContents(), { intervals: [50] }).toEqual(texts);
  }
}

async function ask(chat: Page): Promise<string> {
  const [response] = await Promise.all([chat.waitForResponse('**/answers'), chat.getByRole('button').click()]);
  return (await response.json()).id;
}

test('the streams guide: a page ends with exactly the result of its job', { tag: '@postgres' }, async ({
  context,
  page: chat,
  site,
}) => {
  const plain = await context.newPage();
  const pages = [chat, plain];
  await chat.goto(`${site.url}/?user=ada`);
  const id = await ask(chat);
  await plain.goto(`${site.url}/?user=ada&id=${id}`);
  await expectAnswers(pages, answer('a1', 1));

  await test.step('the answer of a killed worker is replaced', async () => {
    site.model('continue');
    await expectAnswers(pages, answer('a1', 2));
    await site.killWorker();
    await site.startWorker('b');
    await expectAnswers(pages, answer('b1', 1));
  });

  await test.step('a reload shows the answer so far, and follows the rest', async () => {
    await Promise.all(pages.map((page) => page.reload()));
    await expectAnswers(pages, answer('b1', 1));
    site.model('continue');
    await expectAnswers(pages, answer('b1', 2));
  });

  await test.step('an error of the model fails the attempt, whose answer is replaced', async () => {
    site.model('fail');
    await expectAnswers(pages, answer('b2', 1));
  });

  await test.step('the pages resume from their cursors after a restart of the web process', async () => {
    const responses = (status: number): Promise<unknown> =>
      Promise.all([
        ...pages.map((page) => page.waitForResponse((r) => r.status() === status && r.url().includes('?after='))),
        plain.waitForResponse((r) => r.status() === status && r.url().endsWith('/progress')),
      ]);
    await Promise.all([responses(502), site.stopWeb()]);
    site.model('continue');
    await Promise.all([responses(200), site.startWeb()]);
    await expectAnswers(pages, answer('b2', 2));
  });

  await test.step('the pages end with the result', async () => {
    site.model('finish');
    for (const page of pages) await expect(page.locator('#state')).toHaveText('ready');
    const job = await (await context.request.get(`${site.url}/jobs/${id}`, { headers })).json();
    expect(job).toMatchObject({ state: 'completed', result: answer('b2', 2) });
    await expectAnswers(pages, job.result);
    // The application reports the number of the attempt as its progress.
    await expect(plain.locator('progress')).toHaveJSProperty('value', 3);
  });

  await test.step('the next answer is a new message, and its cancellation is shown as an error', async () => {
    const next = await ask(chat);
    await expectAnswers([chat], answer('b2', 2), answer('b3', 1));
    await context.request.post(`${site.url}/jobs/${next}/cancel`, { headers });
    await expect(chat.locator('#state')).toHaveText('The job is cancelled.');
  });

  await test.step("the client gives up on another user's job, and on an invalid id", async () => {
    for (const [user, job] of [
      ['bob', id],
      ['ada', 'invalid'],
    ]) {
      await plain.goto(`${site.url}/?user=${user}&id=${job}`);
      await expect(plain.locator('#state')).toHaveText(`/answers/${job}/stream returned 404.`);
      await expectAnswers([plain], '');
    }
  });
});
