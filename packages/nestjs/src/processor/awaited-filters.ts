import { CancelJob, JobAbortedError, RetryAfter, Snooze, UnrecoverableError } from '@holdfast/contract';
import { type ArgumentsHost } from '@nestjs/common';
import { lastValueOf } from './last-value.js';

/** Errors that tell the worker what is to become of the job. */
const CONTROL_ERRORS = [Snooze, RetryAfter, CancelJob, UnrecoverableError, JobAbortedError];

/** The filters around one method, as Nest holds them. */
interface Filters {
  /** What the filter for the error returns. Where there is none: `null` in Nest 11, `undefined` in Nest 12. */
  invokeCustomFilters(error: unknown, host: ArgumentsHost): unknown;
}

export interface FiltersCreator {
  create(...method: unknown[]): Filters;
}

/**
 * Nest takes any promise or Observable that a filter returns for an answer, which would complete a job that failed. And it logs
 * what no filter answers as an error, a `Snooze` too, though the worker says how each attempt ended.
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

/** @throws the error where no filter has an answer; what the filter throws. */
async function runFilters(error: unknown, host: ArgumentsHost, filters: Filters): Promise<unknown> {
  let answer: unknown;
  try {
    answer = await lastValueOf(await filters.invokeCustomFilters(error, host));
  } catch (thrown) {
    // A filter that is written for requests stumbles over a job. That must not undo what the handler decided, or hide why it failed.
    if (isControlError(error) && !isControlError(thrown)) throw error;
    if (thrown instanceof TypeError && thrown !== error) thrown.cause ??= error;
    throw thrown;
  }
  if (answer === undefined || answer === null) throw error;
  return answer;
}

function isControlError(thrown: unknown): boolean {
  return CONTROL_ERRORS.some((kind) => thrown instanceof kind);
}
