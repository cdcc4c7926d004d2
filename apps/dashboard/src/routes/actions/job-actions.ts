import type { AdminRole, JobRow, JobState } from '@holdfast/contract';
import type { JobActionKind } from '../../api/actions.js';

/** The states in which each action is allowed. The server enforces this. See docs/reference/job-lifecycle.md. */
export const ALLOWED_STATES: Readonly<Record<JobActionKind, readonly JobState[]>> = {
  redrive: ['dead'],
  runNow: ['scheduled'],
  reschedule: ['scheduled', 'ready'],
  cancel: ['scheduled', 'ready', 'leased'],
  reprioritise: ['scheduled', 'ready'],
  transfer: ['scheduled', 'ready'],
  remove: ['scheduled', 'ready', 'completed', 'dead', 'cancelled'],
};

/** In display order, with destructive actions last. */
const JOB_ACTIONS: readonly JobActionKind[] = [
  'redrive',
  'runNow',
  'reschedule',
  'reprioritise',
  'transfer',
  'cancel',
  'remove',
];

/** The actions that `state` allows. If `state` is undefined, all actions. */
export function actionsFor(state: JobState | undefined): readonly JobActionKind[] {
  return JOB_ACTIONS.filter((action) => state === undefined || ALLOWED_STATES[action].includes(state));
}

/** Whether the job is dead without having run. It is retried through its cause or its flow, never directly. */
export function diedWithoutRunning({ state, attempts }: Pick<JobRow, 'state' | 'attempts'>): boolean {
  return state === 'dead' && attempts === 0;
}

/** False for an action that the job's state allows, but that the server skips because the job needs other jobs. */
export function appliesTo(job: Pick<JobRow, 'state' | 'attempts' | 'suspended'>, action: JobActionKind): boolean {
  if (changesTime(action)) return !job.suspended;
  return action !== 'redrive' || !diedWithoutRunning(job);
}

export function changesTime(action: JobActionKind): boolean {
  return action === 'runNow' || action === 'reschedule';
}

/** Deleting, erasing and cloning jobs require the admin role. */
export function roleFor(action: JobActionKind | 'drain' | 'clone' | 'erase' | 'transfer'): AdminRole {
  return action === 'remove' || action === 'erase' || action === 'clone' ? 'admin' : 'operator';
}

const INTERNAL_PREFIX = 'holdfast.';

/** Whether Holdfast uses the queue internally. The server rejects actions on such queues. */
export function isInternalQueue(queue: string): boolean {
  return queue.startsWith(INTERNAL_PREFIX);
}
