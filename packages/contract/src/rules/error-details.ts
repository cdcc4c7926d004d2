/** An error as stores keep it: its three texts, and its other fields as one JSON object. */
import type { ErrorDetails, JobError } from '../job-error.js';
import { readEarlierError } from './earlier-releases/read-earlier.js';

export function detailsOf({ class: _class, message: _message, stack: _stack, ...details }: JobError): ErrorDetails {
  return details;
}

/** Store this even if it is `{}`, because an error without it is read as one of an earlier release. */
export function detailsText(error: JobError): string {
  return JSON.stringify(detailsOf(error));
}

/** @param details The stored result of `detailsText`, if there is one. */
export function readStoredError(
  texts: Pick<JobError, 'class' | 'message' | 'stack'>,
  details: string | null | undefined,
): JobError {
  return typeof details === 'string' ? { ...texts, ...JSON.parse(details) } : readEarlierError(texts);
}

/** For an error that a store records itself, if the attempt was the job's last. */
export function ofLastAttempt(error: JobError): JobError {
  return { ...error, endedBy: 'maxAttempts' };
}
