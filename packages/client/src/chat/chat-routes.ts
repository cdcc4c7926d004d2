import type { UIMessageChunk } from 'ai';
import { type FollowUpdate, follow } from '../follow.js';
import type { FollowOptions } from '../stream-route.js';
import type { Tab } from './tab.js';

const CANCEL_RETRY_MS = 2000;

/** The application's routes for the job of an answer. */
export interface ChatRoutes {
  /** Resolves to the job's id. */
  start(body: object): Promise<string>;
  follow(jobId: string, signal: AbortSignal): AsyncIterable<FollowUpdate<UIMessageChunk>>;
  /** Repeats the request until the server has handled it. */
  cancel(jobId: string): Promise<void>;
  /** Returns the jobs for which `cancel` has not finished, also before a reload. */
  cancelling(): string[];
}

/** `callHeaders` are those of one call, such as `sendMessage`. */
export function chatRoutes(
  tab: Tab,
  { api, headers, credentials = 'same-origin' }: Pick<FollowOptions, 'headers' | 'credentials'> & { api: string },
  callHeaders?: HeadersInit,
): ChatRoutes {
  const key = `holdfast ${api}`;
  const cancelling = (): string[] => tab.load(key) ?? [];
  const urlOf = (jobId: string, path = ''): string =>
    api.replace(/\/?(?=\?|$)/, `/${encodeURIComponent(jobId)}${path}`);
  const allHeaders = async (): Promise<Record<string, string>> => {
    const shared = typeof headers === 'function' ? await headers() : headers;
    return Object.fromEntries([...new Headers(shared), ...new Headers(callHeaders)]);
  };
  const request = async (url: string, init: RequestInit): Promise<Response> =>
    fetch(url, { ...init, credentials, headers: { ...init.headers, ...(await allHeaders()) } });

  return {
    async start(body) {
      const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
      const response = await request(api, init);
      const { ok, status, statusText } = response;
      const { id, detail = statusText, message = detail } = Object(await response.json().catch(() => {}));
      if (ok && typeof id === 'string') return id;
      const reason = ok ? "The route must return the job's { id }." : message;
      throw Object.assign(new Error(`POST ${api} returned ${status}: ${reason}`), { status });
    },
    follow: (jobId, signal) => follow(urlOf(jobId, '/stream'), { headers: allHeaders, credentials, signal }),
    async cancel(jobId) {
      const others = (): string[] => cancelling().filter((id) => id !== jobId);
      tab.save(key, [...others(), jobId]);
      for (;;) {
        const { status } = await request(urlOf(jobId), { method: 'DELETE', keepalive: true }).catch(Response.error);
        if (status && status < 500 && status !== 408 && status !== 429) break;
        await new Promise((resolve) => setTimeout(resolve, CANCEL_RETRY_MS));
      }
      if (others().length > 0) tab.save(key, others());
      else tab.save(key);
    },
    cancelling,
  };
}
