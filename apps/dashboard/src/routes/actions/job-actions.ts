import type { AdminRole, JobState } from '@holdfast/contract';
import type { JobActKind } from '../../api/actions.js';
import { useFeature } from '../../api/meta.js';

/** The states in which each action is allowed. The server enforces this. See docs/internals/job-lifecycle.md. */
export const ACT_STATES: Readonly<Record<JobActKind, readonly JobState[]>> = {
  redrive: ['dead'],
  runNow: ['scheduled'],
  cancel: ['scheduled', 'ready', 'leased'],
  reprioritise: ['scheduled', 'ready'],
  transfer: ['scheduled', 'ready'],
  remove: ['scheduled', 'ready', 'completed', 'dead', 'cancelled'],
};

/** In display order, with destructive actions last. */
const ACTS: readonly JobActKind[] = ['redrive', 'runNow', 'reprioritise', 'transfer', 'cancel', 'remove'];

/** The actions that the server supports and `state` allows. If `state` is undefined, all supported actions. */
export function useActsFor(state: JobState | undefined): readonly JobActKind[] {
  const transfers = useFeature('transfer');
  return ACTS.filter((act) => state === undefined || ACT_STATES[act].includes(state)).filter(
    (act) => act !== 'transfer' || transfers,
  );
}

/** Deleting and cloning jobs require the admin role. */
export function roleFor(act: JobActKind | 'drain' | 'clone' | 'transfer'): AdminRole {
  return act === 'remove' || act === 'clone' ? 'admin' : 'operator';
}

const OWN_PREFIX = 'holdfast.';

/** Whether Holdfast uses the queue internally. The server rejects actions on such queues. */
export function isOwnQueue(queue: string): boolean {
  return queue.startsWith(OWN_PREFIX);
}
