import { lastAssistantMessageIsCompleteWithApprovalResponses, lastAssistantMessageIsCompleteWithToolCalls } from 'ai';
import { describe, expect, it, vi } from 'vitest';
import { startChatApp } from './chat-app.js';
import { toolCall } from './chat-model.mjs';

const never = new Promise(() => {});
const failure = new Error('password=hunter2');
const gate = () => Promise.withResolvers<void>();
const message = (id, role, text) => ({ id, role, parts: [{ type: 'text', text }] });
const textOf = ({ type, text, state }) => text ?? (type === 'step-start' ? '' : `[${type} ${state ?? ''}]`);
const texts = (chat) => chat.messages.map(({ parts }) => parts.map(textOf).join(''));
const shows = (chat, ...expected) => expect.poll(() => texts(chat), { interval: 5 }).toEqual(expected);
const isReady = (chat) => expect.poll(() => chat.status, { interval: 5 }).toBe('ready');
/** The effects of React's StrictMode. */
const mountTwice = (chat) => Promise.all([chat.resumeStream(), chat.dispose(), chat.resumeStream()]);

/** Asks a question, and waits until the chat shows the text `Half`. */
async function halfAnswered(scripts, options = {}, question = { text: 'Q' }) {
  const app = await startChatApp(...scripts);
  const chat = app.page.createChat(options);
  const sent = chat.sendMessage(question);
  await vi.waitUntil(() => texts(chat).at(-1) === 'Half', { interval: 5 });
  return { ...app, chat, sent };
}

describe('a request', () => {
  it("has the body and headers of the SDK's own transport", async () => {
    const { page, server, api } = await startChatApp(['A1'], ['A2']);
    const chat = page.createChat({ api: `${api}/?team=1`, headers: { Team: 'one', Token: 'old' } });
    await chat.sendMessage({ text: 'Q1' }, { body: { tone: 'dry' }, headers: { token: 'new' } });
    await chat.sendMessage({ text: 'Q2' });
    expect(texts(chat)).toEqual(['Q1', 'A1', 'Q2', 'A2']);
    const headers = { team: 'one', token: 'new' };
    expect(server.requests.slice(0, 2)).toMatchObject([
      { headers, body: { id: 'chat', tone: 'dry', trigger: 'submit-message', messages: [{ role: 'user' }] } },
      { headers, url: `/answers/${server.jobs[0]}/stream?team=1` },
    ]);
    expect(chat.messages).toEqual(server.saved);
    expect({ ...page.sessionStorage }).toEqual({});
  });

  it('for the stream can be repeated with other headers', async () => {
    const { page, server } = await startChatApp(['A']);
    server.before = () => server.requests.at(-1).headers.token === 'expired' && server.jobs.length > 0 && 401;
    const chat = page.createChat();
    await chat.sendMessage({ text: 'Q' }, { headers: { token: 'expired' } });
    expect(chat.error.status).toBe(401);
    await chat.resumeStream({ headers: { token: 'new' } });
    expect([chat.status, ...texts(chat)]).toEqual(['ready', 'Q', 'A']);
  });

  it('can leave out the history', async () => {
    const { page, server } = await startChatApp(['A']);
    const prepareBody = ({ messages }) => ({ messages: messages.slice(-1) });
    await page.createChat({ messages: [message('old', 'user', 'Old')], prepareBody }).sendMessage({ text: 'Q' });
    expect(server.requests[0].body).toEqual({
      messages: [expect.objectContaining({ parts: [{ type: 'text', text: 'Q' }] })],
    });
  });

  it('that is too large sets an error with the status', async () => {
    const { page } = await startChatApp();
    const chat = page.createChat();
    await chat.sendMessage({ text: 'x'.repeat(200_000) });
    expect(chat.error).toMatchObject({ status: 413, message: expect.stringMatching(/413: request entity too large/) });
    await chat.resumeStream();
    expect(chat.status).toBe('ready');
  });

  it.each(['id', 'api'])('needs the option %s', async (name) => {
    const { page } = await startChatApp();
    expect(() => page.createChat({ [name]: undefined })).toThrow(/needs id and api, but received .*undefined/);
  });
});

