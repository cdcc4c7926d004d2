import { getEventListeners } from 'node:events';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { FollowError, follow } from '../src/index.js';
import { controlTime, openPage, startServer, until, watch } from './stream-server.js';

let origin: string;
let url: string;
let accept: Awaited<ReturnType<typeof startServer>>['accept'];
let fetched: ReturnType<typeof controlTime>;
beforeEach(async () => {
  ({ origin, url, accept } = await startServer());
  fetched = controlTime();
});

const END = { status: 'completed', end: 'completed' };
const advance = (ms) => vi.advanceTimersByTimeAsync(ms);

/** Responds with a status, and resolves when the client has begun to wait. */
async function reject(status, headers = {}) {
  const { response, closed } = await accept();
  response.writeHead(status, headers).write('No.');
  await closed;
}

/** Runs the next timer, and returns its delay. */
async function nextTimer() {
  const startMs = Date.now();
  await vi.advanceTimersToNextTimerAsync();
  return Date.now() - startMs;
}

describe('updates', () => {
  it('have a new `all` exactly when it changes, and are left out if nothing is new', async () => {
    const { updates, done } = watch(url);
    const [retrying, reset] = [{ status: 'retrying' }, { reset: true }];
    const { closed } = (await accept()).send({ values: [[1]] }, { values: [2] }, {}, retrying, reset, reset, END);
    await Promise.all([done, closed]);
    expect(updates.map(({ all }) => all)).toEqual([[[1]], [[1], 2], [[1], 2], [], [], []]);
    expect(new Set(updates.map(({ all }) => all)).size).toBe(3);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('report each change of the state', async () => {
    const { updates, done } = watch(url);
    const states = [
      { progress: { done: 1 } },
      { progress: { done: 2 } },
      {},
      { retryAtMs: 1 },
      {},
      { incomplete: true },
    ];
    (await accept()).send(...states, END);
    await done;
    expect(updates).toMatchObject([...states, END]);
  });

  it('have consecutive values in `all`, and count the values before them', async () => {
    const { updates, done } = watch(url, { tail: 1 });
    const request = await accept();
    request.send({ values: [3], dropped: 3 }, { values: [4] }, { values: [9], dropped: 4 });
    request.send({ values: [2], dropped: 2, reset: true }, { values: [0], reset: true, ...END });
    await done;
    expect(request.query).toEqual({ tail: '1' });
    expect(updates.map(({ omitted, all }) => `${omitted}: ${all}`)).toEqual(['3: 3', '3: 3,4', '9: 9', '2: 2', '0: 0']);
  });

  it('have a status if a server of release 0.5.0 sends none', async () => {
    const { updates, done } = watch(url);
    const old = [{}, { values: [1] }, { end: 'dead' }].map((update) => ({ ...update, status: undefined }));
    (await accept()).send(...old);
    await done;
    expect(updates.map(({ status }) => status)).toEqual(['waiting', 'running', 'dead']);
  });

  it('are absent after the cursor of the end', async () => {
    const { updates, done } = watch(`${url}?after=c.end`);
    (await accept()).response.writeHead(204).end();
    expect([await done, updates]).toEqual([undefined, []]);
  });
});

describe('a lost connection', () => {
  it.each(['end', 'destroy'])("at the response's %s continues after the last whole event", async (how) => {
    let token = 0;
    const page = watch(`${url}?sign=a%20b~&after=old&flag`, { headers: async () => ({ token: `${++token}` }) });
    const first = (await accept()).send({ values: [1], cursor: 'a+1', reset: true, dropped: 1, progress: 5 });
    first.response.write('data: {"values":[2');
    const { all } = await page.update(0);
    first.response[how]();
    const state = { cursor: 'a+1', status: 'running', progress: 5, all, omitted: 1 };
    expect(await page.update(1)).toEqual({ ...state, values: [], reset: false, connected: false });
    expect(page.updates[1].all).toBe(all);
    expect(await nextTimer()).toBeGreaterThanOrEqual(500);
    const second = (await accept()).send({ cursor: 'a+1', progress: 5 }, { values: [2], ...END });
    await page.done;
    expect(page.updates.slice(2)).toMatchObject([{ connected: true }, { all: [1, 2] }]);
    expect([first, second]).toMatchObject([
      { url: '/stream?sign=a%20b~&after=old&flag', headers: { token: '1' } },
      { url: '/stream?sign=a%20b~&flag&after=a%2B1', headers: { token: '2' } },
    ]);
  });

  it('is reported once, with a backoff that grows until an update arrives', async () => {
    const random = vi.spyOn(Math, 'random').mockReturnValue(0);
    onTestFinished(() => random.mockRestore());
    const page = watch(url);
    const delays = [];
    for (const status of [408, 429, 500, 502, 503, 504]) {
      await reject(status);
      delays.push(await nextTimer());
    }
    expect(page.updates).toMatchObject([{ connected: false, status: 'waiting', all: [] }]);
    (await accept()).send({}).response.end();
    await page.update(2);
    expect([...delays, await nextTimer()]).toEqual([500, 1000, 2000, 4000, 7500, 7500, 500]);
  });

  it.each([
    ['seconds', () => '60', 60_000],
    ['a date', () => new Date(Date.now() + 61_000).toUTCString(), 60_000],
    ['more than a timer can wait', () => '9999999999', 2 ** 30],
  ])('waits for Retry-After with %s, even when the browser comes online', async (_, retryAfter, leastMs) => {
    const { emit } = openPage(origin);
    watch(url);
    await reject(429, { 'Retry-After': retryAfter() });
    emit('online');
    await advance(leastMs);
    expect(fetched).toHaveBeenCalledTimes(1);
    await nextTimer();
    await accept();
  });

  it('is replaced at once when the browser comes online', async () => {
    const { emit } = openPage(origin);
    watch(url);
    await reject(502, { 'Retry-After': 'soon' });
    emit('online');
    await accept();
  });

  it('is noticed after 45 seconds without headers', async () => {
    const page = watch(url);
    const { closed } = await accept();
    await advance(44_999);
    expect(page.updates).toEqual([]);
    await advance(1);
    expect(page.updates).toMatchObject([{ connected: false }]);
    await closed;
  });

  it('is noticed 45 seconds after the last byte', async () => {
    const page = watch(url);
    const { response } = (await accept()).send({});
    await page.update(0);
    await advance(44_000);
    const timers = vi.spyOn(globalThis, 'setTimeout');
    response.write(': ping\n\n');
    await until(() => timers.mock.calls.some(([, ms]) => ms === 45_000));
    timers.mockRestore();
    expect(await nextTimer()).toBe(45_000);
    expect(page.updates).toMatchObject([{ connected: true }, { connected: false }]);
  });

  it('is not reported to a slow consumer, which holds no connection or timer', async () => {
    const updates = follow(url);
    const first = updates.next();
    const { closed } = (await accept()).send({ values: [1], cursor: 'one' });
    await first;
    await advance(100_000);
    await closed;
    expect(vi.getTimerCount()).toBe(0);
    const second = updates.next();
    await advance(0);
    expect((await accept()).send({ values: [2], ...END }).query).toEqual({ after: 'one' });
    expect((await second).value).toMatchObject({ all: [1, 2], connected: true });
  });
});

describe('an error', () => {
  it.each([400, 401, 404, 422])('has the status %i, and not the query', async (status) => {
    const { done } = watch(`${url}?token=secret`);
    await reject(status);
    const error = await done;
    expect(error).toBeInstanceOf(FollowError);
    expect(error).toMatchObject({ status, message: expect.stringContaining(`${url} responded with the status`) });
  });

  it.each([
    ['text/html', '<!doctype html>', "the content type 'text/html'"],
    ['text/event-stream', 'data: hello\n\n', 'an event that is not an update'],
    ['text/event-stream', 'data: {"type":"start"}\n\n', 'an event that is not an update'],
  ])('is thrown for %s with %j', async (type, body, problem) => {
    const { done } = watch(url);
    (await accept()).response.writeHead(200, { 'Content-Type': type }).write(body);
    expect((await done).message).toContain(problem);
  });

  it.each([['/stream'], ['localhost:3000/stream'], ['http://'], [undefined]])('is thrown for the URL %s', (invalid) => {
    expect(() => follow(invalid)).toThrow(`must be an HTTP URL, or relative to a page, but received '${invalid}'`);
  });

  it.each([-1, 1.5, Number.NaN, '5'])('is thrown for the tail %j', (tail) => {
    expect(() => follow(url, { tail })).toThrow(`but received the ${typeof tail} ${tail}.`);
  });

  it.each([{ headers: { 'a b': 'c' } }, { headers: () => ({ a: 'b\nc' }) }, { credentials: true }])(
    'is thrown for the options %o',
    async (options) => {
      expect(await watch(url, options).done).toBeInstanceOf(TypeError);
      expect(fetched).not.toHaveBeenCalled();
    },
  );
});

describe('a failure of headers()', () => {
  const failure = new Error('The token could not be refreshed.');

  it('is thrown by the first request', async () => {
    expect(await watch(url, { headers: () => Promise.reject(failure) }).done).toBe(failure);
  });

  it('is not thrown while the browser is offline', async () => {
    const { emit } = openPage(origin, { onLine: false });
    const page = watch(url, { headers: vi.fn(() => ({ token: 'new' })).mockRejectedValueOnce(failure) });
    (await accept()).response.destroy();
    await page.update(0);
    emit('online');
    expect((await accept()).headers.token).toBe('new');
  });

  it('ends the stream only when the server rejects the previous headers', async () => {
    const page = watch(url, { headers: vi.fn().mockReturnValueOnce({ token: 'old' }).mockRejectedValue(failure) });
    for (const status of [502, 502]) {
      await reject(status);
      await nextTimer();
    }
    const { headers, response } = await accept();
    response.writeHead(401).end();
    expect(headers.token).toBe('old');
    expect(await page.done).toMatchObject({ status: 401, cause: failure });
  });
});

describe.each(['abort', 'return'])('%s', (how) => {
  it.each([
    ['headers()', () => {}, { headers: () => new Promise(() => {}) }],
    ['the response', () => accept()],
    ['an event', (page) => accept().then((request) => page.update(request.send({}) && 0).then(() => request))],
    ['the next attempt', () => reject(503)],
  ])('releases everything while waiting for %s', async (_, arrive, options?) => {
    const { window } = openPage(origin);
    const stop = new AbortController();
    const page = watch(url, { ...options, signal: stop.signal });
    const request = await arrive(page);
    if (how === 'abort') stop.abort('enough');
    else await page.leave();
    expect(await page.done).toBe(how === 'abort' ? 'enough' : undefined);
    await request?.closed;
    expect(vi.getTimerCount()).toBe(0);
    expect(['online', 'freeze'].flatMap((type) => getEventListeners(window, type))).toEqual([]);
  });

  it('discards the updates that have already arrived', async () => {
    const stop = new AbortController();
    const updates = follow(url, { signal: stop.signal });
    const first = updates.next();
    const { closed } = (await accept()).send({ values: [1] }, { values: [2] });
    await first;
    if (how === 'abort') stop.abort('enough');
    else await updates.return();
    await closed;
    expect(await updates.next().catch(String)).toEqual(how === 'abort' ? 'enough' : { done: true });
    expect(vi.getTimerCount()).toBe(0);
  });
});

it('sends no request with an aborted signal', async () => {
  expect(await watch(url, { signal: AbortSignal.abort('early') }).done).toBe('early');
  expect(fetched).not.toHaveBeenCalled();
});
