import { CancelJob, JobAbortedError, RateLimited, RetryAfter, Snooze, UnrecoverableError } from '@holdfast/contract';
import { type ArgumentsHost } from '@nestjs/common';
import { lastValueOf } from './last-value.js';

/** Errors that tell the worker how to settle the job. */
const CONTROL_ERRORS = [Snooze, RateLimited, RetryAfter, CancelJob, UnrecoverableError, JobAbortedError];

/** Nest's internal handler for the exception filters of one method. */
interface Filters {
  /** Returns the matching filter's result. Without a match: `null` in Nest 11, `undefined` in Nest 12. */
  invokeCustomFilters(error: unknown, host: ArgumentsHost): unknown;
}

export interface FiltersCreator {
  create(...method: unknown[]): Filters;
}

/**
 * Awaits the result of exception filters. Nest treats any promise or Observable from a filter as a result, which would
 * complete a failed job. It also logs every unhandled error, even a `Snooze`, although the worker already logs each
 * outcome.
 */
export function awaitedFilters(creator: FiltersCreator): FiltersCreator {
  return {
    create(...method) {
      const filters = creator.create(...method);
      return Object.assign(filters, {
        next: (error: unknown, host: ArgumentsHost) => runFilters(error, host, filters),
      });
    },
  };
}

/** @throws the original error if no filter returns a value, or the error that the filter throws */
async function runFilters(error: unknown, host: ArgumentsHost, filters: Filters): Promise<unknown> {
  let result: unknown;
  try {
    result = await lastValueOf(await filters.invokeCustomFilters(error, host));
  } catch (thrown) {
    // A filter written for HTTP may crash on a job. That must not override a control error or hide the original one.
    if (isControlError(error) && !isControlError(thrown)) throw error;
    if (thrown instanceof TypeError && thrown !== error) thrown.cause ??= error;
    throw thrown;
  }
  if (result === undefined || result === null) throw error;
  return result;
}

function isControlError(thrown: unknown): boolean {
  return CONTROL_ERRORS.some((kind) => thrown instanceof kind);
}