describe('a retry', () => {
  it('replaces all steps of the answer within one response', async () => {
    const seen = gate();
    const { page, server } = await startChatApp([toolCall('find')], ['Wrong', seen.promise, failure], ['Right']);
    const [onFinish, onToolCall, onStatus, sendAutomaticallyWhen] = [vi.fn(), vi.fn(), vi.fn(), vi.fn()];
    const chat = page.createChat({ onFinish, onToolCall, onStatus, sendAutomaticallyWhen });
    const sent = chat.sendMessage({ text: 'Q' });
    await shows(chat, 'Q', '[tool-find output-available]Wrong');
    seen.resolve();
    await sent;
    expect(texts(chat)).toEqual(['Q', 'Right']);
    expect(chat.state.statuses).toEqual(['submitted', 'streaming', 'ready']);
    expect(onFinish.mock.calls).toMatchObject([
      [{ message: { parts: server.saved[1].parts }, isAbort: false, finishReason: 'stop' }],
    ]);
    expect([sendAutomaticallyWhen.mock.calls.length, onToolCall.mock.calls.length]).toEqual([1, 0]);
    expect(onStatus).toHaveBeenLastCalledWith({ jobId: server.jobs[0], status: 'completed', connected: true });
  });

  it('that ends while the chat is not reading replaces the answer', async () => {
    const seen = gate();
    const { chat, states } = await halfAnswered([['Half', seen.promise, failure], ['Right']]);
    await chat.dispose();
    seen.resolve();
    await expect.poll(states).toEqual(['completed']);
    await chat.resumeStream();
    expect(texts(chat)).toEqual(['Q', 'Right']);
  });

  it('does not repeat data, even if that comes before the message', async () => {
    const [hasData, hasText, onData] = [gate(), gate(), vi.fn()];
    const { page, server } = await startChatApp(['Wrong', hasText.promise, failure], ['Right']);
    server.prepare = () => {
      server.context.stream({ type: 'data-toast', data: 1, transient: true });
      server.context.stream({ type: 'data-source', data: 2 });
      return hasData.promise;
    };
    const chat = page.createChat({ onData });
    const sent = chat.sendMessage({ text: 'Q' });
    await shows(chat, 'Q', '[data-source ]');
    hasData.resolve();
    await shows(chat, 'Q', '[data-source ]Wrong');
    hasText.resolve();
    await sent;
    expect(texts(chat)).toEqual(['Q', '[data-source ]Right']);
    expect(onData.mock.calls.map(([{ data }]) => data)).toEqual([1, 2]);
  });
});

describe('the end of a job', () => {
  it('is an error without details if it is dead, after which regenerate works', async () => {
    const { page } = await startChatApp(['Wrong', failure], ['Wrong', failure], ['Right']);
    const chat = page.createChat();
    await chat.sendMessage({ text: 'Q' });
    expect([chat.status, chat.error.message]).toEqual(['error', 'The answer failed.']);
    await chat.regenerate();
    expect([chat.status, ...texts(chat)]).toEqual(['ready', 'Q', 'Right']);
  });

  it('is like Stop if someone else cancels it', async () => {
    const [onFinish, sendAutomaticallyWhen] = [vi.fn(), () => true];
    const { chat, sent, queue, server } = await halfAnswered([['Half', never]], { onFinish, sendAutomaticallyWhen });
    await queue.cancel(server.jobs);
    await sent;
    expect([chat.status, ...texts(chat)]).toEqual(['ready', 'Q', 'Half']);
    expect(onFinish.mock.calls).toMatchObject([[{ isAbort: true }]]);
  });

  it('is an error if it is not found', async () => {
    const { page, server } = await startChatApp(['A']);
    server.before = ({ method }) => method === 'GET' && 404;
    const chat = page.createChat();
    await chat.sendMessage({ text: 'Q' });
    expect([chat.error.status, texts(chat), { ...page.sessionStorage }]).toEqual([404, ['Q'], {}]);
  });

  it('is an error if the stream lacks a value', async () => {
    const { page, server } = await startChatApp(['A']);
    const circular = [];
    circular.push(circular);
    server.prepare = () => server.context.stream(circular);
    const chat = page.createChat();
    await chat.sendMessage({ text: 'Q' });
    expect(chat.error.message).toBe('The answer is incomplete.');
  });
});

