import {
  CancelJob,
  type JobAbortedError,
  type JobError,
  RateLimited,
  RetryAfter,
  Snooze,
  UnrecoverableError,
} from '@holdfast/contract';
import { readOr } from '../errors/error-cause.js';
import { isCausedByAbort, isUnrecoverable } from '../errors/handler-errors.js';
import { toJobError } from '../errors/job-error.js';
import { holdOf } from '../worker/outcome.js';
import type { Thrown } from './isolate-messages.js';

/** Converts any thrown value to plain data. Never throws. */
export function toThrown(thrown: unknown, aborted?: JobAbortedError): Thrown {
  if (isCausedByAbort(thrown, aborted)) return { kind: 'aborted' };
  const error = toJobError(thrown);
  return readOr({ kind: 'error', error }, () => ofClass(thrown, error));
}

function ofClass(thrown: unknown, error: JobError): Thrown {
  if (thrown instanceof Snooze) return { kind: 'snooze', error, delayMs: thrown.delayMs };
  if (thrown instanceof RetryAfter) return { kind: 'retryAfter', error, delayMs: thrown.delayMs };
  if (thrown instanceof RateLimited) return { kind: 'rateLimited', error, hold: holdOf(thrown) };
  if (thrown instanceof CancelJob) return { kind: 'cancelJob', error };
  if (isUnrecoverable(thrown)) return { kind: 'unrecoverable', error };
  return { kind: 'error', error };
}

/** Rebuilds an error that the worker treats like the original. */
export function fromThrown(thrown: Thrown, aborted: unknown): unknown {
  switch (thrown.kind) {
    case 'aborted':
      return aborted;
    case 'snooze':
      return named(new Snooze(thrown.delayMs), thrown.error);
    case 'retryAfter':
      return named(new RetryAfter(thrown.delayMs), thrown.error);
    case 'rateLimited': {
      const { forMs, ...options } = thrown.hold;
      return named(new RateLimited(forMs, options), thrown.error);
    }
    case 'cancelJob':
      return named(new CancelJob(), thrown.error);
    case 'unrecoverable':
      return named(new UnrecoverableError(thrown.error.message), thrown.error);
    default:
      return named(new Error(thrown.error.message), thrown.error);
  }
}

/** Restores the original class name, message and stack. The stack already includes the causes. */
function named<Kind extends Error>(error: Kind, { class: name, message, stack }: JobError): Kind {
  return Object.assign(error, { name, message, stack: stack ?? `${name}: ${message}` });
}
