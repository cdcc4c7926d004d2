import { inspect } from 'node:util';
import { cutText, errorSummary, STORE_LIMITS } from '@holdfast/contract/internal';

/** Enough for a system error message. The stack has the rest. */
const CAUSE_BYTES_MAX = 500;
const DEPTH_MAX = 10;
const AGGREGATED_MAX = 5;
/** Each resource whose disposal fails adds a level. The limit guards against cycles. */
const DISPOSALS_MAX = 1000;
/** Descriptions are truncated to at most this length before they are stored. */
const DESCRIBED_LENGTH = STORE_LIMITS.errorMessageBytesMax + STORE_LIMITS.errorStackBytesMax;
export const UNREADABLE = '(cannot be read)';

/**
 * Describes the innermost cause of an error in one line, since network clients often say no more than `fetch failed`.
 * Returns `undefined` if there is no cause or the message already contains it. Never throws.
 */
export function innermostCause(thrown: unknown): string | undefined {
  return readOr(undefined, () => {
    const causes = causesOf(thrown, DEPTH_MAX);
    const cause = causes.find(isSuppressedError) ?? causes.at(-1);
    const text = responseText(cause ?? thrown) || causeText(cause);
    return text === '' || messageOf(thrown as Error).includes(text) ? undefined : text;
  });
}

/**
 * Returns the message of an error, followed by its aggregated errors if it has any. An empty message falls back to the
 * error's own properties.
 */
export function messageOf(error: Error): string {
  const errors = [...new Set(aggregatedErrors(error).map((part) => oneLine(partText(part))))];
  // Its own message says only that an error was suppressed.
  if (isSuppressedError(error) && errors.length > 0)
    return `${errors[0]}; then a disposal failed: ${errors.slice(1).join('; ') || errors[0]}`;
  const message = String(error.message ?? '');
  const details = errors.filter((text) => !message.includes(text)).join('; ');
  if (details !== '') return message === '' ? details : `${message}: ${details}`;
  if (message !== '') return message;
  const { name: _name, message: _message, ...properties }: Record<string, unknown> = { ...error };
  return Object.keys(properties).length === 0 ? '' : oneLine(describeValue(properties));
}

/** Returns the first few errors of an `AggregateError` or a `SuppressedError`, or of another class with such a name. */
export function aggregatedErrors(error: unknown): readonly unknown[] {
  return readOr([], () => {
    if (isSuppressedError(error)) return unwrapSuppressed(error).slice(0, AGGREGATED_MAX);
    const { name, errors } = error as AggregateError;
    const isAggregate = error instanceof AggregateError || name === 'AggregateError';
    return isAggregate && Array.isArray(errors) ? errors.slice(0, AGGREGATED_MAX) : [];
  });
}

/** Returns the error that ended a block with `using`, even if a disposal has failed since. Never throws. */
export function firstError(thrown: unknown): unknown {
  return readOr(thrown, () => unwrapSuppressed(thrown)[0]);
}

/** By name, because a compiler that targets an older language version creates its own error. */
function isSuppressedError(thrown: unknown): thrown is SuppressedError {
  return isError(thrown) && thrown.name === 'SuppressedError' && 'suppressed' in thrown;
}

/** Lists the errors inside nested `SuppressedError`s, in the order in which they were thrown. */
function unwrapSuppressed(thrown: unknown): unknown[] {
  const errors = [thrown];
  for (let count = 0, index = 0; count < DISPOSALS_MAX && index < errors.length; count++) {
    const error = errors[index];
    if (isSuppressedError(error)) errors.splice(index, 1, error.suppressed, error.error);
    else index++;
  }
  return errors.filter((error) => !isSuppressedError(error));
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
  return readOr(false, () => thrown instanceof Error || Error.isError(thrown));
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
  if (!isError(thrown)) return undefined;
  return readOr(undefined, () => (isSuppressedError(thrown) ? firstError(thrown) : thrown.cause));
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
  return oneLine(aggregatedErrors(cause).length > 0 ? messageOf(cause as Error) : partText(cause));
}

function partText(part: unknown): string {
  if (!isError(part)) return describeValue(part);
  return isSuppressedError(part) ? messageOf(part) : withCode(part);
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