describe('a reload', () => {
  const earlier = [message('q0', 'user', 'Q0'), message('a0', 'assistant', 'A0')];

  it.each([
    ['no messages', () => [], []],
    ['the earlier messages', () => earlier, ['Q0', 'A0']],
    ['the question', (saved) => saved.slice(0, 3), ['Q0', 'A0']],
    ['the answer', (saved) => saved, ['Q0', 'A0']],
  ])('shows the answer once if the application loads %s', async (_, load, before) => {
    const rest = gate();
    const { page, server, states } = await halfAnswered([['Half', rest.promise, ' done']], { messages: earlier });
    const [next, onFinish] = [page.reload(), vi.fn()];
    rest.resolve();
    await expect.poll(states).toEqual(['completed']);
    const chat = next.createChat({ messages: load(server.saved), onFinish });
    // Hydration needs the messages that the server has rendered.
    expect(chat.messages).toEqual(load(server.saved));
    await Promise.all([mountTwice(chat), chat.resumeStream()]);
    expect(texts(chat)).toEqual([...before, 'Q', 'Half done']);
    expect(onFinish).toHaveBeenCalledOnce();
    expect({ ...next.sessionStorage }).toEqual({});
  });

  it.each([
    ['regenerate', (chat) => chat.regenerate({ messageId: 'a0' }), ['Q0']],
    ['an edit', (chat) => chat.sendMessage({ text: 'Edited', messageId: 'q0' }), ['Edited']],
    [
      'the replacement of a question',
      (chat) => Object.assign(chat, { messages: earlier }).sendMessage({ text: 'Other' }),
      ['Q0', 'A0', 'Other'],
    ],
  ])('after %s removes the messages that it replaces', async (_, send, before) => {
    const messages = [...earlier, message('q1', 'user', 'Q1'), message('a1', 'assistant', 'A1')];
    const { page } = await startChatApp(['Half', never]);
    const first = page.createChat({ messages });
    void send(first);
    await shows(first, ...before, 'Half');
    const chat = page.reload().createChat({ messages });
    void chat.resumeStream();
    await shows(chat, ...before, 'Half');
  });

  it.each([
    ['the conversation has continued elsewhere', (saved) => [...saved, message('q1', 'user', 'Q1')], undefined],
    ['the job is deleted, and they have its answer', (saved) => saved, 404],
    ['the job is deleted, and they lack its question', () => earlier, 404],
  ])("keeps the application's messages if %s", async (_, load, status) => {
    const rest = gate();
    const { page, server, states } = await halfAnswered([['Half', rest.promise]]);
    const next = page.reload();
    rest.resolve();
    await expect.poll(states).toEqual(['completed']);
    server.before = () => status;
    const messages = load(server.saved);
    const chat = next.createChat({ messages, sendAutomaticallyWhen: () => true });
    await mountTwice(chat);
    expect([chat.status, chat.messages, { ...next.sessionStorage }]).toEqual(['ready', messages, {}]);
  });

  it('during the POST keeps the question, which can be sent again', async () => {
    const { page, server } = await startChatApp(['A']);
    const lost = gate();
    server.before = () => (server.requests.length === 1 ? lost.promise : undefined);
    void page.createChat().sendMessage({ text: 'Q' });
    await vi.waitUntil(() => server.requests.length === 1);
    const chat = page.reload().createChat();
    lost.resolve(502);
    await mountTwice(chat);
    expect([chat.error.message, ...texts(chat)]).toEqual(['The message may not have been sent.', 'Q']);
    await chat.regenerate();
    expect(texts(chat)).toEqual(['Q', 'A']);
  });

  it('applies thousands of deltas in a few updates', async () => {
    const json = JSON.stringify({ text: 'x'.repeat(1000) });
    const deltas = [...json].map((delta) => ({ type: 'tool-input-delta', id: 'call', delta }));
    const input = [{ type: 'tool-input-start', id: 'call', toolName: 'find' }, ...deltas];
    const { page } = await startChatApp([...input, ...'y'.repeat(1000), never]);
    const first = page.createChat();
    void first.sendMessage({ text: 'Q' });
    const answer = `${'y'.repeat(1000)}[tool-find input-streaming]`;
    await shows(first, 'Q', answer);
    const chat = page.reload().createChat();
    void chat.resumeStream();
    await shows(chat, 'Q', answer);
    expect(chat.lastMessage.parts.at(-1).input).toEqual(JSON.parse(json));
    expect(chat.state.writes).toBeLessThan(20);
  });

  it.each([
    ['does not have', () => [], 'Q'],
    ['has', (messages) => messages.slice(0, 1), '[file ]Q'],
  ])(
    'continues the answer to a photo that is too large to store, and that the application %s',
    async (_, load, text) => {
      const files = [{ type: 'file', mediaType: 'image/png', url: `data:image/png;base64,${'A'.repeat(30_000)}` }];
      const { page, chat: first } = await halfAnswered([['Half', never]], {}, { text: 'Q', files });
      const chat = page.reload().createChat({ messages: load(first.messages) });
      void chat.resumeStream();
      await shows(chat, text, 'Half');
    },
  );
});

