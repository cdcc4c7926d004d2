import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { follow } from '@holdfast/client';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { sendStream } from '../../src/index.js';
import { storeIn } from '../start-app.js';
import { temporaryDirectory } from '../temporary-directory.js';
import { gate, PLATFORMS, startStreamApp } from './stream-app.js';

const numbers = (count: number) => Array.from({ length: count }, (_, index) => `é ${index}`);

/** Adds the globals of a page. Each pause of the client ends after 10 ms, as if the browser had come online. */
function openPage(url: string, hidden: boolean) {
  vi.stubGlobal('location', new URL(url));
  vi.stubGlobal('document', { hidden });
  const ofRequests = new WeakSet();
  vi.stubGlobal('addEventListener', (type, listener) => {
    if (type !== 'online') ofRequests.add(listener);
    else setTimeout(() => ofRequests.has(listener) || listener(), 10);
  });
  onTestFinished(() => void vi.unstubAllGlobals());
}

/** Forwards to `proxy.target`, and cuts each connection after `limit()` bytes. */
async function startProxy(target: string, limit: () => number) {
  const server = createServer((client) => {
    const upstream = connect(Number(new URL(proxy.target).port), '127.0.0.1');
    let left = limit();
    client.on('error', () => {}).pipe(upstream);
    client.on('close', () => upstream.destroy());
    upstream.on('error', () => {}).on('close', () => client.end());
    upstream.on('data', (bytes) => {
      client.write(bytes.subarray(0, left));
      left -= bytes.length;
      if (left <= 0) upstream.destroy();
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  const proxy = { target, url: Object.assign(new URL(target), { port: server.address().port }).href };
  return proxy;
}

describe.each([
  ['express', 'an open stream'],
  ['fastify', 'polls'],
] as const)('follow on %s, with %s', (platform, mode) => {
  it('shows a retry and the progress, and applies the tail again after the reset', async () => {
    const seen = gate();
    async function handler({ attempt }, { stream, progress }) {
      for (const word of ['a', 'b', 'c']) stream(word + attempt);
      progress(attempt);
      await seen.opened;
      if (attempt === 1) throw new Error('The model has failed.');
    }
    const { url, queue, id } = await startStreamApp(platform, {
      handler,
      route: (response, queue, id) => sendStream(response, queue, id, { progress: true }),
      settings: { defaults: { maxAttempts: 2, backoff: { kind: 'fixed', baseMs: 600_000 } } },
    });
    openPage(url, mode === 'polls');
    let last: unknown;
    for await (const update of follow(url, { tail: 2 })) {
      last = update;
      if (update.progress === 1 && update.all.at(-1) === 'c1') seen.open();
      if (update.retryAtMs === undefined) continue;
      expect(update.status).toBe('retrying');
      await queue.runNow([id]);
      await queue.waitFor(id);
    }
    expect(last).toMatchObject({ all: ['b2', 'c2'], omitted: 1, progress: 2, end: 'completed', connected: true });
  });

  it('has each value once, through cut connections and a restart of the web process', async () => {
    const directory = temporaryDirectory();
    const options = () => ({ store: storeIn(directory) });
    const values = numbers(40);
    let received = 0;
    async function handler(_job, { stream }) {
      for (const [index, value] of values.entries()) {
        stream(value);
        if (index % 10 === 9) await vi.waitUntil(() => received > index, { interval: 5 });
      }
    }
    const { id } = await startStreamApp(platform, { handler, options: options() });
    let web = await startStreamApp(platform, { options: options() });
    let connections = 0;
    const proxy = await startProxy(new URL(id, web.url).href, () => 200 + ((++connections * 137) % 700));
    openPage(proxy.url, mode === 'polls');
    const seen: unknown[] = [];
    let isRestarted = false;
    for await (const update of follow(proxy.url)) {
      seen.push(...update.values);
      expect(update.all).toEqual(seen);
      received = seen.length;
      if (received < 20 || isRestarted) continue;
      isRestarted = true;
      await web.close();
      web = await startStreamApp(platform, { options: options() });
      proxy.target = web.url;
    }
    expect(seen).toEqual(values);
    expect(connections).toBeGreaterThan(2);
  });
});

it.each(PLATFORMS)('follow ends with `missing` for an unknown job on %s', async (platform) => {
  const { url } = await startStreamApp(platform);
  expect(await Array.fromAsync(follow(new URL('unknown', url)))).toMatchObject([{ end: 'missing', all: [] }]);
});
