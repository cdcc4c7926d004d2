import type { JobMark } from '../entries.js';
import type { Selection } from '../job-selection.js';
import type { CheckedDedupe } from './validation/jobs.js';

/** The unfinished job that an enqueue conflicts with: the newest that is waiting, or else the newest that is leased. */
interface KeyHolder {
  readonly isLeased: boolean;
  readonly mark: JobMark['state'] | undefined;
  /**
   * Whether the holder has waited for the new job's `delayMsMax` in the same ordered group, and is not a follower.
   * Replacing it in place would overtake earlier calls, and moving it to the back could postpone it indefinitely.
   */
  readonly isOverdueInGroup: boolean;
}

/** `create` stores an independent job, and `follow` one that is suspended until the holder has ended. */
export type KeyResolution = 'duplicate' | 'replace' | 'create' | 'follow';

export function resolveKeyConflict(
  onConflict: CheckedDedupe['onConflict'],
  { isLeased, mark, isOverdueInGroup }: KeyHolder,
): KeyResolution {
  if (onConflict === 'keep') return 'duplicate';
  if (onConflict === 'replace') return isLeased ? 'duplicate' : 'replace';
  if (onConflict === 'debounce') return isLeased || mark === 'working' || isOverdueInGroup ? 'follow' : 'replace';
  if (isLeased) return 'create';
  return mark === undefined ? 'duplicate' : 'follow';
}

/** Whether a job is selected on its own. A batch of a bulk operation can have one id too, but it has `asOf`. */
export function isSingleJob(selection: Selection): boolean {
  return 'ids' in selection && selection.ids.length === 1 && selection.asOf === undefined;
}
