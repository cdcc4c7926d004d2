import { randomUUID } from 'node:crypto';
import { type ServerResponse, STATUS_CODES } from 'node:http';
import { type ArgumentsHost, Catch, type ExceptionFilter, HttpException, Logger } from '@nestjs/common';
import { type FieldProblem, InvalidInputError } from './invalid-input.error.js';

/** An error response: RFC 9457 problem details, plus any invalid fields. */
interface Problem {
  readonly type: string;
  readonly title: string;
  readonly status: number;
  readonly detail: string;
  readonly code: string;
  readonly requestId: string;
  readonly fields?: readonly FieldProblem[];
}

/**
 * Turns every error into a problem response. Unexpected errors are logged, and their details hidden from the client.
 */
@Catch()
export class ProblemFilter implements ExceptionFilter {
  readonly #logger = new Logger('Shop');

  catch(error: unknown, host: ArgumentsHost): void {
    const response = host.switchToHttp().getResponse<ServerResponse>();
    const problem: Problem = { ...describe(error), requestId: randomUUID() };
    if (problem.status >= 500) this.#logger.error(`${problem.requestId}: ${textForLog(error)}`);
    // Abort a response that has already started, so that the client does not mistake it for a complete one.
    if (response.headersSent) response.destroy();
    else send(response, problem);
  }
}

function send(response: ServerResponse, problem: Problem): void {
  response.statusCode = problem.status;
  response.setHeader('Content-Type', 'application/problem+json; charset=utf-8');
  response.end(JSON.stringify(problem));
}

function describe(error: unknown): Omit<Problem, 'requestId'> {
  if (error instanceof InvalidInputError) {
    const detail = `${error.message}. Nothing was stored.`;
    return { ...problemBase(400), detail, code: 'INPUT_REFUSED', fields: error.fields };
  }
  if (error instanceof HttpException && error.getStatus() < 500) {
    return { ...problemBase(error.getStatus()), detail: error.message, code: 'REFUSED' };
  }
  const detail = 'The request failed. Search the server log for the requestId to see why.';
  return { ...problemBase(error instanceof HttpException ? error.getStatus() : 500), detail, code: 'FAILED' };
}

function problemBase(status: number) {
  return { type: 'about:blank', title: STATUS_CODES[status] ?? 'Error', status };
}

function textForLog(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
