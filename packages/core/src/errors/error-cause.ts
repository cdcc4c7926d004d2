import { inspect } from 'node:util';
import { errorSummary } from '@holdfast/contract/internal';
import { cutText, STORE_LIMITS } from '@holdfast/contract/rules';

/** Enough for a system error message. The stack has the rest. */
const CAUSE_BYTES_MAX = 500;
const DEPTH_MAX = 10;
const AGGREGATED_MAX = 5;
/** Descriptions are truncated to at most this length before they are stored. */
const DESCRIBED_LENGTH = STORE_LIMITS.errorMessageBytesMax + STORE_LIMITS.errorStackBytesMax;
export const UNREADABLE = '(cannot be read)';

/**
 * Describes the innermost cause of an error in one line, since network clients often say no more than `fetch failed`.
 * Returns `undefined` if there is no cause or the message already contains it. Never throws.
 */
export function innermostCause(thrown: unknown): string | undefined {
  return readOr(undefined, () => {
    const cause = causesOf(thrown, DEPTH_MAX).at(-1);
    const text = responseText(cause ?? thrown) || causeText(cause);
    return text === '' || messageOf(thrown as Error).includes(text) ? undefined : text;
  });
}

/**
 * Returns the message of an error, followed by its aggregated errors if it has any. An empty message falls back to the
 * error's own properties.
 */
export function messageOf(error: Error): string {
  const message = String(error.message ?? '');
  const errors = aggregatedErrors(error).map((part) => (isError(part) ? withCode(part) : describeValue(part)));
  const details = [...new Set(errors.map(oneLine))].filter((text) => !message.includes(text)).join('; ');
  if (details !== '') return message === '' ? details : `${message}: ${details}`;
  if (message !== '') return message;
  const { name: _name, message: _message, ...properties }: Record<string, unknown> = { ...error };
  return Object.keys(properties).length === 0 ? '' : oneLine(describeValue(properties));
}

/** Returns the first few errors of an `AggregateError`, or of a library's own class of that name. */
export function aggregatedErrors(error: unknown): readonly unknown[] {
  return readOr([], () => {
    const { name, errors } = error as AggregateError;
    const isAggregate = error instanceof AggregateError || name === 'AggregateError';
    return isAggregate && Array.isArray(errors) ? errors.slice(0, AGGREGATED_MAX) : [];
  });
}

/** Formats any value as JSON where possible, and otherwise like `console.log`. Never throws. */
export function describeValue(value: unknown): string {
  return readOr(UNREADABLE, () => {
    if (typeof value !== 'object' || value === null || value instanceof Error) return String(value);
    const json: string | undefined = readOr(undefined, () => leadingJson(value));
    return json === undefined || json === '{}' ? inspect(value, { breakLength: Number.POSITIVE_INFINITY }) : json;
  });
}

/** Returns JSON whose first `DESCRIBED_LENGTH` characters are those of `JSON.stringify`, without encoding the rest. */
function leadingJson(value: object): string {
  let left = DESCRIBED_LENGTH;
  return JSON.stringify(value, (_key, part: unknown) => {
    if (left < 0 || part === undefined || typeof part === 'function' || typeof part === 'symbol') return undefined;
    const isLong = (typeof part === 'string' || Array.isArray(part)) && part.length > left + 1;
    const kept = isLong ? part.slice(0, left + 1) : part;
    left -= typeof kept === 'string' ? kept.length + 1 : 1;
    return kept;
  });
}

/** Returns the chain of causes, outermost first. The limit guards against cycles. */
export function causesOf(thrown: unknown, countMax: number): readonly unknown[] {
  const causes: unknown[] = [];
  let next = causeOf(thrown);
  while (next !== undefined && next !== null && causes.length < countMax) {
    causes.push(next);
    next = causeOf(next);
  }
  return causes;
}

/** Also recognises errors from another realm, such as Node's own errors under Jest. */
export function isError(thrown: unknown): thrown is Error {
  return readOr(false, () => thrown instanceof Error || Object.prototype.toString.call(thrown) === '[object Error]');
}

/** Returns `otherwise` if `read` throws. A thrown value may be a proxy or have getters that throw. */
export function readOr<Value>(otherwise: Value, read: () => Value): Value {
  try {
    return read();
  } catch {
    return otherwise;
  }
}

function causeOf(thrown: unknown): unknown {
  return isError(thrown) ? readOr(undefined, () => thrown.cause) : undefined;
}

/** The message of a Nest `HttpException` with an object response is generic (`Bad Request Exception`). */
function responseText(error: unknown): string {
  if (!isError(error) || !('getResponse' in error) || typeof error.getResponse !== 'function') return '';
  const response: unknown = error.getResponse();
  if (typeof response !== 'object' || response === null) return '';
  const message = 'message' in response ? response.message : undefined;
  if (typeof message === 'string') return '';
  return oneLine(Array.isArray(message) ? message.map(describeValue).join('; ') : describeValue(response));
}

function causeText(cause: unknown): string {
  if (cause === undefined) return '';
  if (!isError(cause)) return oneLine(describeValue(cause));
  return oneLine(aggregatedErrors(cause).length > 0 ? messageOf(cause) : withCode(cause));
}

/** The message of an error, after its code unless the message contains it. */
function withCode(error: Error): string {
  const code = 'code' in error && typeof error.code === 'string' ? error.code : '';
  const message = errorSummary(String(error.message));
  const parts = message.includes(code) ? [message] : [code, message];
  return parts.filter((part) => part !== '').join(': ') || String(error.name);
}

function oneLine(text: string): string {
  return cutText(errorSummary(text), CAUSE_BYTES_MAX);
}

/** Wraps a thrown value that is not an error. */
export function asError(thrown: unknown): Error {
  return isError(thrown) ? thrown : new Error(describeValue(thrown), { cause: thrown });
}
