import type { AbstractHttpAdapter } from '@nestjs/core';
import { API_ROUTES } from '../open-api/api-routes.js';
import type { AdminRequest } from './admin-request.js';
import { ApiError } from './api-error.js';
import type { ProblemFilter } from './problem.filter.js';

/** The fields of body parser errors in Express and Fastify. */
interface ParserError {
  readonly status?: unknown;
  readonly statusCode?: unknown;
  /** Fastify only. */
  readonly code?: unknown;
  /** Express only: the kind of parser error. */
  readonly type?: unknown;
  /** Express only: set if decompression failed. */
  readonly errno?: unknown;
}

type FastifyErrorHandler = (error: unknown, request: AdminRequest, reply: unknown) => void;

interface FastifyRoute {
  readonly url: string;
  errorHandler?: FastifyErrorHandler;
}

interface FastifyLike {
  addHook(name: 'onRoute', hook: (route: FastifyRoute) => void): unknown;
}

type ExpressErrorHandler = (
  error: unknown,
  request: AdminRequest,
  response: unknown,
  next: (error: unknown) => void,
) => void;

interface ExpressRouter {
  readonly stack: readonly { readonly route?: { readonly path: unknown } }[];
}

interface ExpressLike {
  readonly router: ExpressRouter;
  /** Express 4, where reading `router` throws. */
  readonly _router?: ExpressRouter;
  use(paths: readonly string[], handler: ExpressErrorHandler): unknown;
}

/** A route that is unique to the admin API, used to find its full path prefix. */
const OWN_ROUTE = '/api/v1/jobs/:id/actions/runNow';

/**
 * Reports body parser errors as problem details. The framework raises them before any guard, handler or exception
 * filter of the controller runs. Other routes of the application are not affected, even if their paths end the same
 * way: the API's full prefix is read from the mapped routes.
 */
export class BodyParserErrors {
  readonly #adapter: AbstractHttpAdapter;
  readonly #mount: string;
  readonly #problems: ProblemFilter;
  readonly #prefixes = new Set<string>();

  /** @param mount a path with a leading slash, or '' for the root */
  constructor(adapter: AbstractHttpAdapter, mount: string, problems: ProblemFilter) {
    this.#adapter = adapter;
    this.#mount = mount;
    this.#problems = problems;
  }

  /** Call before routes are mapped: Fastify reads a route's error handler while it registers the route. */
  watchRoutes(): void {
    if (this.#adapter.getType() !== 'fastify') return;
    this.#adapter.getInstance<FastifyLike>().addHook('onRoute', (route) => {
      this.#detectPrefix(route.url);
      if (!route.url.includes(`${this.#mount}/api`)) return;
      route.errorHandler = (error, request, reply) => {
        // Checked per request, because `OWN_ROUTE` may be mapped after this route.
        const problem = this.#isOwn(route.url) && isFastifyParserError(error) ? bodyError(error) : undefined;
        // Falls through to the application's error handler.
        if (problem === undefined) throw error;
        this.#problems.report(request, reply, problem);
      };
    });
  }

  /** Call after routes are mapped and before Nest adds its error handler: Express runs handlers in order. */
  handleErrors(): void {
    if (this.#adapter.getType() !== 'express') return;
    const express = this.#adapter.getInstance<ExpressLike>();
    const { stack } = express._router ?? express.router;
    for (const { route } of stack) {
      for (const path of [route?.path].flat()) if (typeof path === 'string') this.#detectPrefix(path);
    }
    const paths = [...this.#prefixes].flatMap((prefix) => this.#pathsAt(prefix));
    if (paths.length === 0) return;
    // Express recognizes an error handler by its four parameters.
    express.use(paths, (error, request, response, next) => {
      const problem = isExpressParserError(error) ? bodyError(error) : pathError(error);
      if (problem === undefined) next(error);
      else this.#problems.report(request, response, problem);
    });
  }

  #detectPrefix(pattern: string): void {
    const own = `${this.#mount}${OWN_ROUTE}`;
    if (pattern.endsWith(own)) this.#prefixes.add(pattern.slice(0, -OWN_ROUTE.length));
  }

  #isOwn(pattern: string): boolean {
    return [...this.#prefixes].some((prefix) =>
      this.#pathsAt(prefix).some((path) => pattern === path || pattern.startsWith(`${path}/`)),
    );
  }

  /** At the root, the application may have its own `/api` routes, so only the admin API's POST routes are matched. */
  #pathsAt(prefix: string): readonly string[] {
    if (this.#mount !== '') return [`${prefix}/api`];
    return API_ROUTES.filter(({ method }) => method === 'post').map(({ path }) => `${prefix}/api/v1/${path}`);
  }
}

/** Distinguishes parser errors from errors with the same status that the application's own hooks throw. */
function isFastifyParserError(error: unknown): boolean {
  const { code } = Object(error) as ParserError;
  // The client disconnected while sending the body.
  if (code === 'ECONNRESET') return true;
  return error instanceof SyntaxError || (typeof code === 'string' && code.startsWith('FST_ERR_CTP_'));
}

function isExpressParserError(error: unknown): boolean {
  const { type, errno } = Object(error) as ParserError;
  return typeof type === 'string' || typeof errno === 'number';
}

/** Express's router could not decode a path parameter. Fastify responds to this itself, before routing. */
function pathError(error: unknown): ApiError | undefined {
  if (!(error instanceof URIError && 'status' in error && error.status === 400)) return undefined;
  return new ApiError(400, 'INVALID_REQUEST', 'path must be percent-encoded UTF-8. Nothing was changed.', 'path');
}

function bodyError(error: unknown): ApiError | undefined {
  const { status, statusCode } = Object(error) as ParserError;
  switch (status ?? statusCode) {
    case 413:
      return new ApiError(
        413,
        'BODY_TOO_LARGE',
        "The request body exceeds the limit of the application's body parser. Nothing was changed. Send less data or raise that limit.",
      );
    case 400:
      return new ApiError(400, 'INVALID_REQUEST', 'body must be JSON. Nothing was changed.', 'body');
    case 415:
      return new ApiError(415, 'NOT_JSON', 'The body must be JSON in UTF-8. Nothing was changed.');
    default:
      return undefined;
  }
}
