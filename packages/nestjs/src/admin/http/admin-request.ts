import type { IncomingHttpHeaders } from 'node:http';

/** The parts of an Express or Fastify request that the admin module uses. */
export interface AdminRequest {
  readonly method: string;
  readonly headers: IncomingHttpHeaders;
  readonly originalUrl: string;
  readonly query: unknown;
  readonly body?: unknown;
  readonly params: Readonly<Record<string, unknown>>;
  readonly ip?: string | undefined;
  readonly socket: { readonly remoteAddress?: string | undefined; readonly localAddress?: string | undefined };
  readonly id?: unknown;
  /** Express: the path a router is mounted on, and the pattern of the matched route. */
  readonly baseUrl?: string;
  readonly route?: { readonly path: string };
  /** Fastify: the pattern of the matched route. */
  readonly routeOptions?: { readonly url?: string | undefined };
}

/** The path as the client sent it: not decoded, and without the query or the origin of an absolute URL. */
export function rawPath(request: AdminRequest): string {
  const path = request.originalUrl.replace(/^[a-z][a-z0-9+.-]*:\/\/[^/?#]*/i, '').replace(/[?#].*$/s, '');
  return path.startsWith('/') ? path : `/${path}`;
}

/** The pattern of the matched route, such as `/api/admin/queues/*path`. */
export function routePattern(request: AdminRequest): string {
  return request.routeOptions?.url ?? `${request.baseUrl ?? ''}${request.route?.path ?? ''}`;
}

const SHOWABLE_ID = /^[\w.:-]{8,64}$/;

/**
 * The request id assigned by the framework or a logger, if it is distinctive enough to search logs for. Default counter
 * ids are skipped, because they restart with each process.
 */
export function frameworkRequestId(request: AdminRequest): string | undefined {
  return typeof request.id === 'string' && SHOWABLE_ID.test(request.id) ? request.id : undefined;
}
