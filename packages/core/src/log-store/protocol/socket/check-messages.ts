import type { ProcessIdentity, Takeover } from '@holdfast/contract';
import { ProtocolError } from './protocol-error.js';
import { type Control, type Hello, type Resumption, SOCKET_LIMITS } from './socket-messages.js';

/** A call whose method and arguments have not been validated yet. */
export interface UncheckedCall {
  readonly call: number;
  readonly method: string;
  readonly args: unknown;
  readonly weight: number;
}

/** A session's name is also the name of a file. */
const SESSION_NAME = /^[\w-]{1,64}$/;
const TEXT_LENGTH_MAX = 255;

/** @throws ProtocolError */
export function checkedHello(message: unknown): Hello {
  const { versions, secret, session, process, isTool, knowsFacts, sinceMs, storeTag, resumes } = fieldsOf(
    message,
    'hello',
  );
  if (typeof session !== 'string' || !SESSION_NAME.test(session)) throw invalid('session');
  return {
    versions: integers(versions, 'versions'),
    secret: secret === undefined ? undefined : text(secret, 'secret'),
    session,
    process: identity(process),
    isTool: isTool === true,
    knowsFacts: knowsFacts === true,
    sinceMs: integer(sinceMs, 'sinceMs'),
    storeTag: storeTag === undefined ? undefined : text(storeTag, 'storeTag'),
    resumes: resumes === undefined ? undefined : resumption(resumes),
  };
}

/** @throws ProtocolError */
export function checkedCallOrControl(message: unknown): UncheckedCall | Control {
  const { call, method, args, weight, confirmed, cancels, pong, received } = fieldsOf(message, 'body');
  if (call !== undefined) {
    if (call === 0) throw invalid('call');
    return { call: integer(call, 'call'), method: text(method, 'method'), args, weight: integer(weight, 'weight') };
  }
  return {
    confirmed: confirmed === undefined ? undefined : integers(confirmed, 'confirmed'),
    cancels: cancels === undefined ? undefined : integers(cancels, 'cancels'),
    pong: pong === undefined ? undefined : integer(pong, 'pong'),
    received: received === undefined ? undefined : integer(received, 'received'),
  };
}

function resumption(value: unknown): Resumption {
  const { unanswered, previousOwner, lostAtMs, takeovers } = fieldsOf(value, 'resumes');
  if (!Array.isArray(takeovers)) throw invalid('takeovers');
  return {
    unanswered: integers(unanswered, 'unanswered'),
    previousOwner: identity(previousOwner),
    lostAtMs: integer(lostAtMs, 'lostAtMs'),
    takeovers: takeovers.slice(0, SOCKET_LIMITS.takeoversKept).map(takeover),
  };
}

function takeover(value: unknown): Takeover {
  const { atMs, from, to, cause, tookMs } = fieldsOf(value, 'takeover');
  return {
    atMs: integer(atMs, 'atMs'),
    from: identity(from),
    to: identity(to),
    cause: cause === 'closed' ? cause : 'crashed',
    tookMs: integer(tookMs, 'tookMs'),
  };
}

function identity(value: unknown): ProcessIdentity {
  const { pid, host } = fieldsOf(value, 'process');
  return { pid: integer(pid, 'pid'), host: text(host, 'host') };
}

function fieldsOf(value: unknown, field: string): Readonly<Record<string, unknown>> {
  if (typeof value !== 'object' || value === null) throw invalid(field);
  return value as Record<string, unknown>;
}

function integers(value: unknown, field: string): number[] {
  if (!Array.isArray(value)) throw invalid(field);
  return value.map((element) => integer(element, field));
}

function integer(value: unknown, field: string): number {
  if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < 0) throw invalid(field);
  return value;
}

function text(value: unknown, field: string): string {
  if (typeof value !== 'string' || value.length > TEXT_LENGTH_MAX) throw invalid(field);
  return value;
}

function invalid(field: string): ProtocolError {
  return new ProtocolError(`a message has an invalid ${field}`);
}
