import type { JobError, JobRow, JobState, QueuePause } from '@holdfast/contract';
import { codesSuffix, cutText, errorCodesOf } from '@holdfast/contract/internal';

const ERROR_LENGTH_MAX = 100;

export function stateText(state: JobState): string {
  return state === 'leased' ? 'running' : state;
}

export function jobStateText({
  state,
  suspended,
  retrying,
}: Pick<JobRow, 'state' | 'suspended'> & { retrying?: true }): string {
  if (suspended) return `${state} (waits for jobs)`;
  return retrying ? 'retrying' : stateText(state);
}

export function errorText(error: JobError | undefined): string {
  if (error === undefined) return '';
  const text = `${error.class}: ${error.message}`;
  const start = text.length > ERROR_LENGTH_MAX ? `${cutText(text, ERROR_LENGTH_MAX)}…` : text;
  return start + codesSuffix(start, errorCodesOf(error));
}

/** ISO 8601 in UTC, to the second. The filter accepts it. */
export function timeText(epochMs: number): string {
  return new Date(epochMs).toISOString().replace(/\.\d+Z$/, 'Z');
}

export function pauseText({ actor, untilMs, reason }: QueuePause): string {
  const until = untilMs === undefined ? '' : ` until ${timeText(untilMs)}`;
  return `paused by ${actor}${until}${reason === undefined ? '' : ` (${reason})`}`;
}
