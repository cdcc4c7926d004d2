import type { FailingJob } from '@holdfast/contract';
import { counted } from '../terminal/format.js';
import { errorText, stateText, timeText } from './job-text.js';

/** For example, `the failing job 7 (2 failures, retry at 2027-01-01T00:00:00Z): Error: No route`. */
export function failingJobText({ id, step, failures, state, retryAtMs, error }: FailingJob): string {
  const where = step === undefined ? '' : ` in the step "${step}"`;
  const retry = retryAtMs === undefined ? stateText(state) : `at ${timeText(retryAtMs)}`;
  return `the failing job ${id} (${counted(failures, 'failure')}${where}, retry ${retry}): ${errorText(error)}`;
}
