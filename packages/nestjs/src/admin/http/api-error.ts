import { HoldfastError, type HoldfastErrorCode, type Problem } from '@holdfast/contract';
import {
  ChangedMeanwhileError,
  EmptyPlanError,
  OperatorError,
  type OperatorErrorCode,
} from '@holdfast/core/internal/operator';
import { HttpException } from '@nestjs/common';

/** The problem codes that originate in the admin module. */
export type ApiErrorCode =
  | 'INVALID_REQUEST'
  | 'ACCESS_CLOSED'
  | 'ACCESS_DENIED'
  | 'LOGIN_REQUIRED'
  | 'TOKEN_REQUIRED'
  | 'TOO_MANY_LOGINS'
  | 'ROLE_TOO_LOW'
  | 'CROSS_SITE_REQUEST'
  | 'NOT_JSON'
  | 'BODY_TOO_LARGE'
  | 'CLONE_OFF'
  | 'ENQUEUE_OFF'
  | 'NO_RESULT'
  | 'PLAN_INVALID'
  | 'TOO_MANY_REQUESTS'
  | 'TOO_MANY_STREAMS'
  | 'ROUTE_NOT_FOUND'
  | 'FILE_NOT_FOUND'
  | 'DASHBOARD_NOT_BUILT';

/** A rejected request. All fields, including the message, are sent to the client. */
export class ApiError extends Error {
  readonly status: number;
  readonly code: ApiErrorCode;
  readonly field: string | undefined;
  readonly retryAfterMs: number | undefined;

  constructor(status: number, code: ApiErrorCode, message: string, field?: string, retryAfterMs?: number) {
    super(message);
    this.name = 'ApiError';
    this.status = status;
    this.code = code;
    this.field = field;
    this.retryAfterMs = retryAfterMs;
  }
}

/** Exhaustive, so that a new error code does not compile until it has a status. */
const STATUS_OF: Record<OperatorErrorCode | HoldfastErrorCode, number> = {
  INVALID_REQUEST: 400,
  JOB_NOT_FOUND: 404,
  JOB_STATE: 409,
  CHANGED_MEANWHILE: 409,
  QUEUE_NOT_FOUND: 404,
  QUEUE_MISSPELLED: 400,
  GROUP_MISSPELLED: 400,
  OWN_QUEUE: 403,
  NOT_SUPPORTED: 501,
  FIELD_REDACTED: 400,
  FILTER_INVALID: 400,
  PLAN_EXPIRED: 410,
  OPERATION_NOT_FOUND: 404,
  OPERATION_OVER: 409,
  REQUEST_UNFINISHED: 409,
  INVALID_ARGUMENT: 400,
  INVALID_JOB: 400,
  REQUEST_MISMATCH: 409,
  PAYLOAD_NOT_JSON: 400,
  PAYLOAD_UNSUPPORTED: 400,
  UNDECODABLE_JOBS: 500,
  INVALID_PAYLOAD: 400,
  CURSOR_INVALID: 400,
  SCHEDULE_DECLARED: 409,
  SCHEDULE_NOT_FOUND: 404,
  FLOW_NOT_FOUND: 404,
  STORE_CLOSED: 503,
  STORE_FAILED: 503,
  STORE_FULL: 507,
  STORE_LOCKED: 503,
  STORE_READ_ONLY: 403,
  STORE_SEALED: 503,
  STORE_OPEN_FAILED: 503,
  LOG_CORRUPT: 503,
  SNAPSHOT_FAILED: 503,
  COMPACTION_FAILED: 503,
  MOVE_REFUSED: 409,
  MOVE_INTERRUPTED: 503,
  LOG_VERSION: 503,
  BACKUP_UNREACHABLE: 503,
  BACKUP_CONFLICT: 503,
  BACKUP_DAMAGED: 503,
  WORKER_CLOSED: 503,
  STEP_FAILED: 500,
  STEP_TIMEOUT: 500,
  STEP_USAGE: 500,
  UNRECOVERABLE: 500,
  RETRY_AFTER: 500,
  FLOW_RUNNING: 409,
  MAILBOX_FULL: 409,
  BATCH_SEALED: 500,
  BATCH_CANCELLED: 500,
  SNOOZE: 500,
  RATE_LIMITED: 500,
  CANCEL_JOB: 500,
  JOB_TIMEOUT: 500,
  JOB_NOT_COMPLETED: 500,
  RESULT_LOST: 500,
  HANDLER_ENDED: 500,
  JOB_ABORTED: 500,
  NO_HANDLER: 500,
  DUPLICATE_HANDLER: 500,
  OUTBOX_FAILED: 500,
  OUTBOX_ROW_REFUSED: 500,
  QUEUE_NOT_REGISTERED: 500,
  QUEUE_CONFLICT: 500,
  CONNECTION_NOT_FOUND: 500,
  SEVERAL_ROOTS: 500,
  STORE_TAKEN_OVER: 500,
};

const HINTS: Partial<Record<OperatorErrorCode, string>> = {
  QUEUE_MISSPELLED: 'If it is a new queue, add "allowNewQueue": true to the API request. Nothing was changed.',
  GROUP_MISSPELLED: 'If it is a new group, add "allowNewGroup": true to the API request. Nothing was changed.',
};
const THROTTLED =
  "The application's rate limiter rejected this request. In the decorators option of HoldfastAdminModule, raise the limit with Throttle(), or use SkipThrottle() if your guards and authorize check no password.";
const UNEXPECTED = 'Internal server error. Search the server log for this request id to find the cause.';

export type Explanation = Pick<Problem, 'status' | 'code' | 'detail' | 'field' | 'retryAfterMs' | 'current'>;

/** Converts any thrown value to what the client may see. Messages of unexpected errors are never included. */
export function explain(thrown: unknown): Explanation {
  if (thrown instanceof ApiError) {
    const { status, code, message, field, retryAfterMs } = thrown;
    return {
      ...{ status, code, detail: message },
      ...(field === undefined ? {} : { field }),
      ...(retryAfterMs === undefined ? {} : { retryAfterMs }),
    };
  }
  if (thrown instanceof OperatorError) {
    const { code, message, field } = thrown;
    const status = thrown instanceof EmptyPlanError ? 422 : STATUS_OF[code];
    const detail = code in HINTS ? `${message} ${HINTS[code]}` : message;
    const current = thrown instanceof ChangedMeanwhileError && { current: thrown.current };
    return { status, code, detail, ...(field === undefined ? {} : { field }), ...current };
  }
  if (thrown instanceof HoldfastError) {
    const status = STATUS_OF[thrown.code] ?? 500;
    return { status, code: thrown.code, detail: status === 500 ? UNEXPECTED : thrown.message };
  }
  if (thrown instanceof HttpException) {
    const status = thrown.getStatus();
    const detail = status === 429 ? `${THROTTLED} (${thrown.message})` : thrown.message;
    return { status, code: 'REFUSED_BY_APPLICATION', detail: status >= 500 ? UNEXPECTED : detail };
  }
  return { status: 500, code: 'INTERNAL', detail: UNEXPECTED };
}
