import type { JobState } from './job.js';

/** All events, in the order of docs/internals/job-lifecycle.md. */
export const JOB_EVENTS = [
  'due',
  'claim',
  'ack',
  'retry',
  'die',
  'release',
  'redrive',
  'cancel',
  'expire',
  'runNow',
  'reprioritise',
  'remove',
  'replace',
  'transfer',
] as const;

/** An event that can happen to a stored job. */
export type JobEvent = (typeof JOB_EVENTS)[number];

/**
 * The state that each event leads to. `refused` means that nothing changes and the caller is informed; `forgotten`
 * means that the job is deleted. The type is exhaustive, so a new state or event does not compile until its row or
 * column is added.
 *
 * A failure, an expired lease or a crashed process becomes `retry` or `die`, depending on the attempts left. `release`
 * and `replace` lead to `scheduled` instead if they carry a delay. See docs/internals/job-lifecycle.md.
 */
export const LIFECYCLE: Record<JobState, Record<JobEvent, JobState | 'refused' | 'forgotten'>> = {
  scheduled: {
    due: 'ready',
    claim: 'refused',
    ack: 'refused',
    retry: 'refused',
    die: 'refused',
    release: 'refused',
    redrive: 'refused',
    cancel: 'cancelled',
    expire: 'cancelled',
    runNow: 'ready',
    reprioritise: 'scheduled',
    remove: 'forgotten',
    replace: 'ready',
    transfer: 'scheduled',
  },
  ready: {
    due: 'refused',
    claim: 'leased',
    ack: 'refused',
    retry: 'refused',
    die: 'refused',
    release: 'refused',
    redrive: 'refused',
    cancel: 'cancelled',
    expire: 'cancelled',
    runNow: 'refused',
    reprioritise: 'ready',
    remove: 'forgotten',
    replace: 'ready',
    transfer: 'ready',
  },
  leased: {
    due: 'refused',
    claim: 'refused',
    ack: 'completed',
    retry: 'scheduled',
    die: 'dead',
    release: 'ready',
    redrive: 'refused',
    cancel: 'cancelled',
    expire: 'refused',
    runNow: 'refused',
    reprioritise: 'refused',
    remove: 'refused',
    replace: 'refused',
    transfer: 'refused',
  },
  completed: {
    due: 'refused',
    claim: 'refused',
    ack: 'refused',
    retry: 'refused',
    die: 'refused',
    release: 'refused',
    redrive: 'refused',
    cancel: 'refused',
    expire: 'refused',
    runNow: 'refused',
    reprioritise: 'refused',
    remove: 'forgotten',
    replace: 'refused',
    transfer: 'refused',
  },
  dead: {
    due: 'refused',
    claim: 'refused',
    ack: 'refused',
    retry: 'refused',
    die: 'refused',
    release: 'refused',
    redrive: 'ready',
    cancel: 'refused',
    expire: 'refused',
    runNow: 'refused',
    reprioritise: 'refused',
    remove: 'forgotten',
    replace: 'refused',
    transfer: 'refused',
  },
  cancelled: {
    due: 'refused',
    claim: 'refused',
    ack: 'refused',
    retry: 'refused',
    die: 'refused',
    release: 'refused',
    redrive: 'refused',
    cancel: 'refused',
    expire: 'refused',
    runNow: 'refused',
    reprioritise: 'refused',
    remove: 'forgotten',
    replace: 'refused',
    transfer: 'refused',
  },
};
