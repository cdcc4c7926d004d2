import { randomBytes } from 'node:crypto';
import type { Page } from '@playwright/test';
import type { GuideSite } from '../streams/guide-site.js';
import { ModelCall } from '../streams/model-call.js';
import { test as base, expect, expectState, retryNow } from './fixtures/guide.js';

const MAIN = { tag: ['@main', '@postgres'] };
const OTHER = { tag: '@postgres' };
/** It exceeds the default limit of Express, and two of them exceed that of a payload. */
const LONG_QUESTION = 'word '.repeat(120_000);

/** The page with the guide's chat, and the model behind it. */
class ChatPage {
  readonly #page: Page;
  readonly #site: GuideSite;
  #queue = 'answers';

  constructor(page: Page, site: GuideSite) {
    this.#page = page;
    this.#site = site;
  }

  /** @param variant One of those in `streams/app/chats.ts`. */
  async open(variant?: string): Promise<void> {
    this.#queue = variant ?? 'answers';
    await this.#page.goto(`${this.#site.url}/${variant === undefined ? '' : `?api=/${variant}`}`);
  }

  click(name: string): Promise<void> {
    return this.#page.getByRole('button', { name }).click();
  }

  async type(question: string): Promise<void> {
    await this.#page.evaluate((text) => Reflect.set(globalThis, 'question', text), question);
  }

  async ask(question: string): Promise<{ id: string; model: ModelCall }> {
    await this.type(question);
    return this.startJob('Ask');
  }

