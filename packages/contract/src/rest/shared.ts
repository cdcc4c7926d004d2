/** A `viewer` can read, an `operator` can also act on jobs and queues, and an `admin` can do everything. */
export type AdminRole = 'viewer' | 'operator' | 'admin';

/** Every response includes the server's time, so that ages and countdowns do not depend on the browser's clock. */
export interface ServerTime {
  readonly serverTimeMs: number;
}

/**
 * The body of every error response: RFC 9457 problem details, with a stable code and a request id that also appears in
 * the server's log.
 */
export interface Problem {
  readonly type: string;
  readonly title: string;
  readonly status: number;
  readonly detail: string;
  readonly code: string;
  readonly requestId: string;
  /** The invalid query parameter or body field of a 400 response, such as `limit` or `ids.3`. */
  readonly field?: string;
  /** How long to wait before retrying, in a 429 response. */
  readonly retryAfterMs?: number;
  /** With `CHANGED_MEANWHILE`: what is stored now. To apply the action anyway, send this as `expected`. */
  readonly current?: unknown;
}

/** A payload or result as text. Binary data is base64-encoded. */
export interface PayloadText {
  readonly encoding: 'text' | 'base64';
  readonly text: string;
  /** The size of the complete payload, even if `text` is truncated. */
  readonly bytes: number;
  readonly truncated: boolean;
  /** Whether part of the text was replaced by `[redacted]`. */
  readonly redacted?: boolean;
}
