import { afterEach, expect, it, vi } from 'vitest';
import { answerRequests } from '../testing/mock-api.js';
import { ACT_MS_MAX, getJson, LOOK_MS_MAX, postJson } from './http.js';
import { makeQueryClient } from './query-client.js';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});
const signal = new AbortController().signal;

/** A fetch mock that never completes a response, and rejects when the request is aborted. */
function silentServer(begin: (broken: Promise<never>) => Promise<Response>) {
  return vi.fn((_url: URL, { signal: ended }: RequestInit) => {
    const broken = new Promise<never>((_resolve, reject) => {
      ended?.addEventListener('abort', () => reject(new DOMException('Aborted', 'AbortError')));
    });
    return begin(broken);
  });
}

/** Returns an object that receives the promise's error when it rejects. */
function fateOf(promise: Promise<unknown>): { error?: unknown } {
  const fate: { error?: unknown } = {};
  promise.catch((error: unknown) => {
    fate.error = error;
  });
  return fate;
}

it('converts an error response to an ApiProblem', async () => {
  const body = { title: 'Not Found', detail: 'No such job.', code: 'JOB_NOT_FOUND', requestId: 'r-1' };
  answerRequests({ 'GET jobs/a%2Fb': () => ({ status: 404, body }) });
  await expect(getJson(['jobs', 'a/b'], {}, signal)).rejects.toMatchObject({ ...body, status: 404, passing: false });
});

it("converts a proxy's error page to an ApiProblem", async () => {
  vi.stubGlobal('fetch', async () => new Response('<html>Bad gateway</html>', { status: 502 }));
  await expect(getJson(['meta'], {}, signal)).rejects.toMatchObject({ status: 502, code: 'HTTP_502', passing: true });
});

it('converts a network failure to an ApiProblem', async () => {
  vi.stubGlobal('fetch', async () => Promise.reject(new TypeError('failed to fetch')));
  await expect(getJson(['meta'], {}, signal)).rejects.toMatchObject({ status: 0, code: 'NO_ANSWER', passing: true });
});

it('sends the CSRF header with POST requests', async () => {
  const asked = answerRequests({ 'POST redrives': () => ({ body: {} }) });
  await postJson(['redrives'], { ids: ['a'] });
  expect(asked[0]?.body).toEqual({ ids: ['a'] });
  expect(asked[0]?.headers.get('X-Holdfast-Request')).toBe('1');
  expect(asked[0]?.headers.get('Content-Type')).toBe('application/json');
});

it('treats a redirect as an expired session and does not follow it', async () => {
  const led = () => Object.defineProperty(new Response(null), 'type', { value: 'opaqueredirect' });
  const asked = vi.fn<(url: URL, init: RequestInit) => Promise<Response>>(async () => led());
  vi.stubGlobal('fetch', asked);
  const wanted = { status: 401, code: 'SIGN_IN_AGAIN', refused: true, passing: false };
  await expect(getJson(['meta'], {}, signal)).rejects.toMatchObject(wanted);
  await expect(postJson(['redrives'], { ids: ['a'] })).rejects.toMatchObject(wanted);
  expect(asked.mock.calls.map(([, { redirect }]) => redirect)).toEqual(['manual', 'manual']);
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
  ['no response', (broken: Promise<never>) => broken],
  ['a partial response', async (broken: Promise<never>) => Object.assign(new Response('{'), { json: () => broken })],
])('times out a read after 30 seconds and an action later, given %s', async (_what, begin) => {
  vi.useFakeTimers();
  vi.stubGlobal('fetch', silentServer(begin));
  const look = fateOf(getJson(['meta'], {}, signal));
  const act = fateOf(postJson(['redrives'], {}));
  await vi.advanceTimersByTimeAsync(LOOK_MS_MAX - 1);
  expect([look, act]).toEqual([{}, {}]);
  await vi.advanceTimersByTimeAsync(1);
  expect(look.error).toMatchObject({ status: 0, code: 'ANSWER_LATE' });
  expect(act).toEqual({});
  await vi.advanceTimersByTimeAsync(ACT_MS_MAX);
  expect(act.error).toMatchObject({ status: 0, code: 'ANSWER_LATE' });
});

it('does not retry a request that timed out', async () => {
  vi.useFakeTimers();
  const asked = silentServer((broken) => broken);
  vi.stubGlobal('fetch', asked);
  const look = { queryKey: ['meta'], queryFn: () => getJson(['meta'], {}, signal) };
  // Pages use the default retry policy, but `fetchQuery` does not retry unless it is given one.
  const { retry } = makeQueryClient().getDefaultOptions().queries ?? {};
  const fate = fateOf(makeQueryClient().fetchQuery({ ...look, ...(retry === undefined ? {} : { retry }) }));
  await vi.advanceTimersByTimeAsync(LOOK_MS_MAX);
  expect(fate.error).toMatchObject({ code: 'ANSWER_LATE' });
  expect(asked).toHaveBeenCalledOnce();
});

it('rejects with an AbortError when the caller aborts', async () => {
  vi.useFakeTimers();
  vi.stubGlobal(
    'fetch',
    silentServer((broken) => broken),
  );
  const controller = new AbortController();
  const fate = fateOf(getJson(['meta'], {}, controller.signal));
  controller.abort();
  await vi.advanceTimersByTimeAsync(1);
  expect(fate.error).toMatchObject({ name: 'AbortError' });
});
