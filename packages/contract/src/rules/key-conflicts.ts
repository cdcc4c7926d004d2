import type { JobMark } from '../entries.js';
import type { JobState, Payload } from '../job.js';
import type { JobFilter, Selection } from '../job-selection.js';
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

/**
 * `create` stores an independent job, and `follow` one that is suspended until the holder has ended. `correct` is
 * reported as a duplicate, but keeps the new job as the holder's correction: see `JobStore.enqueue`.
 */
export type KeyResolution = 'duplicate' | 'replace' | 'correct' | 'create' | 'follow';

export function resolveKeyConflict(
  onConflict: CheckedDedupe['onConflict'],
  { isLeased, mark, isOverdueInGroup }: KeyHolder,
): KeyResolution {
  if (onConflict === 'keep') return 'duplicate';
  if (onConflict === 'replace' && isLeased) return mark === 'working' ? 'duplicate' : 'correct';
  if (onConflict === 'replace') return 'replace';
  if (onConflict === 'debounce') return isLeased || mark === 'working' || isOverdueInGroup ? 'follow' : 'replace';
  if (isLeased) return 'create';
  return mark === undefined ? 'duplicate' : 'follow';
}

/** The job whose window holds a key. It has no name if it has been deleted. */
interface WindowJob {
  readonly state: JobState;
  readonly name: string | undefined;
}

/**
 * Whether a new job is a duplicate of the job whose window holds its key. `replace` and `debounce` promise that their
 * payload is used, which a finished job of another name has not done. A deleted job counts as one of another name,
 * unless the call asks for a window itself.
 */
export function isDuplicateInWindow(name: string, { onConflict, forMs }: CheckedDedupe, job: WindowJob): boolean {
  if (onConflict !== 'replace' && onConflict !== 'debounce') return true;
  if (job.name === undefined) return forMs > 0;
  return job.name === name || job.state === 'scheduled' || job.state === 'ready' || job.state === 'leased';
}

interface Work {
  readonly name: string;
  readonly payload: Payload;
}

/** Whether a correction only repeats its job, as after a double click. */
export function isSameWork({ name, payload }: Work, { name: otherName, payload: other }: Work): boolean {
  if (name !== otherName) return false;
  if (typeof payload === 'string' || typeof other === 'string') return payload === other;
  return payload.length === other.length && payload.every((byte, index) => byte === other[index]);
}

/** What lets a debounced job be retried although a newer one has had its key. See `JobStore.redrive`. */
export interface DebounceExemptions {
  /** The job is selected on its own. A batch of a bulk operation can have one id too, but it has `asOf`. */
  readonly isSingleJob?: boolean;
  readonly includeSuperseded?: boolean;
}

export function debounceExemptionsOf(selection: Selection): DebounceExemptions {
  if (!('ids' in selection)) return {};
  const { ids, asOf, includeSuperseded = false } = selection;
  return { isSingleJob: ids.length === 1 && asOf === undefined, includeSuperseded };
}

/** Whether a plan with this filter reports `mayBeStale`. */
export function isAllDead({ state, queue: _queue, ...others }: JobFilter): boolean {
  return state === 'dead' && Object.values(others).every((value) => value === undefined);
}