describe('a job is cancelled', () => {
  it('by Stop before the POST has returned', async () => {
    const { page, server, states } = await startChatApp([never]);
    const posted = gate();
    server.before = () => posted.promise;
    const onStatus = vi.fn();
    const chat = page.createChat({ onStatus });
    void chat.sendMessage({ text: 'Q' });
    await vi.waitUntil(() => server.requests.length === 1);
    await chat.stop();
    expect(chat.status).toBe('ready');
    posted.resolve();
    await expect.poll(states).toEqual(['cancelled']);
    expect(onStatus.mock.calls).toMatchObject([[{ status: 'cancelled' }]]);
  });

  it.each([false, true])('by Stop during an outage (reload: %s)', async (reloads) => {
    const onStatus = vi.fn();
    const { chat, server, states, ...app } = await halfAnswered([['Half', never]], { onStatus });
    server.before = () => 502;
    await chat.stop();
    expect(onStatus.mock.lastCall).toMatchObject([{ status: 'cancelled' }]);
    await vi.waitUntil(() => server.requests.at(-1).method === 'DELETE');
    server.before = () => {};
    const page = reloads ? app.page.reload() : app.page;
    const next = page.createChat();
    if (reloads) await next.resumeStream();
    await expect.poll(states).toEqual(['cancelled']);
    await expect.poll(() => ({ ...page.sessionStorage })).toEqual({});
    expect(next.messages).toEqual([]);
  });

  it.each([
    ['a new message', (chat) => chat.sendMessage({ text: 'Q2' }), ['Q', 'Half', 'Q2', 'New']],
    ['regenerate', (chat) => chat.regenerate(), ['Q', 'New']],
  ])('by %s', async (_, send, expected) => {
    const { chat, states } = await halfAnswered([['Half', never], ['New']]);
    await send(chat);
    expect(texts(chat)).toEqual(expected);
    expect(chat.state.statuses.slice(-3)).toEqual(['submitted', 'streaming', 'ready']);
    await expect.poll(states).toEqual(['cancelled', 'completed']);
  });

  it('by a second message in the same tick', async () => {
    const { page, states } = await startChatApp([never], [never]);
    const chat = page.createChat();
    const first = chat.sendMessage({ text: 'Q1' });
    void chat.sendMessage({ text: 'Q2' });
    await first;
    await expect.poll(async () => (await states()).sort()).toEqual(['cancelled', 'leased']);
    expect(chat.status).toBe('submitted');
  });

  it("not by a message in the SDK's queue", async () => {
    const rest = gate();
    const { chat, sent } = await halfAnswered([['Half', rest.promise, ' done'], ['A2']], { experimental_queue: true });
    await chat.sendMessage({ text: 'Q2' });
    rest.resolve();
    await sent;
    expect(texts(chat)).toEqual(['Q', 'Half done', 'Q2', 'A2']);
  });
});

