import type { ServerTime } from '@holdfast/contract';
import { apiUrl, type QueryParameters } from '../mount.js';
import { ApiProblem, parseProblem, sessionExpired, timedOut, unreachable } from './problem.js';
import { newRequestId } from './request-id.js';
import { serverClock } from './server-clock.js';

/** Timeout for GET requests, so that a hung request is reported and does not block the next poll. */
export const READ_TIMEOUT_MS = 30_000;
/** Timeout for POST requests. An action on many jobs can be slow. */
export const ACTION_TIMEOUT_MS = 120_000;

/** @throws ApiProblem for every failure except an abort */
export function getJson<Data extends ServerTime>(
  segments: readonly string[],
  parameters: QueryParameters,
  signal: AbortSignal,
): Promise<Data> {
  return request<Data>(apiUrl(segments, parameters), {}, READ_TIMEOUT_MS, signal);
}

/**
 * @param signal Required for a request that changes nothing, and only allowed for one.
 * @throws ApiProblem for every failure except an abort
 */
export function postJson<Data extends ServerTime>(
  segments: readonly string[],
  body: unknown,
  signal?: AbortSignal,
): Promise<Data> {
  const content = { type: 'application/json', body: JSON.stringify(body) };
  return post<Data>(apiUrl(segments), content, signal);
}

/** Uploads a JSON Lines file. @throws ApiProblem for every failure. */
export function postJobFile<Data extends ServerTime>(
  segments: readonly string[],
  parameters: QueryParameters,
  body: ArrayBuffer,
  signal?: AbortSignal,
): Promise<Data> {
  const content = { type: 'application/vnd.holdfast.jsonl', body };
  return post<Data>(apiUrl(segments, parameters), content, signal);
}

/** `X-Holdfast-Request` protects against CSRF: a form on another site cannot send it. */
async function post<Data extends ServerTime>(
  url: URL,
  { type, body }: { readonly type: string; readonly body: BodyInit },
  signal: AbortSignal | undefined,
): Promise<Data> {
  const action = signal === undefined ? { id: newRequestId(), sentAtMs: serverClock.now() } : undefined;
  const headers = {
    'Content-Type': type,
    'X-Holdfast-Request': '1',
    ...(action && { 'X-Holdfast-Action-Id': action.id }),
  };
  try {
    return await request<Data>(url, { method: 'POST', headers, body }, ACTION_TIMEOUT_MS, signal);
  } catch (error) {
    if (error instanceof ApiProblem) error.action = action;
    throw error;
  }
}

async function request<Data extends ServerTime>(
  url: URL,
  init: RequestInit,
  timeoutMs: number,
  callerSignal?: AbortSignal,
): Promise<Data> {
  const sentAtMs = serverClock.localNow();
  const timeout = timeoutSignal(timeoutMs, callerSignal);
  try {
    const response = await fetch(url, {
      ...init,
      ...{ signal: timeout.signal, credentials: 'same-origin', cache: 'no-store', redirect: 'manual' },
    });
    if (isLoginPage(response)) throw sessionExpired();
    if (!response.ok) throw await parseProblem(response, init.method === 'POST');
    const body = (await response.json()) as Data;
    serverClock.observe(body.serverTimeMs, sentAtMs, serverClock.localNow());
    return body;
  } catch (error) {
    if (error instanceof ApiProblem || callerSignal?.aborted === true) throw error;
    throw timeout.signal.aborted ? timedOut(timeoutMs) : unreachable(error);
  } finally {
    timeout.dispose();
  }
}

/** Aborts after `timeoutMs` or when `callerSignal` aborts. Some supported browsers lack `AbortSignal.any`. */
function timeoutSignal(
  timeoutMs: number,
  callerSignal?: AbortSignal,
): { readonly signal: AbortSignal; dispose(): void } {
  const controller = new AbortController();
  const abort = () => controller.abort();
  const timer = setTimeout(abort, timeoutMs);
  callerSignal?.addEventListener('abort', abort);
  if (callerSignal?.aborted === true) abort();
  const dispose = () => {
    clearTimeout(timer);
    callerSignal?.removeEventListener('abort', abort);
  };
  return { signal: controller.signal, dispose };
}

/** The API never redirects or returns HTML, but an authenticating proxy does when the session has expired. */
function isLoginPage(response: Response): boolean {
  if (response.type === 'opaqueredirect') return true;
  return response.ok && /^text\/html\b/i.test(response.headers.get('Content-Type') ?? '');
}
