import { afterEach, expect, it, vi } from 'vitest';
import { mockApi } from '../testing/mock-api.js';
import { ACTION_TIMEOUT_MS, getJson, postJson, READ_TIMEOUT_MS } from './http.js';
import { makeQueryClient } from './query-client.js';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});
const signal = new AbortController().signal;

/** A fetch mock that never completes a response, and rejects when the request is aborted. */
function hangingFetch(respond: (aborted: Promise<never>) => Promise<Response>) {
  return vi.fn((_url: URL, { signal: requestSignal }: RequestInit) => {
    const aborted = new Promise<never>((_resolve, reject) => {
      requestSignal?.addEventListener('abort', () => reject(new DOMException('Aborted', 'AbortError')));
    });
    return respond(aborted);
  });
}

/** Returns an object that receives the promise's error when it rejects. */
function track(promise: Promise<unknown>): { error?: unknown } {
  const outcome: { error?: unknown } = {};
  promise.catch((error: unknown) => {
    outcome.error = error;
  });
  return outcome;
}

it('converts an error response to an ApiProblem', async () => {
  const body = { title: 'Not Found', detail: 'No such job.', code: 'JOB_NOT_FOUND', requestId: 'r-1' };
  mockApi({ 'GET jobs/a%2Fb': () => ({ status: 404, body }) });
  await expect(getJson(['jobs', 'a/b'], {}, signal)).rejects.toMatchObject({ ...body, status: 404, retryable: false });
});

it("converts a proxy's error page to an ApiProblem", async () => {
  vi.stubGlobal('fetch', async () => new Response('<html>Bad gateway</html>', { status: 502 }));
  await expect(getJson(['meta'], {}, signal)).rejects.toMatchObject({ status: 502, code: 'HTTP_502', retryable: true });
});

it.each([
  ["Nest's message", '{"statusCode":429,"message":"Slow down"}', 'Slow down'],
  ['a list of messages', '{"message":["a is missing","b is too long"]}', 'a is missing; b is too long'],
  ['an error field', '{"error":"Quota used up"}', 'Quota used up'],
  ['a nested error', '{"error":{"message":"Quota used up"}}', 'Quota used up'],
  ['plain text', 'Rate limit exceeded\n', 'Rate limit exceeded'],
])('shows %s of a response that is not from Holdfast', async (_what, body, message) => {
  vi.stubGlobal('fetch', async () => new Response(body, { status: 429 }));
  await expect(postJson(['redrives'], {})).rejects.toMatchObject({
    code: 'HTTP_429',
    message: `The server returned status 429: ${message}.`,
  });
});

it.each(['', '{}', 'null', '{"message":7}', '\n<!doctype html><h1>Error</h1>'])(
  'finds no message in %j',
  async (body) => {
    vi.stubGlobal('fetch', async () => new Response(body, { status: 500 }));
    await expect(getJson(['meta'], {}, signal)).rejects.toThrow('The server returned status 500 with no details.');
  },
);

it('shortens a long message', async () => {
  vi.stubGlobal('fetch', async () => new Response('x'.repeat(5_000), { status: 500 }));
  await expect(getJson(['meta'], {}, signal)).rejects.toThrow(/: x{300}…$/);
});

it.each([
  [true, 'POST', 403, { message: 'invalid csrf token' }],
  [true, 'POST', 403, {}],
  [true, 'POST', 403, { code: 'FORBIDDEN', detail: 'Bad token' }],
  [true, 'POST', 400, { message: 'XSRF token mismatch' }],
  [true, 'POST', 403, { code: 'REFUSED_BY_APPLICATION', detail: 'No CSRF token', requestId: 'r-1' }],
  [false, 'POST', 403, { code: 'REFUSED_BY_APPLICATION', detail: 'Staff only', requestId: 'r-1' }],
  [false, 'POST', 403, { code: 'ROLE_TOO_LOW', detail: 'Your role is viewer.', requestId: 'r-1' }],
  [false, 'POST', 404, { code: 'QUEUE_NOT_FOUND', detail: 'No queue "csrf".', requestId: 'r-1' }],
  [false, 'POST', 502, { message: 'No upstream' }],
  [false, 'GET', 403, { message: 'Forbidden' }],
])('advises a CSRF exemption (%s) after a %s with status %i and %j', async (isAdvised, method, status, body) => {
  mockApi({ [`${method} redrives`]: () => ({ status, body }) });
  const sent = method === 'GET' ? getJson(['redrives'], {}, signal) : postJson(['redrives'], {});
  const { message } = await sent.catch((error) => error);
  expect(message.includes("exempt the dashboard's path")).toBe(isAdvised);
});

