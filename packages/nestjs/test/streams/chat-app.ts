import { createChat } from '@holdfast/client/ai';
import { Body, Controller, Delete, Get, HttpException, Param, Post, Res } from '@nestjs/common';
import { AbstractChat, isStepCount, streamText, tool } from 'ai';
import { onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import { streamChat } from '../../src/ai/index.js';
import { getQueueToken, HoldfastModule, InjectQueue, Process, Processor, sendStream } from '../../src/index.js';
import { startApp } from '../start-app.js';
import { scriptedModel } from './chat-model.mjs';

const inputSchema = z.object({});
const tools = {
  find: tool({ inputSchema, execute: () => 'found' }),
  pay: tool({ inputSchema, needsApproval: true, execute: () => 'paid' }),
  locate: tool({ inputSchema }),
};

/** Keeps its messages as React's class does: it copies a message that it replaces, but not one that it adds. */
class Chat extends AbstractChat {
  constructor({ messages = [], ...init }) {
    const state = {
      messages,
      statuses: [],
      writes: 0,
      get status() {
        return state.statuses.at(-1) ?? 'ready';
      },
      set status(status) {
        state.statuses.push(status);
      },
      snapshot: (value) => structuredClone(value),
      pushMessage(message) {
        state.messages = [...state.messages, message];
      },
      replaceMessage(index, message) {
        state.writes++;
        state.messages = state.messages.with(index, structuredClone(message));
      },
    };
    super({ ...init, state });
  }
}

/** Starts the guide's application, whose model follows `scripts`, and opens a page of it. */
export async function startChatApp(...scripts) {
  const model = scriptedModel(...scripts);
  /** A test can replace the functions. `before` gets each request, and can delay or reject it. */
  const server = { model, requests: [], jobs: [], saved: [], context: undefined, before(_request) {}, prepare() {} };
  const receive = async ({ req: { method, url, headers, body } }) => {
    server.requests.push({ method, url, headers, body });
    const status = await server.before({ method, url });
    if (status) throw new HttpException('Rejected by the test.', status);
  };

  @Processor('answers', { concurrency: 5 })
  class Answers {
    @Process('answer')
    async answer(job, context) {
      server.context = context;
      await server.prepare();
      const start = (prompt) => streamText({ model, tools, stopWhen: isStepCount(5), ...prompt });
      return streamChat(job, context, start, { onEnd: ({ messages }) => Object.assign(server, { saved: messages }) });
    }
  }

  @Controller('answers')
  class Routes {
    constructor(@InjectQueue('answers') private readonly answers) {}

    @Post()
    async ask(@Body('messages') messages, @Res({ passthrough: true }) response) {
      await receive(response);
      const job = await this.answers.enqueue('answer', { messages });
      server.jobs.push(job.id);
      return job;
    }

    @Get(':id/stream')
    async follow(@Param('id') id, @Res() response) {
      await receive(response);
      sendStream(response, this.answers, id);
    }

    @Delete(':id')
    async stop(@Param('id') id, @Res({ passthrough: true }) response) {
      await receive(response);
      await this.answers.cancel([id]);
    }
  }

  const defaults = { maxAttempts: 2, backoff: { kind: 'fixed', baseMs: 0 } } as const;
  const imports = [HoldfastModule.registerQueue({ name: 'answers', defaults })];
  const { app } = await startApp({
    imports: [{ module: class Chats {}, imports, controllers: [Routes] }],
    providers: [Answers],
  });
  await app.listen(0, '127.0.0.1');
  const queue = app.get(getQueueToken('answers'));
  const api = `${await app.getUrl()}/answers`;
  const states = () => Promise.all(server.jobs.map(async (id) => (await queue.job(id)).state));
  onTestFinished(async () => {
    vi.unstubAllGlobals();
    // The shutdown would wait for a model that never finishes.
    if (server.jobs.length > 0) await queue.cancel(server.jobs);
  });
  return { server, queue, api, states, page: openPage(api, {}) };
}

/** `stored` has the items of `sessionStorage`, each of which can have 20,000 characters. */
function openPage(api, stored) {
  const sessionStorage = Object.assign(
    Object.create({
      setItem(key, value) {
        if (value.length > 20_000) throw new DOMException('The storage is full.', 'QuotaExceededError');
        this[key] = value;
      },
      removeItem(key) {
        delete this[key];
      },
    }),
    stored,
  );
  vi.stubGlobal('window', { sessionStorage });
  const chats = [];
  let isClosed = false;
  const close = () => {
    isClosed = true;
    for (const chat of chats) void chat.dispose();
  };
  onTestFinished(close);
  return {
    sessionStorage,
    createChat({ headers = {}, ...options } = {}) {
      // A closed page sends no further request.
      const untilClosed = () => (isClosed ? new Promise(() => {}) : headers);
      chats.push(createChat(Chat, { id: 'chat', api, headers: untilClosed, ...options }));
      return chats.at(-1);
    },
    reload() {
      const next = openPage(api, { ...sessionStorage });
      close();
      return next;
    },
  };
}
