import { inspect } from 'node:util';
import { cutText } from '@holdfast/contract/rules';

/** Enough for what a system says; whoever needs more has the stack. */
const CAUSE_BYTES_MAX = 500;
const DEPTH_MAX = 10;
const AGGREGATED_MAX = 5;
export const UNREADABLE = '(cannot be read)';

/**
 * What made an error happen, in one line: the innermost of its causes, unless its own message says it already. A client of a network
 * mostly says no more than `fetch failed`. Never throws, whatever was thrown.
 */
export function innermostCause(thrown: unknown): string | undefined {
  return readOr(undefined, () => {
    const cause = causesOf(thrown, DEPTH_MAX).at(-1);
    const text = responseText(cause ?? thrown) || causeText(cause);
    return text === '' || messageOf(thrown as Error).includes(text) ? undefined : text;
  });
}

/**
 * The message of an error. Where that is empty, as in the `AggregateError` of a refused connection, it is made from the
 * aggregated errors, or else from the error's own properties.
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

/** The first few errors of an `AggregateError`, also of a library's own class of that name; otherwise none. */
export function aggregatedErrors(error: unknown): readonly unknown[] {
  return readOr([], () => {
    const { name, errors } = error as AggregateError;
    const isAggregate = error instanceof AggregateError || name === 'AggregateError';
    return isAggregate && Array.isArray(errors) ? errors.slice(0, AGGREGATED_MAX) : [];
  });
}

/** Any value as text: a plain object as JSON where possible, others as `console.log` shows them. Never throws. */
export function describeValue(value: unknown): string {
  return readOr(UNREADABLE, () => {
    if (typeof value !== 'object' || value === null || value instanceof Error) return String(value);
    const json: string | undefined = readOr(undefined, () => JSON.stringify(value));
    return json === undefined || json === '{}' ? inspect(value, { breakLength: Number.POSITIVE_INFINITY }) : json;
  });
}

/** From the outermost to the innermost, at most so many: they may go in a circle. */
export function causesOf(thrown: unknown, countMax: number): readonly unknown[] {
  const causes: unknown[] = [];
  let next = causeOf(thrown);
  while (next !== undefined && next !== null && causes.length < countMax) {
    causes.push(next);
    next = causeOf(next);
  }
  return causes;
}

/** Also one of another realm: under Jest, all that Node itself throws. */
export function isError(thrown: unknown): thrown is Error {
  return readOr(false, () => thrown instanceof Error || Object.prototype.toString.call(thrown) === '[object Error]');
}

/** Anything can be thrown, also what throws when it is looked at: a getter, a proxy. */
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
  const message = String(error.message);
  const parts = message.includes(code) ? [message] : [code, message];
  return parts.filter((part) => part !== '').join(': ') || String(error.name);
}

function oneLine(text: string): string {
  return cutText(text.split('\n', 1)[0]!, CAUSE_BYTES_MAX);
}
