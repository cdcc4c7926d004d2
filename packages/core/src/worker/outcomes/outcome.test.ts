import { runInNewContext } from 'node:vm';
import { JobAbortedError, JobTimeoutError, RetryAfter, UnrecoverableError } from '@holdfast/contract';
import { errorKind } from '@holdfast/contract/internal';
import { describe, expect, it } from 'vitest';
import { toJobError } from '../../errors/job-error.js';
import { fromThrown, toThrown } from '../../isolation/thrown-errors.js';
import { decideRetry } from '../retries/decide-retry.js';
import { endingOfThrow } from './outcome.js';

const throwOnRead = (): never => {
  throw new Error('unreadable');
};
const errorWith = (descriptors: PropertyDescriptorMap): Error => Object.defineProperties(new Error('x'), descriptors);
const revoked = Proxy.revocable({}, {});
revoked.revoke();
const noText: unknown = Object.create(null);

/** Thrown values, labelled by the part that cannot be read. */
const UNREADABLE: [string, unknown][] = [
  ['message', errorWith({ message: { get: throwOnRead } })],
  ['name', errorWith({ name: { get: throwOnRead } })],
  ['stack', errorWith({ stack: { get: throwOnRead } })],
  ['cause', errorWith({ cause: { get: throwOnRead } })],
  ['constructor', errorWith({ constructor: { value: undefined } })],
  ['a symbol as the class name', errorWith({ constructor: { value: { name: Symbol('name') } } })],
  ['a symbol for a message', errorWith({ message: { value: Symbol('message') } })],
  ['a message without toString', errorWith({ message: { value: noText } })],
  ['a stack without toString', errorWith({ stack: { value: noText } })],
  ['a cause without a prototype', errorWith({ cause: { value: new Proxy({}, { getPrototypeOf: throwOnRead }) } })],
  ['every property', new Proxy(new Error('x'), { get: throwOnRead, getPrototypeOf: throwOnRead })],
  ['a revoked proxy', revoked.proxy],
  ['toJSON that returns undefined', { toJSON: () => undefined }],
  [
    'neither toJSON nor toString works',
    {
      toJSON: throwOnRead,
      get [Symbol.toStringTag]() {
        return throwOnRead();
      },
    },
  ],
];

/** The outcome of an attempt of job-1 with a time limit of one second. */
function endOf(thrown: unknown, aborted?: JobAbortedError) {
  const job = { id: 'job-1', attempt: 1, maxAttempts: 2 };
  const ending = endingOfThrow(thrown, aborted, { job, timeoutMs: 1000 });
  if (ending.kind !== 'failed') return ending;
  const run = { leased: job, eventJob: job, stepEndBehind() {} };
  const throttle = { retry: (_, decision) => decision };
  const parts = { retryOnError: true, retriesError: () => true, retryLimits: { mayLimit() {} }, throttle };
  const { endedBy, retryInMs } = decideRetry(run, ending, parts);
  return { ...ending, next: endedBy ? 'dead' : retryInMs === undefined ? 'backoff' : { retryInMs } };
}

describe('a thrown value', () => {
  const shutdown = new JobAbortedError('job-1', 'shutdown');
  const abortError = Object.assign(new Error('This operation was aborted'), { name: 'AbortError' });

  it('fails with backoff, or dead for an UnrecoverableError', () => {
    expect(endOf(new Error('x'))).toMatchObject({ kind: 'failed', next: 'backoff' });
    expect(endOf(new UnrecoverableError('x'))).toMatchObject({ kind: 'failed', next: 'dead' });
  });

  it('recognises an UnrecoverableError from another library or package copy by its name', () => {
    class Foreign extends Error {
      override readonly name = 'UnrecoverableError';
    }
    for (const thrown of [new Foreign('x'), { name: 'UnrecoverableError', message: 'x' }]) {
      expect(thrown).not.toBeInstanceOf(UnrecoverableError);
      expect(endOf(thrown)).toMatchObject({ kind: 'failed', next: 'dead' });
    }
    expect(endOf('UnrecoverableError')).toMatchObject({ next: 'backoff' });
    expect(endOf(null)).toMatchObject({ next: 'backoff' });
  });

  it.each([shutdown, new Error('x', { cause: shutdown }), abortError])(
    'releases a job that stopped for a shutdown: %s',
    (thrown) => {
      expect(endOf(thrown, shutdown)).toEqual({ kind: 'released' });
    },
  );

  it.each([
    ['axios', Object.assign(new Error('canceled'), { name: 'CanceledError', code: 'ERR_CANCELED' })],
    ['a client that wraps it', new Error('no rates', { cause: abortError })],
    ['two wrapping errors', new Error('no price', { cause: new Error('no rates', { cause: shutdown }) })],
    ['Node under Jest', runInNewContext("Object.assign(new Error('aborted'), { name: 'AbortError' })")],
  ])('recognises an abort error from %s, but only after an abort', (_, thrown) => {
    expect(endOf(thrown, shutdown)).toEqual({ kind: 'released' });
    expect(endOf(thrown)).toMatchObject({ kind: 'failed', next: 'backoff' });
  });

  it('respects an UnrecoverableError that wraps the abort', () => {
    const thrown = new UnrecoverableError('may be paid already', { cause: shutdown });
    expect(endOf(thrown, shutdown)).toMatchObject({ kind: 'failed', next: 'dead' });
  });

  it.each([JobTimeoutError, Error])('reports a timeout only if the abort caused the error: %s', (calls) => {
    const timeout = new JobAbortedError('job-1', 'timeout');
    const thrown = calls === Error ? new Error('disk full') : timeout;
    expect(endOf(thrown, timeout)).toMatchObject({ kind: 'failed', thrown: expect.any(calls), next: 'backoff' });
    expect(endOf(new Error('x'), timeout)).not.toMatchObject({ thrown: expect.any(JobTimeoutError) });
  });

  it('fails on an unrelated error after a timeout, and on an AbortError without an abort', () => {
    const thrown = new Error('disk full');
    expect(endOf(thrown, new JobAbortedError('job-1', 'timeout'))).toMatchObject({ kind: 'failed', thrown });
    expect(endOf(abortError).kind).toBe('failed');
  });
});

