import { on, once } from 'node:events';
import { createServer } from 'node:http';
import { setImmediate } from 'node:timers/promises';
import { onTestFinished, vi } from 'vitest';
import { follow } from '../src/index.js';

/** Starts a server to whose requests the test responds. `accept` resolves to the next one. */
export async function startServer() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const requests = on(server, 'request');
  async function accept() {
    const [request, response] = (await requests.next()).value;
    response.setHeader('Content-Type', 'text/event-stream');
    return {
      url: request.url,
      query: Object.fromEntries(new URL(request.url, origin).searchParams),
      headers: request.headers,
      response,
      closed: response.closed || once(response, 'close'),
      send(...updates) {
        const complete = (update) => ({ values: [], reset: false, cursor: 'c', status: 'running', ...update });
        response.write(updates.map((update) => `data: ${JSON.stringify(complete(update))}\n\n`).join(''));
        return this;
      },
    };
  }
  const origin = `http://127.0.0.1:${server.address().port}`;
  return { origin, url: `${origin}/stream`, accept };
}

/**
 * Takes over the client's timers, and returns a spy on `fetch`. Node's own HTTP client keeps the real timers, so that
 * `vi.getTimerCount()` counts only those of `follow`.
 */
export function controlTime() {
  const real = { setTimeout, clearTimeout };
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance', 'Date'] });
  const fake = { setTimeout, clearTimeout };
  for (const name of ['setTimeout', 'clearTimeout']) {
    vi.stubGlobal(name, (...args) => (new Error().stack.includes('undici') ? real : fake)[name](...args));
  }
  const spy = vi.spyOn(globalThis, 'fetch');
  onTestFinished(() => {
    spy.mockRestore();
    vi.unstubAllGlobals();
    vi.useRealTimers();
  });
  return spy;
}

/** Waits for a condition. `vi.waitUntil` would advance the fake timers. */
export async function until(condition) {
  const timeout = AbortSignal.timeout(10_000);
  while (!(await condition())) await setImmediate(undefined, { signal: timeout });
}

/** Follows a URL with a consumer that is always waiting. `done` resolves to the error that ends the loop, if any. */
export function watch(url, options?) {
  const iterator = follow(url, options);
  const updates = [];
  async function read() {
    for await (const update of iterator) updates.push(update);
  }
  const leave = () => iterator.return();
  onTestFinished(leave);
  const update = (index) => until(() => index < updates.length).then(() => updates[index]);
  return { updates, update, leave, done: read().catch((error) => error) };
}

/** Adds the globals of a page, after `controlTime`. */
export function openPage(origin, navigator = {}) {
  const window = new EventTarget();
  const document = { hidden: false, baseURI: `${origin}/app/` };
  const globals = { document, navigator, location: new URL(origin) };
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);
  vi.stubGlobal('addEventListener', window.addEventListener.bind(window));
  return { window, document, emit: (type) => window.dispatchEvent(new Event(type)) };
}
