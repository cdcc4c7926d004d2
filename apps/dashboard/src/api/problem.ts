import type { Problem } from '@holdfast/contract';
import { formatDuration } from '../format/time.js';

const TIMEOUT_CODE = 'ANSWER_LATE';
/** Not Implemented and Insufficient Storage: the 5xx statuses that guarantee that nothing was changed. */
const NOT_APPLIED_STATUSES: readonly number[] = [501, 507];
const MESSAGE_LENGTH_MAX = 300;
const CSRF_ADVICE =
  "If the application requires a CSRF token, exempt the dashboard's path from that check, as its guide shows in " +
  '“Under CSRF middleware”. This is safe, because Holdfast rejects cross-site requests itself.';

/** A request that changes something. The audit trail records its id. */
export interface SentAction {
  readonly id: string;
  /** In server time. */
  readonly sentAtMs: number;
}

/** A failed API request, with the server's problem details. `status` is 0 if there was no response. */
export class ApiProblem extends Error implements Problem {
  readonly type: string;
  readonly title: string;
  readonly status: number;
  readonly detail: string;
  readonly code: string;
  readonly requestId: string;
  readonly current: unknown;
  /** Absent if the request was only meant to read. */
  action: SentAction | undefined;

  constructor(problem: Problem) {
    super(problem.detail || problem.title);
    this.name = 'ApiProblem';
    this.type = problem.type;
    this.title = problem.title;
    this.status = problem.status;
    this.detail = problem.detail;
    this.code = problem.code;
    this.requestId = problem.requestId;
    this.current = problem.current;
  }

  /** Whether an immediate retry may succeed. Timeouts are not retried, because the user has already waited long. */
  get retryable(): boolean {
    return (this.status === 0 || this.status >= 500) && this.code !== TIMEOUT_CODE;
  }

  /**
   * Whether the action may have been applied anyway: the response was lost, or the server may have failed afterwards.
   */
  get outcomeUnknown(): boolean {
    return this.status === 0 || (this.status >= 500 && !NOT_APPLIED_STATUSES.includes(this.status));
  }

  get accessDenied(): boolean {
    return this.status === 401 || this.status === 403;
  }
}

/** Whether Holdfast has reported that something does not exist. A proxy's 404, as in a deployment, proves nothing. */
export function isNotFound(error: unknown): boolean {
  return error instanceof ApiProblem && error.status === 404 && error.code !== 'HTTP_404';
}

/** Whether the action was rejected because it would overwrite a change that the operator has not seen. */
export function isConflict(error: unknown): error is ApiProblem {
  return error instanceof ApiProblem && error.code === 'CHANGED_MEANWHILE';
}

/** The action that an error belongs to, if it may have been applied anyway. */
export function lostAction(error: unknown): SentAction | undefined {
  return error instanceof ApiProblem && error.outcomeUnknown ? error.action : undefined;
}

export function isAccessDenied(error: unknown): error is ApiProblem {
  return error instanceof ApiProblem && error.accessDenied;
}

/** Parses an error response, which may come from Holdfast, the application's middleware or a proxy. */
export async function parseProblem(response: Response, isAction: boolean): Promise<ApiProblem> {
  const { status } = response;
  const body = parseBody(await response.text().catch(() => ''));
  const fields: Partial<Record<keyof Problem, unknown>> = Object(body);
  const text = (value: unknown, fallback: string) => (typeof value === 'string' && value !== '' ? value : fallback);
  const detail = text(fields.detail, describeBody(status, body));
  const namesCsrf = /[cx]srf/i.test(detail);
  // Only Holdfast sends a request id. It never sees what middleware has rejected, but reports a guard's rejection.
  const mayBeCsrf =
    fields.requestId === undefined
      ? status === 403 || namesCsrf
      : fields.code === 'REFUSED_BY_APPLICATION' && namesCsrf;
  return new ApiProblem({
    type: text(fields.type, 'about:blank'),
    title: text(fields.title, response.statusText || `Status ${status}`),
    status,
    detail: isAction && mayBeCsrf ? `${asSentence(detail)} ${CSRF_ADVICE}` : detail,
    code: text(fields.code, `HTTP_${status}`),
    requestId: text(fields.requestId, ''),
    current: fields.current,
  });
}

/** Returns JSON as its value and plain text as it is. A web page has no message that can be picked out reliably. */
function parseBody(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return /^\s*</.test(text) ? undefined : text;
  }
}

/** Finds the message in a typical error body. Returns '' if there is none. */
function messageOf(body: unknown): string {
  if (typeof body === 'string') return body.trim();
  if (typeof body !== 'object' || body === null) return '';
  if (Array.isArray(body)) return body.map(messageOf).filter(Boolean).join('; ');
  const { message, error } = body as Record<string, unknown>;
  return messageOf(message) || messageOf(error);
}

function describeBody(status: number, body: unknown): string {
  const message = messageOf(body);
  if (message === '') return `The server returned status ${status} with no details.`;
  const shown = message.length > MESSAGE_LENGTH_MAX ? `${message.slice(0, MESSAGE_LENGTH_MAX)}…` : message;
  return `The server returned status ${status}: ${asSentence(shown)}`;
}

function asSentence(text: string): string {
  return /[.!?…]$/.test(text) ? text : `${text}.`;
}

/** The server could not be reached, or the response was truncated. */
export function unreachable(cause: unknown): ApiProblem {
  const problem = new ApiProblem({
    type: 'about:blank',
    title: 'No response',
    status: 0,
    detail: 'The server did not respond. It may be restarting, or the network may be down.',
    code: 'NO_ANSWER',
    requestId: '',
  });
  problem.cause = cause;
  return problem;
}

export function timedOut(waitedMs: number): ApiProblem {
  return new ApiProblem({
    type: 'about:blank',
    title: 'Request timed out',
    status: 0,
    detail: `The server did not respond within ${formatDuration(waitedMs)}. It may be overloaded, or a proxy may be buffering responses.`,
    code: TIMEOUT_CODE,
    requestId: '',
  });
}

/** Something other than the API responded, most likely a login page. */
export function sessionExpired(): ApiProblem {
  return new ApiProblem({
    type: 'about:blank',
    title: 'Sign in again',
    status: 401,
    detail:
      'The request was redirected or returned a web page, so your session has probably expired. Reload this page, ' +
      'or sign in from another tab to keep what you have typed.',
    code: 'SIGN_IN_AGAIN',
    requestId: '',
  });
}