it('converts a network failure to an ApiProblem', async () => {
  vi.stubGlobal('fetch', async () => Promise.reject(new TypeError('failed to fetch')));
  await expect(getJson(['meta'], {}, signal)).rejects.toMatchObject({ status: 0, code: 'NO_ANSWER', retryable: true });
});

it('sends the CSRF header with POST requests', async () => {
  const fetchMock = mockApi({ 'POST redrives': () => ({ body: {} }) });
  await postJson(['redrives'], { ids: ['a'] });
  expect(fetchMock[0]?.body).toEqual({ ids: ['a'] });
  expect(fetchMock[0]?.headers.get('X-Holdfast-Request')).toBe('1');
  expect(fetchMock[0]?.headers.get('Content-Type')).toBe('application/json');
});

it('treats a redirect as an expired session and does not follow it', async () => {
  const redirect = () => Object.defineProperty(new Response(null), 'type', { value: 'opaqueredirect' });
  const fetchMock = vi.fn<(url: URL, init: RequestInit) => Promise<Response>>(async () => redirect());
  vi.stubGlobal('fetch', fetchMock);
  const expected = { status: 401, code: 'SIGN_IN_AGAIN', accessDenied: true, retryable: false };
  await expect(getJson(['meta'], {}, signal)).rejects.toMatchObject(expected);
  await expect(postJson(['redrives'], { ids: ['a'] })).rejects.toMatchObject(expected);
  expect(fetchMock.mock.calls.map(([, { redirect }]) => redirect)).toEqual(['manual', 'manual']);
});

it('treats an HTML response as an expired session', async () => {
  const page = { headers: { 'Content-Type': 'text/html; charset=utf-8' } };
  vi.stubGlobal('fetch', async () => new Response('<html>Sign in</html>', page));
  await expect(getJson(['meta'], {}, signal)).rejects.toMatchObject({ status: 401, code: 'SIGN_IN_AGAIN' });
});

it('treats a truncated response as a network failure', async () => {
  vi.stubGlobal(
    'fetch',
    async () => new Response('{"serverTimeMs":1,', { headers: { 'Content-Type': 'application/json' } }),
  );
  await expect(getJson(['meta'], {}, signal)).rejects.toMatchObject({ status: 0, code: 'NO_ANSWER' });
});

it.each([
  ['no response', (aborted: Promise<never>) => aborted],
  ['a partial response', async (aborted: Promise<never>) => Object.assign(new Response('{'), { json: () => aborted })],
])('times out a read after 30 seconds and an action later, given %s', async (_what, respond) => {
  vi.useFakeTimers();
  vi.stubGlobal('fetch', hangingFetch(respond));
  const read = track(getJson(['meta'], {}, signal));
  const action = track(postJson(['redrives'], {}));
  await vi.advanceTimersByTimeAsync(READ_TIMEOUT_MS - 1);
  expect([read, action]).toEqual([{}, {}]);
  await vi.advanceTimersByTimeAsync(1);
  expect(read.error).toMatchObject({ status: 0, code: 'ANSWER_LATE' });
  expect(action).toEqual({});
  await vi.advanceTimersByTimeAsync(ACTION_TIMEOUT_MS);
  expect(action.error).toMatchObject({ status: 0, code: 'ANSWER_LATE' });
});

it('does not retry a request that timed out', async () => {
  vi.useFakeTimers();
  const fetchMock = hangingFetch((aborted) => aborted);
  vi.stubGlobal('fetch', fetchMock);
  const read = { queryKey: ['meta'], queryFn: () => getJson(['meta'], {}, signal) };
  // Pages use the default retry policy, but `fetchQuery` does not retry unless it is given one.
  const { retry } = makeQueryClient().getDefaultOptions().queries ?? {};
  const outcome = track(makeQueryClient().fetchQuery({ ...read, ...(retry === undefined ? {} : { retry }) }));
  await vi.advanceTimersByTimeAsync(READ_TIMEOUT_MS);
  expect(outcome.error).toMatchObject({ code: 'ANSWER_LATE' });
  expect(fetchMock).toHaveBeenCalledOnce();
});

it('rejects with an AbortError when the caller aborts', async () => {
  vi.useFakeTimers();
  vi.stubGlobal(
    'fetch',
    hangingFetch((aborted) => aborted),
  );
  const controller = new AbortController();
  const outcome = track(getJson(['meta'], {}, controller.signal));
  controller.abort();
  await vi.advanceTimersByTimeAsync(1);
  expect(outcome.error).toMatchObject({ name: 'AbortError' });
});
