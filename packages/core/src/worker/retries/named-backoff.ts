import { DEFAULT_BACKOFF, invalidValue, oneOf, STORE_LIMITS } from '@holdfast/contract/internal';
import type { JobFacts } from '../worker-events.js';

/**
 * Returns the delay in milliseconds before the next attempt. It is called once for each failure. A negative delay means
 * none, and fractions are rounded up. If the function throws or returns an invalid delay, the worker emits an `error`
 * event and the job falls back to exponential backoff.
 */
export type BackoffFunction = (attempt: number, error: unknown, job: JobFacts) => number;

/** Backoff functions by name. A job selects one with `backoff: { kind: 'named', name }`. */
export type Backoffs = Readonly<Record<string, BackoffFunction>>;

/** Clients of a gateway choose their own delays, so a lost lease has none. A worker's handler still backs off. */
export const GATEWAY_BACKOFF = { kind: 'named', name: 'holdfast.gateway', baseMs: 0, jitter: 'none' } as const;

/**
 * Computes the retry delay of a job or step with a named backoff.
 * @throws InvalidArgumentError, or whatever the function throws
 */
export function namedDelayMs(backoffs: Backoffs, name: string, attempt: number, error: unknown, job: JobFacts): number {
  if (name === GATEWAY_BACKOFF.name)
    return Math.min(DEFAULT_BACKOFF.baseMs * 2 ** (attempt - 1), DEFAULT_BACKOFF.maxMs);
  const wait = Object.hasOwn(backoffs, name) ? backoffs[name] : undefined;
  if (wait === undefined) {
    const known = Object.keys(backoffs);
    const allowed = known.length === 0 ? "a name in the worker's `backoffs` option" : oneOf(known);
    throw invalidValue(
      { argument: `backoff of job ${job.id}`, owner: `Job ${job.id}`, path: 'backoff.name' },
      name,
      allowed,
    );
  }
  const retryInMs = wait(attempt, error, job);
  if (Number.isFinite(retryInMs) && retryInMs <= STORE_LIMITS.delayMsMax) return Math.max(0, retryInMs);
  throw invalidValue(
    { argument: `backoffs.${name}`, path: `The result of backoffs.${name}` },
    retryInMs,
    `a number of milliseconds from 0 to ${STORE_LIMITS.delayMsMax}`,
  );
}