describe('toJobError', () => {
  it('uses the class name when the error does not set its own', () => {
    class MailRefused extends Error {}
    expect(toJobError(new MailRefused('550')).class).toBe('MailRefused');
    expect(toJobError(new TypeError('x')).class).toBe('TypeError');
    expect(toJobError(Object.assign(new Error('x'), { name: 'Custom' })).class).toBe('Custom');
  });

  it('keeps the causes in the stack', () => {
    const rejected = Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' });
    const { stack } = toJobError(new TypeError('fetch failed', { cause: new Error('socket', { cause: rejected }) }));
    expect(stack).toMatch(/fetch failed[\s\S]*caused by Error: socket[\s\S]*caused by Error: connect ECONNREFUSED/);
  });

  it('names the innermost cause in the message, within its limit', () => {
    const messageOf = (message: string, cause: unknown) => toJobError(new TypeError(message, { cause })).message;
    const rejected = Object.assign(new Error('connect ECONNREFUSED 127.0.0.1:1'), { code: 'ECONNREFUSED' });
    expect(messageOf('fetch failed', rejected)).toBe('fetch failed (caused by connect ECONNREFUSED 127.0.0.1:1)');
    expect(messageOf('fetch failed', new Error('socket', { cause: rejected }))).toMatch(/caused by connect ECONN/);
    const silent = Object.assign(new AggregateError([rejected]), { code: 'ECONNREFUSED' });
    expect(messageOf('fetch failed', silent)).toBe('fetch failed (caused by connect ECONNREFUSED 127.0.0.1:1)');
    const reset = Object.assign(new Error('other side closed'), { code: 'UND_ERR_SOCKET' });
    expect(messageOf('fetch failed', reset)).toBe('fetch failed (caused by UND_ERR_SOCKET: other side closed)');
    expect(messageOf('no mail: out of paper', new Error('out of paper'))).toBe('no mail: out of paper');
    const long = messageOf('€'.repeat(10_000), new Error('x'.repeat(10_000)));
    expect(long).toMatch(/€ \(caused by x{500}\)$/);
    expect(Buffer.byteLength(long)).toBeLessThanOrEqual(8192);
  });

  it('lists the errors of an AggregateError, whose own message may be empty', () => {
    const errors = ['::1', '127.0.0.1', '127.0.0.1'].map((host) => new Error(`connect ECONNREFUSED ${host}:5432`));
    const { message, stack } = toJobError(Object.assign(new AggregateError(errors), { code: 'ECONNREFUSED' }));
    expect(message).toBe('connect ECONNREFUSED ::1:5432; connect ECONNREFUSED 127.0.0.1:5432');
    expect(stack).toContain(`caused by ${errors[0]!.stack}`);
    expect(toJobError(new AggregateError([new Error('a'), 'b'], 'All promises were rejected')).message).toBe(
      'All promises were rejected: a; b',
    );
  });

  describe('after a failed disposal', () => {
    /** Returns what a block throws whose resources fail to be disposed of with these errors, after its own. */
    function suppressing(first: unknown, ...disposals: unknown[]): unknown {
      try {
        using resources = new DisposableStack();
        for (const error of disposals.toReversed()) {
          resources.defer(() => {
            throw error;
          });
        }
        throw first;
      } catch (error) {
        return error;
      }
    }
    const declined = Object.assign(new Error('declined'), { code: 'E_CARD', status: 402 });
    const closed = new Error('closed');

    it('stores each error once, and starts with the first', () => {
      const errors = [declined, closed, new Error('unlocked')];
      const { message, stack, code, status } = toJobError(suppressing(...errors));
      expect(message).toBe('E_CARD: declined; then a disposal failed: closed; unlocked');
      for (const error of errors) expect(stack!.split(`caused by ${error.stack}`)).toHaveLength(2);
      expect({ code, status }).toEqual({ code: 'E_CARD', status: 402 });
    });

    it('keeps the cause of the first error, however many disposals fail', () => {
      const first = new TypeError('fetch failed', { cause: new Error('socket hang up') });
      const { message, stack } = toJobError(suppressing(first, ...Array(50).fill(closed)));
      expect(message).toBe('fetch failed; then a disposal failed: closed (caused by socket hang up)');
      expect(stack).toContain('caused by Error: socket hang up');
    });

    it('names both errors if another one wraps them', () => {
      const both = suppressing(new Error('declined'), closed);
      for (const wrapper of [new Error('no order', { cause: both }), new AggregateError([both])])
        expect(toJobError(wrapper).message).toContain('declined; then a disposal failed: closed');
    });

    it("accepts a compiler's own error, values that are not errors, and a cycle", () => {
      const compiled = Object.assign(new Error('An error was suppressed'), { name: 'SuppressedError', error: closed });
      expect(toJobError(Object.assign(compiled, { suppressed: 42 })).message).toBe(
        '42; then a disposal failed: closed',
      );
      expect(toJobError(Object.assign(compiled, { suppressed: compiled })).message).toContain('closed');
    });

    it.each([
      [new UnrecoverableError('declined'), 'dead'],
      [new RetryAfter(5000), { retryInMs: 5000 }],
      [declined, 'backoff'],
    ])('lets the first error, %s, decide the retry', (first, next) => {
      const thrown = suppressing(first, closed);
      expect(endOf(thrown)).toEqual({ kind: 'failed', thrown, next });
      expect(endOf(fromThrown(toThrown(thrown), undefined))).toMatchObject({ next });
    });
  });

  it.each([
    ['its properties', Object.assign(new Error(), { code: 'E_QUOTA', status: 429 }), '{"code":"E_QUOTA","status":429}'],
    [
      'a cause that is an object',
      new Error('no mail', { cause: { status: 550 } }),
      'no mail (caused by {"status":550})',
    ],
    [
      'the response of an HttpException',
      Object.assign(new Error('Http Exception'), { getResponse: () => ({ reason: 'card declined' }) }),
      'Http Exception (caused by {"reason":"card declined"})',
    ],
  ])('completes an uninformative message with %s', (_, thrown, message) => {
    expect(toJobError(thrown).message).toBe(message);
  });

  it.each([
    ['Axios', { code: 'ERR_BAD_RESPONSE', response: { status: 503 } }, '(status 503, code ERR_BAD_RESPONSE)'],
    ['an HttpException', { status: 404, response: 'failed' }, '(status 404)'],
    ['pg', { code: '23505' }, '(code 23505)'],
    ['gRPC', { code: 14 }, '(code 14)'],
    ['a cause', { cause: Object.assign(new Error('failed'), { statusCode: 429 }) }, '(status 429)'],
    ['an error whose stack is cut', { status: 500, stack: 'x'.repeat(10_000) }, '(status 500)'],
  ])('groups by the code properties of %s without changing the message', (_, properties, suffix) => {
    const error = toJobError(Object.assign(new Error('failed'), properties));
    expect(error.message).toBe('failed');
    expect(errorKind(error).message).toBe(`failed ${suffix}`);
  });

  it('ignores a code property that may be an id, and the codes of its own errors', () => {
    expect(errorKind(toJobError(Object.assign(new Error('failed'), { code: '482913' }))).message).toBe('failed');
    expect(errorKind(toJobError(new UnrecoverableError('failed'))).message).toBe('failed');
  });

  it('handles circular causes', () => {
    const error = new Error('round');
    error.cause = error;
    expect(toJobError(error).stack?.match(/caused by/g)).toHaveLength(3);
  });

  it.each([
    ['a string', 'out of paper', { class: 'string', message: 'out of paper' }],
    ['null', null, { class: 'null', message: 'null' }],
    ['undefined', undefined, { class: 'undefined', message: 'undefined' }],
    ['an object', { code: 7 }, { class: 'object', message: '{"code":7}' }],
    ['an object that is not JSON', { big: 1n }, { class: 'object', message: '{ big: 1n }' }],
    ['a Map', new Map([['code', 7]]), { class: 'object', message: "Map(1) { 'code' => 7 }" }],
  ])('describes %s', (_, thrown, expected) => {
    expect(toJobError(thrown)).toEqual({ ...expected, origin: 'handler' });
  });

  it.each(UNREADABLE)('still fails the attempt when the error cannot be read: %s', (_, thrown) => {
    const error = toJobError(thrown);
    expect(error).toMatchObject({ class: expect.stringMatching(/./), message: expect.any(String) });
    expect(endOf(thrown, new JobAbortedError('job-1', 'timeout')).kind).toBe('failed');
  });

  it("truncates to the store's limits without splitting a character", () => {
    const { message, stack } = toJobError(new Error('€'.repeat(10_000)));
    expect(Buffer.byteLength(message)).toBe(8190);
    expect(message).toBe('€'.repeat(2730));
    expect(Buffer.byteLength(stack ?? '')).toBeLessThanOrEqual(8192);
  });
});

it("keeps the class and message of an error from another realm, such as Node's under Jest", () => {
  const thrown: unknown = runInNewContext("new RangeError('too far')");
  expect(toJobError(thrown)).toMatchObject({ class: 'RangeError', message: 'too far' });
});
