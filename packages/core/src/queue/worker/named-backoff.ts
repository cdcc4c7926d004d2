import { inspect } from 'node:util';
import { type FailItem, InvalidArgumentError } from '@holdfast/contract';
import { LIMITS } from '../../limits.js';
import type { JobFacts } from './worker-events.js';

/**
 * Returns the delay in milliseconds before the next attempt. It is called once for each failure. A negative delay means
 * none, and fractions are rounded up. If the function throws or returns an invalid delay, the worker emits an `error`
 * event and the job falls back to exponential backoff.
 */
export type BackoffFunction = (attempt: number, error: unknown, job: JobFacts) => number;

/** Backoff functions by name. A job selects one with `backoff: { kind: 'named', name }`. */
export type Backoffs = Readonly<Record<string, BackoffFunction>>;

/**
 * Computes the retry delay of a job with a named backoff.
 * @throws InvalidArgumentError, or whatever the function throws
 */
export function namedDelay(job: JobFacts, error: unknown, backoffs: Backoffs): FailItem['then'] & object {
  const name = String(job.backoffName);
  const wait = Object.hasOwn(backoffs, name) ? backoffs[name] : undefined;
  if (wait === undefined) {
    const known = Object.keys(backoffs);
    const allowed = known.length === 0 ? "a name in the worker's `backoffs` option" : `one of ${known.join(', ')}`;
    throw new InvalidArgumentError(`backoff of job ${job.id}`, name, allowed);
  }
  const retryInMs = wait(job.attempt, error, job);
  if (Number.isFinite(retryInMs) && retryInMs <= LIMITS.delayMsMax) return { retryInMs: Math.max(0, retryInMs) };
  throw new InvalidArgumentError(
    `backoffs.${name}`,
    `backoffs.${name} returned ${inspect(retryInMs, { depth: -1 })}, ` +
      `but must return a delay from 0 to ${LIMITS.delayMsMax} milliseconds.`,
  );
}
