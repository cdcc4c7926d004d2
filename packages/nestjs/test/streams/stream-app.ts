import 'reflect-metadata';
import { once } from 'node:events';
import { get, type IncomingMessage, type RequestOptions, type ServerResponse } from 'node:http';
import { connect, type Socket } from 'node:net';
import { Controller, Get, type INestApplication, Logger, Param, type Provider, Res } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ExpressAdapter } from '@nestjs/platform-express';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { onTestFinished, vi } from 'vitest';
import {
  getQueueToken,
  HoldfastModule,
  type HoldfastOptions,
  HoldfastWorkers,
  InjectQueue,
  type Queue,
  type QueueSettings,
  type StreamContext,
  type StreamUpdate,
  sendStream,
} from '../../src/index.js';
import { storeIn } from '../start-app.js';

export const PLATFORMS = ['express', 'fastify'] as const;

interface Setup {
  readonly handler?: (job: unknown, context: StreamContext) => unknown;
  /** Replaces the route's call of `sendStream`. */
  readonly route?: (response: ServerResponse, queue: Queue, id: string) => unknown;
  readonly passthrough?: boolean;
  readonly options?: Partial<HoldfastOptions>;
  readonly settings?: QueueSettings;
  readonly providers?: Provider[];
  readonly configure?: (app: INestApplication) => unknown;
}

/** Starts an application with the route `/:id`, and enqueues one job. `errors` collects the logged errors. */
export async function startStreamApp(platform: (typeof PLATFORMS)[number], setup: Setup = {}) {
  const { handler, route = sendStream, passthrough = false, options, settings, providers = [], configure } = setup;
  @Controller()
  class Answers {
    @InjectQueue('answers') queue!: Queue;

    @Get(':id')
    async follow(@Param('id') id: string, @Res({ passthrough }) response: ServerResponse) {
      await route(response, this.queue, id);
    }
  }
  const errors: string[] = [];
  const spy = vi.spyOn(Logger.prototype, 'error').mockImplementation((line) => void errors.push(String(line)));
  onTestFinished(() => spy.mockRestore());
  const imports = [
    HoldfastModule.forRoot({ store: storeIn(), ...options }),
    HoldfastModule.registerQueue({ name: 'answers', ...settings }),
  ];
  const adapter = platform === 'express' ? new ExpressAdapter() : new FastifyAdapter();
  const root = { module: class Root {}, imports, providers, controllers: [Answers] };
  const app = await NestFactory.create(root, adapter, { logger: false });
  let closed: Promise<void> | undefined;
  const close = () => (closed ??= app.close());
  onTestFinished(close);
  await configure?.(app);
  await app.listen(0, '127.0.0.1');
  if (handler) app.get(HoldfastWorkers).create({ queue: 'answers', handler });
  const queue = app.get(getQueueToken('answers'));
  const { id } = await queue.enqueue('answer', null);
  return { app, close, errors, queue, id, server: app.getHttpServer(), url: `${await app.getUrl()}/${id}` };
}

/** Reads a response as `EventSource` does. `ended` resolves to whether it ended without a network error. */
export async function openStream(url: string, options: RequestOptions = {}) {
  const [response] = (await once(get(url, { agent: false, ...options }), 'response')) as [IncomingMessage];
  onTestFinished(() => void response.destroy());
  const page = { values: [] as unknown[], updates: [] as StreamUpdate[], ids: [] as string[], comments: 0 };
  let [rest, data] = ['', ''];
  response.setEncoding('utf8').on('data', (text) => {
    const lines = (rest + text).split(/\r\n|\r|\n/);
    rest = lines.pop()!;
    for (const line of lines) {
      if (line.startsWith(':')) page.comments++;
      else if (line.startsWith('id: ')) page.ids.push(line.slice(4));
      else if (line.startsWith('data: ')) data += line.slice(6);
      else if (line === '' && data !== '') {
        const update: StreamUpdate = JSON.parse(data);
        data = '';
        page.updates.push(update);
        page.values = [...(update.reset ? [] : page.values), ...update.values];
      }
    }
  });
  const ended = once(response, 'end').then(
    () => true,
    () => false,
  );
  return Object.assign(page, { response, ended });
}

export async function readStream(url: string, options?: RequestOptions) {
  const page = await openStream(url, options);
  await page.ended;
  return page;
}

/** Sends requests over one keep-alive connection, and reads nothing. */
export function stalledClient(url: string, requests = 1): Socket {
  const { port, pathname } = new URL(url);
  const client = connect(Number(port), '127.0.0.1').pause();
  onTestFinished(() => void client.destroy());
  client.on('error', () => {}).write(`GET ${pathname} HTTP/1.1\r\nHost: here\r\n\r\n`.repeat(requests));
  return client;
}

/** A queue whose stream has `count` large updates, more than the kernel's socket buffers take. */
export function largeSource(count = 256) {
  const values = ['x'.repeat(128 * 1024)];
  const source = {
    yielded: 0,
    isClosed: false,
    async *stream(): AsyncGenerator<StreamUpdate> {
      try {
        while (source.yielded < count) yield { values, reset: true, cursor: String(++source.yielded) };
      } finally {
        source.isClosed = true;
      }
    },
  };
  return source;
}

/** A promise for a handler to wait for, and the function that resolves it. */
export function gate(): { opened: Promise<void>; open(): void } {
  let open!: () => void;
  const opened = new Promise<void>((resolve) => {
    open = resolve;
  });
  return { opened, open };
}
