import type { UIMessageChunk } from 'ai';
import { type FollowUpdate, follow } from '../follow.js';
import type { FollowOptions } from '../stream-route.js';
import { load, save } from './tab-storage.js';

const CANCEL_RETRY_MS = 2000;

export type RouteOptions = Pick<FollowOptions, 'headers' | 'credentials'> & { readonly api: string };

/** The application's routes that start, follow and cancel the job of an answer. */
export interface ChatRoutes {
  /** Resolves to the job's id. */
  start(body: object): Promise<string>;
  follow(jobId: string, signal: AbortSignal): AsyncIterable<FollowUpdate<UIMessageChunk>>;
  /** Repeats the request until the server has handled it. It never rejects. */
  cancel(jobId: string): Promise<void>;
  /** Continues the cancellations that a reload has interrupted. */
  resumeCancellations(): void;
}

/** `callHeaders` are those of one call, such as `sendMessage`. */
export function chatRoutes({ api, headers, credentials }: RouteOptions, callHeaders?: HeadersInit): ChatRoutes {
  const key = `holdfast cancel ${api}`;
  const cancelling = (): string[] => load(key) ?? [];
  const urlOf = (jobId: string, path = ''): string =>
    api.replace(/\/?(?=\?|$)/, `/${encodeURIComponent(jobId)}${path}`);
  const allHeaders = async (): Promise<Record<string, string>> => {
    const shared = typeof headers === 'function' ? await headers() : headers;
    return Object.fromEntries([...new Headers(shared), ...new Headers(callHeaders)]);
  };
  const request = async (url: string, init: RequestInit, defaults?: object): Promise<Response> =>
    fetch(url, { ...init, ...(credentials && { credentials }), headers: { ...defaults, ...(await allHeaders()) } });

  async function start(body: object): Promise<string> {
    const init = { method: 'POST', body: JSON.stringify(body) };
    const response = await request(api, init, { 'content-type': 'application/json' });
    const { ok, status } = response;
    const { id, message } = Object(await response.json().catch(() => {}));
    if (ok && typeof id === 'string') return id;
    const reason = ok ? "The route must return the job's id, as { id }." : (message ?? response.statusText);
    throw Object.assign(new Error(`POST ${api} returned the status ${status}. ${reason}`.trim()), { status });
  }

  async function cancel(jobId: string): Promise<void> {
    save(key, [...new Set(cancelling()).add(jobId)]);
    for (;;) {
      const { status } = await request(urlOf(jobId), { method: 'DELETE', keepalive: true }).catch(Response.error);
      if (status > 0 && status < 500 && status !== 408 && status !== 429) break;
      await new Promise((resolve) => setTimeout(resolve, CANCEL_RETRY_MS));
    }
    const others = cancelling().filter((id) => id !== jobId);
    save(key, ...(others.length > 0 ? [others] : []));
  }

  return {
    start,
    follow: (jobId, signal) => follow(urlOf(jobId, '/stream'), { headers: allHeaders, credentials, signal }),
    cancel,
    resumeCancellations: () => cancelling().forEach(cancel),
  };
}
