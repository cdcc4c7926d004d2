import {
  APICallError,
  convertToModelMessages,
  isStepCount,
  streamText,
  ToolLoopAgent,
  tool,
  validateUIMessages,
} from 'ai';
import { MockLanguageModelV4 } from 'ai/test';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import { startApp } from '../../test/start-app.js';
import { scriptedModel, toolCall, USAGE } from '../../test/streams/chat-model.mjs';
import { getQueueToken, HoldfastModule, Process, Processor } from '../index.js';
import { streamChat } from './index.js';

const SECRET = 'password=hunter2';
const question = { id: 'q', role: 'user', parts: [{ type: 'text', text: 'Why?' }] };
const assistant = (id, ...parts) => ({ id, role: 'assistant', parts });
const never = new Promise(() => {});

function run(model, { settings = {}, start = undefined, options = {}, payload = { messages: [question] } } = {}) {
  const [chunks, log, job] = [[], [], new AbortController()];
  const context = { stream: (chunk) => chunks.push(chunk), log: (line) => log.push(line), signal: job.signal };
  start ??= (prompt) => streamText({ model, stopWhen: isStepCount(5), ...prompt, ...settings });
  return { chunks, log, job, text: streamChat({ id: '7', enqueuedAtMs: 36, payload }, context, start, options) };
}

describe('streamChat', () => {
  it('streams the chunks, and passes on a message whose id depends only on the job', async () => {
    const onEnd = vi.fn();
    const options = { onEnd, messageMetadata: ({ part }) => (part.type === 'finish' ? { done: true } : undefined) };
    const { chunks, text } = run(scriptedModel(['Be', 'cause.']), { options });
    expect(await text).toBe('Because.');
    expect(chunks[0]).toEqual({ type: 'start', messageId: '7-10' });
    const message = { id: '7-10', metadata: { done: true }, parts: [{ type: 'step-start' }, { text: 'Because.' }] };
    expect(onEnd.mock.calls).toMatchObject([[{ responseMessage: message, messages: [question, message] }]]);
  });

  it('ignores the answer that an earlier attempt has saved', async () => {
    const [model, onEnd] = [scriptedModel(['New.']), vi.fn()];
    const messages = [question, assistant('7-10', { type: 'text', text: 'Old.' })];
    await run(model, { options: { messages, onEnd }, payload: null }).text;
    expect(model.doStreamCalls[0].prompt).toMatchObject([{ role: 'user' }]);
    expect(onEnd.mock.calls[0][0].responseMessage.parts).toMatchObject([{}, { text: 'New.' }]);
  });

  it('fails if the message cannot be saved', async () => {
    const error = new Error('The database is down.');
    await expect(run(scriptedModel(['A']), { options: { onEnd: () => Promise.reject(error) } }).text).rejects.toBe(
      error,
    );
  });

  it('accepts what stopped answers leave in the history', async () => {
    const call = (state) => ({ type: 'tool-find', toolCallId: state, state, input: {} });
    const empty = [{ type: 'step-start' }, { type: 'text', text: '' }];
    const answers = [
      assistant('a'),
      assistant('c', ...empty),
      assistant('b', call('input-streaming'), call('input-available')),
    ];
    const messages = [...answers.flatMap((answer) => [question, answer]), question];
    await validateUIMessages({ messages });
    const model = scriptedModel(['Fine.']);
    expect(await run(model, { payload: { messages } }).text).toBe('Fine.');
    expect(model.doStreamCalls[0].prompt.filter(({ role }) => role !== 'user')).toEqual([]);
  });
});

describe('a failure of the model', () => {
  it('is thrown, and is neither streamed, printed nor saved', async () => {
    const printed = vi.spyOn(console, 'error');
    onTestFinished(() => printed.mockRestore());
    const [error, onEnd] = [new Error(SECRET), vi.fn()];
    const model = scriptedModel(['Half', error, never]);
    const { chunks, text } = run(model, { options: { onEnd } });
    await expect(text).rejects.toBe(error);
    expect(chunks.map(({ type }) => type)).not.toContain('error');
    expect(model.doStreamCalls[0].abortSignal.aborted).toBe(true);
    expect([printed.mock.calls, onEnd.mock.calls]).toEqual([[], []]);
  });

  it("is the provider's own error after the SDK's retries", async () => {
    const responseHeaders = { 'retry-after-ms': '0' };
    const error = new APICallError({ message: 'Slow down.', url: '', statusCode: 429, responseHeaders });
    await expect(run(scriptedModel(error, error, error)).text).rejects.toBe(error);
  });

  it("is the reason of the job's signal", async () => {
    const { chunks, job, text } = run(scriptedModel(['Half', never]));
    await vi.waitUntil(() => chunks.some(({ delta }) => delta));
    job.abort(new Error(SECRET));
    await expect(text).rejects.toBe(job.signal.reason);
    expect(JSON.stringify(chunks)).not.toContain(SECRET);
  });

  it.each([
    ['the finish reason `error`', [{ type: 'finish', finishReason: { unified: 'error' }, usage: USAGE }]],
    ['a response that is cut off', []],
  ])('includes %s', async (_, end) => {
    const parts = [{ type: 'text-start', id: 't' }, { type: 'text-delta', id: 't', delta: 'Half' }, ...end];
    const model = new MockLanguageModelV4({ doStream: { stream: ReadableStream.from(parts) } });
    await expect(run(model).text).rejects.toThrow('did not finish its answer');
  });

  it("includes the SDK's own timeout", async () => {
    const { text } = run(scriptedModel(['Half', never]), { settings: { timeout: 1 } });
    await expect(text).rejects.toThrow(/aborted.*timeout/i);
  });
});

