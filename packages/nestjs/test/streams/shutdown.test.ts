import { once } from 'node:events';
import { Agent, createServer } from 'node:http';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { HOLDFAST_STORE, Queue, sendStream } from '../../src/index.js';
import { storeIn } from '../start-app.js';
import { temporaryDirectory } from '../temporary-directory.js';
import { gate, largeSource, openStream, PLATFORMS, readStream, stalledClient, startStreamApp } from './stream-app.js';

/** Longer than a test may take. */
const LONG_MS = 600_000;

function keepAlive() {
  const agent = new Agent({ keepAlive: true });
  onTestFinished(() => agent.destroy());
  return { agent };
}

/** Waits for all connections before the server closes, as `nestjs-graceful-shutdown` does. */
function connectionDrain() {
  const closed: Promise<unknown>[] = [];
  const beforeApplicationShutdown = vi.fn(() => Promise.all(closed));
  function configure(app) {
    app.getHttpServer().keepAliveTimeout = LONG_MS;
    app.getHttpServer().on('connection', (socket) => closed.push(new Promise((done) => socket.once('close', done))));
  }
  const providers = [{ provide: 'drain', useValue: { beforeApplicationShutdown } }];
  return { setup: { providers, configure }, hook: beforeApplicationShutdown };
}

describe.each(PLATFORMS)('sendStream at shutdown on %s', (platform) => {
  it('ends without waiting for a job of another application, and resumes after a restart', async () => {
    const directory = temporaryDirectory();
    const options = () => ({ store: storeIn(directory), graceMs: LONG_MS });
    const { opened, open } = gate();
    async function handler(_job, { stream }) {
      stream('one');
      await opened;
      stream('two');
    }
    const { id } = await startStreamApp(platform, { handler, options: options() });
    onTestFinished(open);
    const web = await startStreamApp(platform, { options: options() });
    const before = await openStream(new URL(id, web.url).href, keepAlive());
    await expect.poll(() => before.values).toEqual(['one']);
    await web.close();
    expect(await before.ended).toBe(true);

    open();
    const next = await startStreamApp(platform, { options: options() });
    const after = await readStream(new URL(id, next.url).href, { headers: { 'last-event-id': before.ids.at(-1) } });
    expect(after.values).toEqual(['two']);
    expect(after.updates.filter(({ reset }) => reset)).toEqual([]);
    expect(web.errors).toEqual([]);
  });

  it('keeps sending during the grace period of its own worker', async () => {
    const [first, second] = [gate(), gate()];
    async function handler(_job, { stream }) {
      stream('one');
      await first.opened;
      stream('two');
      await second.opened;
    }
    const { url, close } = await startStreamApp(platform, { handler });
    const page = await openStream(url);
    await expect.poll(() => page.values).toEqual(['one']);
    const closed = close();
    first.open();
    await expect.poll(() => page.values).toEqual(['one', 'two']);
    second.open();
    await closed;
    expect(await page.ended).toBe(true);
  });

  it('closes a keep-alive connection before another module waits for it', async () => {
    const { setup, hook } = connectionDrain();
    const { url, close, errors } = await startStreamApp(platform, setup);
    const page = await openStream(url, keepAlive());
    await close();
    expect(hook).toHaveResolved();
    expect([await page.ended, errors]).toEqual([true, []]);
  });

  it.each([
    ['in the middle of its stream', 256, 1],
    ['after the last update', 1, 256],
  ])('disconnects a client that has stalled %s', async (_, count, repeats) => {
    const source = largeSource(count);
    async function* stream() {
      for await (const update of source.stream()) yield { ...update, values: Array(repeats).fill(update.values) };
    }
    const { setup, hook } = connectionDrain();
    const route = (response, _queue, id) => sendStream(response, { stream }, id);
    const { url, server, close, errors } = await startStreamApp(platform, { ...setup, route });
    stalledClient(url);
    const [, response] = await once(server, 'request');
    await vi.waitUntil(() => response.socket.writableLength > 0);
    await close();
    expect(hook).toHaveResolved();
    expect([source.isClosed, errors]).toEqual([true, []]);
  });

  it('ends the stream of a queue that the application has constructed itself', async () => {
    const route = (response, _queue, id) => sendStream(response, own, id);
    const { app, url, close, errors } = await startStreamApp(platform, { route });
    const own = new Queue('answers', { store: app.get(HOLDFAST_STORE) });
    const page = await openStream(url);
    await close();
    expect([await page.ended, errors]).toEqual([true, []]);
  });

  it('lets a request that arrives too late reconnect', async () => {
    const arrived = gate();
    async function route(response, queue, id) {
      arrived.open();
      await vi.waitUntil(() => !server.listening);
      sendStream(response, queue, id);
    }
    const { url, server, close, errors } = await startStreamApp(platform, { route });
    const page = readStream(url, keepAlive());
    await arrived.opened;
    await close();
    expect(await page).toMatchObject({ response: { statusCode: 200 }, updates: [] });
    expect(errors).toEqual([]);
  });
});

it("disconnects a stalled client of another server than the application's", async () => {
  const { queue, id, close } = await startStreamApp('express');
  vi.spyOn(queue, 'stream').mockImplementation(largeSource().stream);
  const server = createServer((_, response) => sendStream(response, queue, id)).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  stalledClient(`http://127.0.0.1:${server.address().port}/`);
  const [{ socket }] = await once(server, 'request');
  await vi.waitUntil(() => socket.writableLength > 0);
  await close();
  await expect.poll(() => socket.destroyed).toBe(true);
});