describe('a tool', () => {
  it('that is approved continues its message through a retry and a reload', async () => {
    const [seen, rest] = [gate(), gate()];
    const scripts = [
      ['Pay?', toolCall('pay')],
      ['Wrong', seen.promise, failure],
      ['Right', rest.promise],
    ];
    const { page, server } = await startChatApp(...scripts);
    const options = { sendAutomaticallyWhen: lastAssistantMessageIsCompleteWithApprovalResponses };
    const first = page.createChat(options);
    await first.sendMessage({ text: 'Q' });
    await first.addToolApprovalResponse({ id: first.lastMessage.parts.at(-1).approval.id, approved: true });
    await shows(first, 'Q', 'Pay?[tool-pay output-available]Wrong');
    seen.resolve();
    await shows(first, 'Q', 'Pay?[tool-pay output-available]Right');
    const chat = page.reload().createChat(options);
    rest.resolve();
    await chat.resumeStream();
    expect(chat.messages).toEqual(server.saved);
    expect([server.jobs.length, ...texts(chat)]).toEqual([2, 'Q', 'Pay?[tool-pay output-available]Right']);
  });

  it.each([
    ['a reload', (page) => page.reload()],
    ['another chat object for the conversation', (page) => page],
  ])('of the client runs once, and keeps its output, through a retry and %s', async (_, reopen) => {
    const [seen, rest] = [gate(), gate()];
    const call = (id, ...steps) => [toolCall('locate', id), ...steps];
    let { page, server } = await startChatApp(call('wrong', failure), call('right', seen.promise), ['A', rest.promise]);
    const calls = [];
    const open = () => {
      const chat = page.createChat({
        sendAutomaticallyWhen: lastAssistantMessageIsCompleteWithToolCalls,
        onToolCall({ toolCall: { toolCallId } }) {
          calls.push(toolCallId);
          void chat.addToolOutput({ tool: 'locate', toolCallId, output: 'here' });
        },
      });
      void chat.resumeStream();
      return chat;
    };
    let chat = open();
    void chat.sendMessage({ text: 'Q' });
    await expect.poll(() => chat.lastMessage?.parts.at(-1)?.toolCallId).toBe('right');
    page = reopen(page);
    chat = open();
    seen.resolve();
    await shows(chat, 'Q', '[tool-locate output-available]A');
    page = reopen(page);
    chat = open();
    rest.resolve();
    await shows(chat, 'Q', '[tool-locate output-available]A');
    await isReady(chat);
    expect([calls, server.jobs.length]).toEqual([['right'], 2]);
  });
});

describe('state', () => {
  it('is not shared with another id or api', async () => {
    const { page, api, states } = await halfAnswered([['Half', never]]);
    for (const other of [page.createChat({ id: 'other' }), page.createChat({ api: `${api}/` })]) {
      await other.resumeStream();
      await other.stop();
      expect(other.messages).toEqual([]);
    }
    expect(await states()).toEqual(['leased']);
  });

  it('is not shared on a server', async () => {
    const { page } = await startChatApp(['Half', never]);
    vi.stubGlobal('window', undefined);
    const [one, other] = [page.createChat(), page.createChat()];
    void one.sendMessage({ text: 'Q' });
    await shows(one, 'Q', 'Half');
    await other.resumeStream();
    expect([other.messages, sessionStorage.length]).toEqual([[], 0]);
  });

  it('lasts until a reload if the storage is forbidden', async () => {
    const { page, states } = await startChatApp(['Half', never]);
    Object.defineProperty(window, 'sessionStorage', { get: () => expect.unreachable('SecurityError') });
    void page.createChat().sendMessage({ text: 'Q' });
    await expect.poll(states).toEqual(['leased']);
    const chat = page.createChat();
    void chat.resumeStream();
    await shows(chat, 'Q', 'Half');
    await chat.stop();
    await expect.poll(states).toEqual(['cancelled']);
  });
});
