import { randomUUID } from 'node:crypto';
import { STATUS_CODES } from 'node:http';
import type { Problem } from '@holdfast/contract';
import { RepeatLog, runInFreshContext, systemClock, toJobError } from '@holdfast/core/internal';
import { type ArgumentsHost, Catch, type ExceptionFilter, type OnApplicationShutdown } from '@nestjs/common';
import { EscapingLogger } from '../../escaping-logger.js';
import { errorPage } from '../dashboard/error-page.js';
import { AdminReply } from './admin-reply.js';
import { type AdminRequest, frameworkRequestId, rawPath } from './admin-request.js';
import { explain } from './api-error.js';

/**
 * Handles every error on an admin route, including those from the application's guards. It is bound only to the admin
 * controllers. The cause goes to the log, and the client gets only a message that is safe to show.
 */
abstract class AdminExceptionFilter implements ExceptionFilter, OnApplicationShutdown {
  protected readonly reply: AdminReply;
  readonly #logger = new EscapingLogger('HoldfastAdmin');
  /** An open dashboard repeats its requests every few seconds throughout an outage. */
  readonly #repeats = new RepeatLog(systemClock, runInFreshContext);

  constructor(reply: AdminReply) {
    this.reply = reply;
  }

  protected abstract respond(response: unknown, problem: Problem): void;

  onApplicationShutdown(): void {
    this.#repeats.close();
  }

  catch(thrown: unknown, host: ArgumentsHost): void {
    const http = host.switchToHttp();
    this.report(http.getRequest<AdminRequest>(), http.getResponse<unknown>(), thrown);
  }

  /** Public, because body parser errors occur before Nest sees the request. */
  report(request: AdminRequest, response: unknown, thrown: unknown): void {
    const explanation = explain(thrown);
    const problem: Problem = {
      type: 'about:blank',
      title: STATUS_CODES[explanation.status] ?? 'Error',
      ...explanation,
      requestId: frameworkRequestId(request) ?? randomUUID(),
    };
    this.#log(request, problem, thrown);
    if (!this.reply.isSent(response)) this.respond(response, problem);
  }

  #log(request: AdminRequest, problem: Problem, thrown: unknown): void {
    // Omits the query string, which may contain sensitive values.
    const place = `${request.method} ${JSON.stringify(rawPath(request).slice(0, 200))}`;
    const line = `${place}: ${problem.status} ${problem.code}, request ${problem.requestId}`;
    // The detail may quote a field name from the client, including line breaks.
    const detail = problem.detail.replace(/\p{Cc}/gu, ' ');
    if (problem.status >= 500 && problem.code !== 'DASHBOARD_NOT_BUILT') {
      this.#repeats.write('the dashboard', this.#logger, {
        level: 'error',
        noun: 'failed request',
        subject: request.method === 'GET' ? undefined : place,
        error: toJobError(thrown),
        entry: () => [line, thrown instanceof Error ? causes(thrown) : String(thrown)],
      });
    } else if (request.method === 'GET') {
      this.#logger.debug(`${line}: ${detail}`);
    } else {
      this.#logger.warn(`${line}: ${detail}`);
    }
  }
}

/** The stack of an error and that of its cause. */
function causes(error: Error): string {
  const stack = error.stack ?? error.message;
  return error.cause instanceof Error ? `${stack}\ncaused by ${error.cause.stack ?? error.cause.message}` : stack;
}

/** Responds to API requests with JSON problem details. */
@Catch()
export class ProblemFilter extends AdminExceptionFilter {
  constructor(reply: AdminReply) {
    super(reply);
  }

  protected override respond(response: unknown, problem: Problem): void {
    this.reply.problem(response, problem);
  }
}

/** Responds to requests for the dashboard and its files with an HTML error page. */
@Catch()
export class PageFilter extends AdminExceptionFilter {
  constructor(reply: AdminReply) {
    super(reply);
  }

  protected override respond(response: unknown, problem: Problem): void {
    this.reply.errorPage(response, problem.status, errorPage(problem));
  }
}
