/** What the dashboard, the CLI and the log say about the facts of a job and its errors. It runs in browsers too. */
import type { ErrorDetails } from './job-error.js';
import type { OptionLevel } from './job-meta.js';
import { endReasonText, type RetryLimit } from './retry-limits.js';
import { errorCodesOf, listedCodes } from './rules/error-codes.js';

type TimeText = (epochMs: number) => string;

export const LAST_CHANCE_TEXT = 'If a crash interrupts this attempt too, the job is dead (maxCrashes).';

export const LEVEL_TEXTS: Readonly<Record<OptionLevel, string>> = {
  call: 'set for this job',
  queue: "from the queue's defaults",
  application: "from the application's defaults",
  builtIn: 'the built-in default',
};

/** Says why an error ended its job, if it did. @param limit The result of `retryLimitOf`. */
export function endText(error: ErrorDetails, limit: RetryLimit | undefined, timeText: TimeText): string | undefined {
  const reason = limit === undefined ? endReasonText(error) : `${limit.reason} (${limit.option})`;
  const deadline = error.deadlineMs === undefined ? '' : ` A retry had to start by ${timeText(error.deadlineMs)}.`;
  return reason && `It was not retried, because ${reason}.${deadline}`;
}

/** One sentence for each of an error's other details. */
export function detailTexts(error: ErrorDetails, timeText: TimeText): string[] {
  const { steps = [], chunkSize, failingSinceMs, lastSeenAtMs } = error;
  const codes = listedCodes(errorCodesOf(error));
  const path = steps.map((step) => JSON.stringify(step)).reverse();
  return [
    steps.length > 0 && `It failed in the step ${path.join(', inside ')}.`,
    codes !== '' && `The error has the ${codes.replace(', ', ' and the ')}.`,
    chunkSize !== undefined &&
      `The whole chunk of ${chunkSize} jobs failed with this error, so another job may have caused it.`,
    failingSinceMs !== undefined && `Failing since ${timeText(failingSinceMs)}.`,
    lastSeenAtMs !== undefined && `Its worker was last seen at ${timeText(lastSeenAtMs)}.`,
  ].filter((text) => text !== false);
}
