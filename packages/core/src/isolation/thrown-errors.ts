import {
  CancelJob,
  type JobAbortedError,
  RateLimited,
  RetryAfter,
  Snooze,
  UnrecoverableError,
} from '@holdfast/contract';
import { readOr } from '../errors/error-cause.js';
import { isCausedByAbort, isUnrecoverable, requestedDelayMs } from '../errors/handler-errors.js';
import { codesOf, fromJobError, toJobError } from '../errors/job-error.js';
import { errorProperties, keepProperties } from '../steps/handler/error-copies.js';
import { holdOf } from '../worker/outcomes/outcome.js';
import type { Thrown, ThrownClass } from './isolate-messages.js';

/** Converts any thrown value to plain data. Never throws. */
export function toThrown(thrown: unknown, aborted?: JobAbortedError): Thrown {
  if (isCausedByAbort(thrown, aborted)) return { kind: 'aborted' };
  const thrownClass = readOr<ThrownClass>({ kind: 'error' }, () => classOf(thrown));
  return { ...thrownClass, error: toJobError(thrown), codes: codesOf(thrown), properties: errorProperties(thrown) };
}

function classOf(thrown: unknown): ThrownClass {
  if (thrown instanceof Snooze) return { kind: 'snooze', delayMs: thrown.delayMs };
  const delayMs = requestedDelayMs(thrown);
  if (delayMs !== undefined) return { kind: 'retryAfter', delayMs };
  if (thrown instanceof RateLimited) return { kind: 'rateLimited', hold: holdOf(thrown) };
  if (thrown instanceof CancelJob) return { kind: 'cancelJob' };
  return { kind: isUnrecoverable(thrown) ? 'unrecoverable' : 'error' };
}

/** Rebuilds an error that the worker treats like the original. */
export function fromThrown(thrown: Thrown, aborted: unknown): unknown {
  if (thrown.kind === 'aborted') return aborted;
  const { error, codes, properties } = thrown;
  return keepProperties(fromJobError(error, codes, instanceOf(thrown)), error, properties);
}

function instanceOf(thrown: ThrownClass): Error {
  switch (thrown.kind) {
    case 'snooze':
      return new Snooze(thrown.delayMs);
    case 'retryAfter':
      return new RetryAfter(thrown.delayMs);
    case 'rateLimited': {
      const { forMs, ...options } = thrown.hold;
      return new RateLimited(forMs, options);
    }
    case 'cancelJob':
      return new CancelJob();
    case 'unrecoverable':
      return new UnrecoverableError('');
    default:
      return new Error('');
  }
}
