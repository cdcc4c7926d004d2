import { vi } from 'vitest';

export interface RecordedRequest {
  readonly method: string;
  readonly path: string;
  readonly headers: Headers;
  readonly body: unknown;
}

type Handlers = Readonly<
  Record<string, (request: RecordedRequest) => { readonly status?: number; readonly body: object }>
>;

/**
 * Mocks `fetch` with handlers keyed by `METHOD path`, relative to the API root. Returns a live list of the requests.
 */
export function mockApi(handlers: Handlers): readonly RecordedRequest[] {
  const requests: RecordedRequest[] = [];
  vi.stubGlobal('fetch', async (url: URL, init: RequestInit) => {
    const method = init.method ?? 'GET';
    const path = url.pathname.replace(/^.*\/api\/v1\//, '');
    const body: unknown = typeof init.body === 'string' ? JSON.parse(init.body) : undefined;
    const request = { method, path, headers: new Headers(init.headers), body };
    requests.push(request);
    const response = handlers[`${method} ${path}`]?.(request) ?? { status: 404, body: { code: 'ROUTE_NOT_FOUND' } };
    return new Response(JSON.stringify({ serverTimeMs: Date.now(), ...response.body }), {
      status: response.status ?? 200,
    });
  });
  return requests;
}
