import type { ServerResponse } from 'node:http';
import type { Clock, Problem, ServerTime, StoreHealth } from '@holdfast/contract';
import { Inject, Injectable, StreamableFile } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import { ADMIN_CLOCK } from '../admin-clock.js';
import type { DashboardFile } from '../dashboard/dashboard-files.js';
import { ERROR_PAGE_STYLE_HASH } from '../dashboard/error-page.js';
import { overviewText } from './overview-text.js';
import { DASHBOARD_HEADERS, DATA_HEADERS, errorPageHeaders } from './security-headers.js';

/**
 * Writes responses directly, on Express or Fastify. Route handlers do not return values, because a global interceptor
 * that wraps results in an envelope would break the dashboard.
 */
@Injectable()
export class AdminReply {
  readonly #host: HttpAdapterHost;
  readonly #clock: Pick<Clock, 'now'>;

  constructor(host: HttpAdapterHost, @Inject(ADMIN_CLOCK) clock: Pick<Clock, 'now'>) {
    this.#host = host;
    this.#clock = clock;
  }

  json<Result extends ServerTime>(response: unknown, result: Omit<Result, 'serverTimeMs'>, status = 200): void {
    const body = JSON.stringify({ serverTimeMs: this.#clock.now(), ...result });
    this.#send(response, status, { ...DATA_HEADERS, ...uncached('application/json; charset=utf-8') }, body);
  }

  /** @param queues already serialized, because concurrent requests share one snapshot */
  overview(response: unknown, health: StoreHealth, queues: string): void {
    const body = overviewText(this.#clock.now(), health, queues);
    this.#send(response, 200, { ...DATA_HEADERS, ...uncached('application/json; charset=utf-8') }, body);
  }

  problem(response: unknown, problem: Problem): void {
    const { retryAfterMs } = problem;
    const wait = retryAfterMs === undefined ? {} : { 'Retry-After': String(Math.ceil(retryAfterMs / 1000)) };
    const headers = { ...DATA_HEADERS, ...wait, ...uncached('application/problem+json; charset=utf-8') };
    this.#send(response, problem.status, headers, JSON.stringify(problem));
  }

  /** Sends JSON that is already serialized, without `serverTimeMs`. */
  document(response: unknown, json: string): void {
    this.#send(response, 200, { ...DATA_HEADERS, ...uncached('application/json; charset=utf-8') }, json);
  }

  /** Sends an attachment, which a browser saves instead of rendering. */
  download(response: unknown, name: string, bytes: Buffer, isText: boolean): void {
    const type = isText ? 'text/plain; charset=utf-8' : 'application/octet-stream';
    const headers = { ...DATA_HEADERS, ...uncached(type), 'Content-Disposition': `attachment; filename="${name}"` };
    this.#send(response, 200, headers, new StreamableFile(bytes, { length: bytes.byteLength }));
  }

  /** Bypasses the framework and returns the raw response, for server-sent events. */
  eventStream(response: unknown): ServerResponse {
    // At shutdown, a library that has seen the stream open would otherwise wait for its idle connection.
    rawResponse(response).shouldKeepAlive = false;
    return takeOver(response, {
      'Content-Type': 'text/event-stream; charset=utf-8',
      'Cache-Control': 'no-store, no-transform',
    });
  }

  /** Bypasses the framework and returns the raw response, for a streamed download. */
  downloadStream(response: unknown, name: string, type: string): ServerResponse {
    return takeOver(response, { ...uncached(type), 'Content-Disposition': `attachment; filename="${name}"` });
  }

  dashboard(response: unknown, html: string): void {
    this.#send(response, 200, { ...DASHBOARD_HEADERS, ...uncached('text/html; charset=utf-8') }, html);
  }

  /** @param headers include the `Location` */
  redirect(response: unknown, headers: Readonly<Record<string, string>>): void {
    this.#send(response, 303, { ...DATA_HEADERS, ...headers, 'Cache-Control': 'no-store' }, undefined);
  }

  errorPage(response: unknown, status: number, html: string): void {
    const headers = { ...errorPageHeaders(ERROR_PAGE_STYLE_HASH), ...uncached('text/html; charset=utf-8') };
    this.#send(response, status, headers, html);
  }

  file(response: unknown, file: DashboardFile, ifNoneMatch: string | undefined): void {
    const headers = {
      ...DATA_HEADERS,
      'Content-Type': file.type,
      'Cache-Control': file.cacheControl,
      ETag: file.etag,
      Vary: 'Accept-Encoding',
      ...(file.encoding && { 'Content-Encoding': file.encoding }),
    };
    if (ifNoneMatch?.includes(file.etag)) this.#send(response, 304, headers, undefined);
    else this.#send(response, 200, headers, new StreamableFile(file.bytes, { length: file.bytes.byteLength }));
  }

  /** Whether a response was already sent, for example by a guard that redirects to a login page. */
  isSent(response: unknown): boolean {
    return this.#host.httpAdapter.isHeadersSent(response) === true;
  }

  #send(response: unknown, status: number, headers: Readonly<Record<string, string>>, body: unknown): void {
    // A handler can finish after `StoreFailureInterceptor` has responded for it.
    if (this.isSent(response)) return;
    const { httpAdapter } = this.#host;
    for (const [name, value] of Object.entries(headers)) httpAdapter.setHeader(response, name, value);
    httpAdapter.reply(response, body, status);
  }
}

/** Node's response: Express extends it, and Fastify wraps it. */
export function rawResponse(response: unknown): ServerResponse {
  return (response as { raw?: ServerResponse }).raw ?? (response as ServerResponse);
}

function takeOver(response: unknown, headers: Readonly<Record<string, string>>): ServerResponse {
  (response as { hijack?: () => void }).hijack?.();
  const stream = rawResponse(response);
  stream.writeHead(200, { ...DATA_HEADERS, ...headers, 'X-Accel-Buffering': 'no' });
  return stream;
}

function uncached(type: string): Readonly<Record<string, string>> {
  return { 'Content-Type': type, 'Cache-Control': 'no-store' };
}
