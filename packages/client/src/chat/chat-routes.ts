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
  /** Cancels the job, if one is given, and any whose cancellation has not reached the server, also before a reload. */
  cancel(...jobIds: string[]): void;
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
  const cancel = async (jobId: string): Promise<void> => {
    const { status } = await request(urlOf(jobId), { method: 'DELETE', keepalive: true }).catch(Response.error);
    if (!status || status === 408 || status === 429 || status >= 500)
      return void setTimeout(cancel, CANCEL_RETRY_MS, jobId);
    const others = cancelling().filter((id) => id !== jobId);
    tab.save(key, others.length > 0 && others);
  };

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
    cancel(...jobIds) {
      const all = [...cancelling(), ...jobIds];
      tab.save(key, all.length > 0 && all);
      all.forEach(cancel);
    },
  };
}