  /** Clicks a button that posts the messages, and waits until the job calls the model. */
  async startJob(button: string): Promise<{ id: string; model: ModelCall }> {
    const [response] = await Promise.all([this.#page.waitForResponse(`**/${this.#queue}`), this.click(button)]);
    expect(response.status()).toBe(201);
    return { id: (await response.json()).id, model: await this.modelCall() };
  }

  async modelCall(): Promise<ModelCall> {
    return new ModelCall(await this.#site.calls.next());
  }

  async retry(id: string): Promise<ModelCall> {
    await retryNow(this.#site, this.#queue, id);
    return this.modelCall();
  }

  /** Waits until the page shows exactly this status and these messages at the same time. */
  async shows(status: string, ...messages: string[]): Promise<void> {
    const texts = () => this.#page.locator('[role=status], article').allTextContents();
    await expect.poll(texts, { intervals: [50] }).toEqual([status, ...messages]);
  }
}

const test = base.extend<{ chat: ChatPage }>({ chat: ({ page, site }, use) => use(new ChatPage(page, site)) });

test('two questions get one answer each', MAIN, async ({ chat, site }) => {
  await chat.open();
  const first = await chat.ask('Why?');
  first.model.say('Because ');
  await chat.shows('streaming', 'user: Why?', 'assistant: Because ');
  first.model.say('it is <b>so</b>.\nVoilà.').finish();
  const history = ['user: Why?', 'assistant: Because it is <b>so</b>.\nVoilà.'];
  await chat.shows('ready', ...history);

  const second = await chat.ask('Really?');
  expect(second.model.prompt).toEqual([...history, 'user: Really?']);
  second.model.say('Yes.').finish();
  await chat.shows('ready', ...history, 'user: Really?', 'assistant: Yes.');
  expect(await site.queue('answers').job(second.id)).toMatchObject({ state: 'completed', result: 'Yes.' });
});

test('a failed attempt shows as retrying, and then only the new text remains', MAIN, async ({ chat }) => {
  await chat.open();
  const { id, model } = await chat.ask('Why?');
  model.say('A wrong start').fail('The model is overloaded.');
  await chat.shows('retrying', 'user: Why?', 'assistant: A wrong start');

  const retry = await chat.retry(id);
  retry.say('A good ');
  await chat.shows('streaming', 'user: Why?', 'assistant: A good ');
  retry.say('answer.').finish();
  await chat.shows('ready', 'user: Why?', 'assistant: A good answer.');
});

test('a reload keeps the question and the answer so far, once', MAIN, async ({ chat, page }) => {
  await chat.open();
  const { model } = await chat.ask('Why?');
  model.say('One ');
  await chat.shows('streaming', 'user: Why?', 'assistant: One ');
  await page.reload();
  await chat.shows('streaming', 'user: Why?', 'assistant: One ');
  model.say('two ');
  await page.reload();
  model.say('three.').finish();
  await chat.shows('ready', 'user: Why?', 'assistant: One two three.');
});

test('Stop cancels the job, and a reload does not resume it', MAIN, async ({ chat, page, site }) => {
  await chat.open();
  const { id, model } = await chat.ask('Why?');
  model.say('Because');
  await chat.shows('streaming', 'user: Why?', 'assistant: Because');
  await chat.click('Stop');
  await expectState(site, 'answers', id, 'cancelled');
  await expect.poll(() => model.isAborted).toBe(true);
  await chat.shows('ready', 'user: Why?', 'assistant: Because');

  await page.reload();
  (await chat.ask('And now?')).model.say('Yes.').finish();
  await chat.shows('ready', 'user: And now?', 'assistant: Yes.');
});

test('Stop cancels the job before the POST has returned', OTHER, async ({ chat, page, site }) => {
  const posted = Promise.withResolvers<string>();
  const stopped = Promise.withResolvers<void>();
  await chat.open();
  await page.route('**/answers', async (route) => {
    const response = await route.fetch();
    posted.resolve((await response.json()).id);
    await stopped.promise;
    await route.fulfill({ response });
  });
  await chat.type('Why?');
  await chat.click('Ask');
  const model = await chat.modelCall();
  await chat.click('Stop');
  stopped.resolve();
  await expectState(site, 'answers', await posted.promise, 'cancelled');
  await expect.poll(() => model.isAborted).toBe(true);
  await chat.shows('ready', 'user: Why?');

  (await chat.ask('And now?')).model.say('Yes.').finish();
  await chat.shows('ready', 'user: Why?', 'user: And now?', 'assistant: Yes.');
});

test('unmounting leaves the job running, and its answer appears on return', OTHER, async ({ chat, site }) => {
  await chat.open();
  const { id, model } = await chat.ask('Why?');
  model.say('One ');
  await chat.shows('streaming', 'user: Why?', 'assistant: One ');
  await chat.click('Close');
  model.say('two ');
  await chat.click('Open');
  await chat.shows('streaming', 'user: Why?', 'assistant: One two ');

  await chat.click('Close');
  model.say('three.').finish();
  await expectState(site, 'answers', id, 'completed');
  await expect.poll(() => site.openStreams).toBe(0);
  await chat.click('Open');
  await chat.shows('ready', 'user: Why?', 'assistant: One two three.');
});

test('a dead job shows an error without details, and can be regenerated', MAIN, async ({ chat, page, site }) => {
  const secret = 'The key sk-secret is invalid.';
  await chat.open();
  const { id, model } = await chat.ask('Why?');
  model.say('Attempt 1').fail(secret);
  for (const attempt of [2, 3, 4, 5]) (await chat.retry(id)).say(`Attempt ${attempt}`).fail(secret);
  await chat.shows('error', 'user: Why?', 'assistant: Attempt 5');
  await expect(page.getByRole('alert')).not.toContainText('sk-secret');
  expect(JSON.stringify(await site.queue('answers').job(id))).toContain(secret);
  const events = await page.request.get(`${site.url}/answers/${id}/stream`, {
    headers: { authorization: 'Bearer ada' },
  });
  expect(await events.text()).toContain('"end":"dead"');
  expect(await events.text()).not.toContain('sk-secret');

  const again = await chat.startJob('Regenerate');
  expect(again.model.prompt).toEqual(['user: Why?']);
  again.model.say('Because.').finish();
  await chat.shows('ready', 'user: Why?', 'assistant: Because.');
  await expect(page.getByRole('alert')).toBeHidden();
});

test(
  'an approval continues one message through a retry and a reload, and a client tool runs once',
  MAIN,
  async ({ chat, page }) => {
    await chat.open('tools');
    const first = await chat.ask('Refund me.');
    first.model.say('Checking. ').callTool('locate');
    await chat.shows('streaming', 'user: Refund me.', 'assistant: Checking. [tool-locate input-available]');
    await page.reload();
    await chat.shows('streaming', 'user: Refund me.', 'assistant: Checking. [tool-locate input-available]');
    first.model.callTool('refund').finish();
    const start = 'assistant: Checking. [tool-locate output-available]';
    await chat.shows('ready', 'user: Refund me.', `${start}Approve`);

    const { id, model } = await chat.startJob('Approve');
    const approved = `${start}[tool-refund output-available]`;
    model.say('A wrong start').fail('The model is overloaded.');
    await chat.shows('retrying', 'user: Refund me.', `${approved}A wrong start`);
    const retry = await chat.retry(id);
    retry.say('It is ');
    await chat.shows('streaming', 'user: Refund me.', `${approved}It is `);
    await page.reload();
    retry.say('done.').finish();
    await chat.shows('ready', 'user: Refund me.', `${approved}It is done.`);
    expect(await page.evaluate(() => sessionStorage.toolRuns)).toBe('1');
  },
);

for (const [handler, variant] of [
  ['a handler', undefined],
  ['an isolated handler', 'isolated'],
]) {
  test(`an image of 3 MB arrives from ${handler}`, OTHER, async ({ chat, page }) => {
    const image = randomBytes(3_000_000).toString('base64');
    await chat.open(variant);
    (await chat.ask('Draw it.')).model.sendImage(image).say('Here it is.').finish();
    await chat.shows('ready', 'user: Draw it.', 'assistant: Here it is.');
    const source = await page.locator('img').getAttribute('src');
    expect(source === `data:image/png;base64,${image}`, 'the image is unchanged').toBe(true);
  });
}

test("a history above the payload's limit can be kept in the application's database", OTHER, async ({ chat, page }) => {
  await chat.open('long');
  (await chat.ask(LONG_QUESTION)).model.say('That is long.').finish();
  await expect(page.getByRole('status')).toHaveText('ready');
  const { model } = await chat.ask(LONG_QUESTION);
  const prompt = model.prompt.map((message) => message.replace(LONG_QUESTION, '…'));
  expect(prompt).toEqual(['user: …', 'assistant: That is long.', 'user: …']);
  model.say('That too.').finish();
  await expect(page.getByRole('status')).toHaveText('ready');
  await expect(page.locator('article').last()).toHaveText('assistant: That too.');
});

test('a request without valid messages gets the status 400', OTHER, async ({ request, site }) => {
  for (const data of [undefined, {}, [], { messages: [] }, { messages: 'Why?' }, { messages: [{ role: 'user' }] }]) {
    const response = await request.post(`${site.url}/answers`, { headers: { authorization: 'Bearer ada' }, data });
    expect(response.status(), JSON.stringify(data)).toBe(400);
  }
});

test.describe('with broken connections', () => {
  test.use({ expectedErrors: [/Failed to load resource: .*(502|net::ERR_)/] });

  test('a retry that ends while the page is offline replaces the text', MAIN, async ({ chat, context, site }) => {
    await chat.open();
    const { id, model } = await chat.ask('Why?');
    model.say('A wrong start');
    await chat.shows('streaming', 'user: Why?', 'assistant: A wrong start');
    await context.setOffline(true);
    site.breakStreams();
    model.fail('The model is overloaded.');
    (await chat.retry(id)).say('A good answer.').finish();
    await expectState(site, 'answers', id, 'completed');
    await chat.shows('streaming', 'user: Why?', 'assistant: A wrong start');

    await context.setOffline(false);
    await chat.shows('ready', 'user: Why?', 'assistant: A good answer.');
  });

  test('an answer survives a killed worker, and a restart of the web process', MAIN, async ({ chat, page, site }) => {
    await chat.open();
    const { id, model } = await chat.ask('Why?');
    model.say('A lost start');
    await chat.shows('streaming', 'user: Why?', 'assistant: A lost start');
    await site.stop('worker', 'SIGKILL');
    await site.start('worker');
    await chat.shows('retrying', 'user: Why?', 'assistant: A lost start');
    const retry = await chat.retry(id);
    retry.say('A good ');
    await chat.shows('streaming', 'user: Why?', 'assistant: A good ');

    const resumes = (status: number) =>
      page.waitForResponse((r) => r.status() === status && r.url().includes('after='));
    await Promise.all([resumes(502), site.stop('express', 'SIGTERM')]);
    retry.say('and whole ');
    await Promise.all([resumes(200), site.start('express')]);
    retry.say('answer.').finish();
    await chat.shows('ready', 'user: Why?', 'assistant: A good and whole answer.');
  });

  test('a refreshed token is used on reconnecting', MAIN, async ({ chat, page, site }) => {
    await chat.open();
    await page.evaluate(() => sessionStorage.setItem('token', 'ada.old'));
    const { model } = await chat.ask('Why?');
    model.say('One ');
    await chat.shows('streaming', 'user: Why?', 'assistant: One ');
    await page.evaluate(() => sessionStorage.setItem('token', 'ada.new'));
    await site.revoke('ada.old');
    site.breakStreams();
    model.say('two.').finish();
    await chat.shows('ready', 'user: Why?', 'assistant: One two.');
  });
});

test.describe('with rejected requests', () => {
  test.use({ expectedErrors: [/Failed to load resource: .* (404|413)/] });

  test('a reload after the deletion of the job leaves a usable chat', OTHER, async ({ chat, page, site }) => {
    await chat.open();
    const { id, model } = await chat.ask('Why?');
    model.say('Because');
    await chat.shows('streaming', 'user: Why?', 'assistant: Because');
    await page.goto('about:blank');
    model.finish();
    await expectState(site, 'answers', id, 'completed');
    await site.queue('answers').remove([id]);

    await Promise.all([page.waitForResponse((response) => response.status() === 404), chat.open()]);
    await chat.shows('ready');
    const requests: string[] = [];
    page.on('request', (request) => requests.push(request.url()));
    await page.reload();
    (await chat.ask('Again?')).model.say('Yes.').finish();
    await chat.shows('ready', 'user: Again?', 'assistant: Yes.');
    expect(requests.filter((url) => url.includes(`/answers/${id}/`))).toEqual([]);
  });

  test('an oversized history shows the status 413', OTHER, async ({ chat, page }) => {
    await chat.open();
    (await chat.ask(LONG_QUESTION)).model.say('That fits.').finish();
    await expect(page.getByRole('status')).toHaveText('ready');
    await chat.click('Ask');
    await expect(page.getByRole('alert')).toContainText('413');
    await expect(page.getByRole('status')).toHaveText('error');
  });

  test('another user can neither read nor stop an answer', MAIN, async ({ chat, page, site }) => {
    await chat.open();
    const { id, model } = await chat.ask('Why?');
    model.say('Private ');
    await chat.shows('streaming', 'user: Why?', 'assistant: Private ');
    const headers = { authorization: 'Bearer bob' };
    for (const job of [id, '999999', 'invalid']) {
      expect((await page.request.get(`${site.url}/answers/${job}/stream`, { headers })).status()).toBe(404);
      expect((await page.request.delete(`${site.url}/answers/${job}`, { headers })).status()).toBe(404);
    }
    model.say('text.').finish();
    await chat.shows('ready', 'user: Why?', 'assistant: Private text.');
  });
});
