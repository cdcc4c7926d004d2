import { once } from 'node:events';
import { Agent, get } from 'node:http';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { Controller, Get, Param, Sse, UseGuards } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ExpressAdapter } from '@nestjs/platform-express';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { from, map } from 'rxjs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { DashboardFiles } from '../../../src/admin/dashboard/dashboard-files.js';
import { getQueueToken, HoldfastModule, InjectQueue, logStore } from '../../../src/index.js';
import { temporaryDirectory } from '../../temporary-directory.js';
import { PLATFORMS, startAdminApp, viewer } from '../admin-app.js';
import { faultyStore } from '../test-store.js';

/** Larger than the kernel's socket buffers. */
const LARGE_BYTES = 32 * 1024 * 1024;

/** A guard that holds requests until the server has stopped listening. */
function slowGuard() {
  let isOpen = false;
  const canActivate = vi.fn(() => vi.waitUntil(() => isOpen, { timeout: 20_000 }));
  async function closeDuringRequest(app, server) {
    await vi.waitUntil(() => canActivate.mock.calls.length > 0, { timeout: 20_000 });
    const closed = app.close();
    await vi.waitUntil(() => !server.listening, { timeout: 20_000 });
    isOpen = true;
    await closed;
  }
  return { canActivate, closeDuringRequest };
}

/** Repeats a request over one keep-alive connection until it fails, and returns the complete responses. */
async function poll(url: string) {
  const agent = new Agent({ keepAlive: true, maxSockets: 1 });
  onTestFinished(() => agent.destroy());
  const responses = [];
  try {
    for (;;) {
      const [response] = await once(get(url, { agent }), 'response');
      responses.push({ status: response.statusCode, bytes: (await text(response)).length });
    }
  } catch {
    return responses;
  }
}

describe.each(PLATFORMS)('shutdown on %s', (platform) => {
  it.each([
    ['api/v1/events', 200],
    ['api/v1/overview', 200],
    ['api/v1/export', 503],
    ['favicon.svg', 200],
  ])('answers a pending request for %s, and does not wait for more', async (path, status) => {
    const guard = slowGuard();
    const app = await startAdminApp(platform, { settings: { ...viewer, guards: [guard] } });
    const responses = poll(`${app.origin}/admin/queues/${path}`);
    await guard.closeDuringRequest(app, app.server);
    expect(await responses).toMatchObject([{ status }]);
  });

  it('disconnects a client that does not read its download', async () => {
    const guard = slowGuard();
    const files = new DashboardFiles(new Map([['large.png', Buffer.alloc(LARGE_BYTES)]]));
    const app = await startAdminApp(platform, { files, settings: { ...viewer, guards: [guard] } });
    const client = connect(Number(new URL(app.origin).port), '127.0.0.1').pause();
    client.write('GET /admin/queues/large.png HTTP/1.1\r\nHost: here\r\n\r\n');
    await guard.closeDuringRequest(app, app.server);
    const received = await text(client);
    expect(received.slice(0, 12)).toBe('HTTP/1.1 200');
    expect(received.length).toBeLessThan(LARGE_BYTES);
  });

  it.each(['api/v1/events', 'api/v1/export', 'large.png'])(
    'ends %s before another module waits for open connections',
    async (path) => {
      const { store } = faultyStore();
      const payload = JSON.stringify('x'.repeat(LARGE_BYTES / 64));
      for (let count = 0; count < 64; count++) await store.enqueue([{ queue: 'mail', name: 'send', payload }]);
      const files = new DashboardFiles(new Map([['large.png', Buffer.alloc(LARGE_BYTES)]]));
      let isClosed = false;
      const beforeApplicationShutdown = vi.fn(() => vi.waitUntil(() => isClosed, { timeout: 20_000 }));
      const providers = [{ provide: 'drain', useValue: { beforeApplicationShutdown } }];
      const app = await startAdminApp(platform, { store, files, providers, settings: viewer });
      app.server.keepAliveTimeout = 60_000;
      const client = connect(Number(new URL(app.origin).port), '127.0.0.1').pause();
      onTestFinished(() => void client.destroy());
      client.write(`GET /admin/queues/${path} HTTP/1.1\r\nHost: here\r\n\r\n`);
      const [{ socket }, response] = await once(app.server, 'request');
      socket.once('close', () => (isClosed = true));
      await vi.waitUntil(() => response.headersSent, { timeout: 10_000 });
      await app.close();
      expect(beforeApplicationShutdown).toHaveResolvedWith(true);
    },
  );

  it.each([
    ['does not wait for a browser that reconnects to a watch', 'progress', {}],
    ["sends all of the application's own response", 'report', { bytes: LARGE_BYTES }],
  ])('%s', async (_, route, response) => {
    const guard = slowGuard();
    @Controller(':id')
    @UseGuards(guard)
    class Jobs {
      @InjectQueue('mail') mail;

      @Sse('progress')
      progress(@Param('id') id: string) {
        return from(this.mail.watch(id)).pipe(map((data) => ({ data })));
      }

      @Get('report')
      report() {
        return 'x'.repeat(LARGE_BYTES);
      }
    }
    const store = logStore({ directory: temporaryDirectory() });
    const imports = [HoldfastModule.forRoot({ store, graceMs: 0 }), HoldfastModule.registerQueue({ name: 'mail' })];
    const adapter = platform === 'express' ? new ExpressAdapter() : new FastifyAdapter();
    const app = await NestFactory.create({ module: class Root {}, imports, controllers: [Jobs] }, adapter, {
      logger: false,
    });
    await app.listen(0, '127.0.0.1');
    const { id } = await app.get(getQueueToken('mail')).enqueue('send', {});
    const responses = poll(`${await app.getUrl()}/${id}/${route}`);
    await guard.closeDuringRequest(app, app.getHttpServer());
    expect(await responses).toMatchObject([response]);
  });
});