describe('invalid messages', () => {
  const system = { ...question, role: 'system' };
  const file = (url) => ({ ...question, parts: [{ type: 'file', mediaType: 'image/png', url }] });

  it.each([
    ['no payload', null, /must be an array/],
    ['text', { messages: SECRET }, /must be an array/],
    ['no message', { messages: [] }, /must not be empty/],
    ['an unknown role', { messages: [question, { ...question, role: SECRET }] }, /messages\.1\.role/],
    ['a system message', { messages: [system, question] }, /must not include a system message/],
    ['a file without a URL', { messages: [file('photo')] }, /cannot be sent to the model/],
    ['a broken data URL', { messages: [file('data:')] }, /cannot be sent to the model/],
    ['only an empty answer', { messages: [assistant('a')] }, /cannot be sent to the model/],
  ])('end the job: %s', async (_, payload, message) => {
    const model = scriptedModel();
    const error = await run(model, { payload, settings: { allowSystemInMessages: true } }).text.catch((error) => error);
    expect(error).toMatchObject({ name: 'UnrecoverableError', message: expect.stringMatching(message) });
    expect(error.message).not.toContain(SECRET);
    expect(model.doStreamCalls).toEqual([]);
  });

  it("do not include a system message of the application's own", async () => {
    const [options, settings] = [{ messages: [system, question] }, { allowSystemInMessages: true }];
    expect(await run(scriptedModel(['Yes.']), { options, settings }).text).toBe('Yes.');
  });
});

describe("a tool's error", () => {
  const execute = () => Promise.reject(new Error(SECRET));
  const tools = { find: tool({ inputSchema: z.object({}).strict(), execute }) };
  const resultsIn = (prompt) => prompt.filter(({ role }) => role === 'tool').map(({ content }) => content[0].output);

  async function fail({ options = {}, input = {}, agent = false, ...rest } = {}) {
    const [model, onEnd] = [scriptedModel([toolCall('find', 'find', input)], ['Sorry.']), vi.fn()];
    const start = agent ? (prompt) => new ToolLoopAgent({ model, tools }).stream(prompt) : undefined;
    const { chunks, log, text } = run(model, { settings: { tools, ...rest }, start, options: { ...options, onEnd } });
    await text;
    const [read] = resultsIn(model.doStreamCalls[1].prompt);
    const [kept] = resultsIn(await convertToModelMessages(onEnd.mock.calls[0][0].messages));
    return { streamed: JSON.stringify(chunks), log, read: read.value, kept: kept.value };
  }

  it.each([false, true])('is only logged, and the history has what the model read (agent: %s)', async (agent) => {
    const { streamed, ...result } = await fail({ agent });
    expect(streamed).not.toContain(SECRET);
    const text = 'An error occurred.';
    expect(result).toEqual({ log: [expect.stringContaining(SECRET)], read: text, kept: text });
  });

  it('is hidden from readers even if the application replaces the callback', async () => {
    expect((await fail({ onToolExecutionEnd() {} })).streamed).not.toContain(SECRET);
  });

  it('can be replaced with other text, or shown', async () => {
    const onError = ({ name }) => `${name}!`;
    expect(await fail({ options: { onError } })).toMatchObject({ read: 'Error!', kept: 'Error!' });
    const text = `Error: ${SECRET}`;
    expect(await fail({ options: { redactToolErrors: false } })).toMatchObject({ read: text, kept: text });
  });

  it('does not include a mistake in the input, which the model can correct', async () => {
    const { read, kept } = await fail({ input: { extra: 1 } });
    expect([read, kept]).toEqual([expect.stringContaining('extra'), read]);
  });

  it('is hidden after an approval, whose message is continued', async () => {
    const approval = { id: 'yes', approved: true };
    const call = { type: 'tool-find', toolCallId: 'find', state: 'approval-responded', input: {}, approval };
    const model = scriptedModel(['Sorry.']);
    const settings = { tools: { find: { ...tools.find, needsApproval: true } } };
    const { chunks, log, text } = run(model, { settings, payload: { messages: [question, assistant('a', call)] } });
    await text;
    expect(chunks[0]).toEqual({ type: 'start', messageId: 'a' });
    expect(JSON.stringify([chunks, model.doStreamCalls[0].prompt])).not.toContain(SECRET);
    expect(log).toHaveLength(1);
  });
});

describe('a processor', () => {
  async function streamedText(processor) {
    const defaults = { maxAttempts: 2, backoff: { kind: 'fixed', baseMs: 0 } };
    const imports = [HoldfastModule.registerQueue({ name: 'answers', defaults })];
    const queue = (await startApp({ imports, providers: [processor] })).app.get(getQueueToken('answers'));
    const { id } = await queue.enqueue('answer', { messages: [question] });
    const updates = await Array.fromAsync(queue.stream(id));
    expect(updates.at(-1).end).toBe('completed');
    return updates.flatMap(({ values }) => values.map(({ delta }) => delta)).join('');
  }

  it('calls the model once in a step', async () => {
    const model = scriptedModel(['In ', 'a step.']);
    @Processor('answers')
    class Answers {
      @Process('answer')
      async answer(job, context) {
        await context.step.run('answer', () => streamChat(job, context, (prompt) => streamText({ model, ...prompt })));
        if (job.attempt === 1) throw new Error('The bill could not be saved.');
      }
    }
    expect(await streamedText(Answers)).toBe('In a step.');
  });

  it('can be isolated', async () => {
    const file = new URL('../../test/streams/chat-handlers.mjs', import.meta.url);
    @Processor('answers', { isolation: 'thread', file })
    class Isolated {}
    expect(await streamedText(Isolated)).toBe('In a thread.');
  });
});
