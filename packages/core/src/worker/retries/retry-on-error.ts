import { InvalidArgumentError } from '@holdfast/contract';
import { invalidValue } from '@holdfast/contract/internal';
import type { EventJob, JobFacts } from '../worker-events.js';

/**
 * Returns whether a job or a step is retried after an error. It must return a boolean, and cannot be async. If it
 * throws or returns anything else, the worker emits an `error` event and retries.
 *
 * `error` is the thrown value itself, or a `JobTimeoutError` or `StepTimeoutError`. From an isolated handler it is a
 * copy, so `instanceof` does not find your classes. The copy has the `name`, `message` and `stack`, and about 1,000
 * characters of the properties that are strings, numbers, booleans or `null`. Those include the ones two levels deep in
 * `cause`, `response`, `data` and `$metadata`, such as `error.response.status` and `error.cause.code`.
 */
export type RetryOnErrorFunction = (error: unknown, job: JobFacts) => boolean;

/** @throws InvalidArgumentError */
export function checkRetryOnError(retryOnError: unknown): void {
  if (typeof retryOnError !== 'boolean' && typeof retryOnError !== 'function')
    throw new InvalidArgumentError('retryOnError', retryOnError, 'a boolean or a function');
}

/** Makes a function that fails cause a retry, because a mistake in it must not end jobs. */
export function guardedRetryOnError(
  retryOnError: boolean | RetryOnErrorFunction,
  report: (error: unknown, job: EventJob) => void,
): boolean | ((error: unknown, job: EventJob) => boolean) {
  if (typeof retryOnError === 'boolean') return retryOnError;
  return (thrown, job) => {
    try {
      return verdictOf(retryOnError, thrown, job);
    } catch (error) {
      report(error, job);
      return true;
    }
  };
}

/** @throws InvalidArgumentError, or whatever the function throws */
function verdictOf(retryOnError: RetryOnErrorFunction, error: unknown, job: JobFacts): boolean {
  const result: unknown = retryOnError(error, job);
  if (typeof result === 'boolean') return result;
  // The rejection of an async function would otherwise end the process.
  Promise.resolve(result).catch(() => {});
  const subject = { argument: 'retryOnError', path: 'The result of retryOnError' };
  throw invalidValue(subject, result, 'a boolean', 'Return true or false from a function that is not async.');
}
