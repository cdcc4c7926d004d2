import type { AdminRole, BulkAction, EraseOutcome, JobResponse, LimitScope } from '@holdfast/contract';
import type { JobActionKind } from '../../api/actions.js';
import { formatScope } from '../../format/limit-text.js';
import { formatCount, formatNoun } from '../../format/number.js';
import { formatDuration } from '../../format/time.js';

type ActionKind = BulkAction['kind'];

interface ActionLabels {
  /** The button label. */
  readonly verb: string;
  /** The label while the action is in progress. */
  readonly doing: string;
  /** Completes "3 jobs …". */
  readonly done: string;
  /** Completes "3 can …". */
  readonly can: string;
  /** The effect, as explained in the confirmation dialog. */
  readonly description: string;
}

export const actionLabels: Readonly<Record<ActionKind, ActionLabels>> = {
  redrive: {
    verb: 'Retry',
    doing: 'Retrying',
    done: 'retried',
    can: 'be retried',
    description: 'Dead jobs become ready again and their attempt count restarts at 0. Their history is kept.',
  },
  runNow: {
    verb: 'Run now',
    doing: 'Promoting',
    done: 'made ready',
    can: 'run now',
    description:
      'Scheduled jobs become ready immediately, including those waiting for a retry. Jobs that sleep, or wait for a message or other jobs, are skipped.',
  },
  reschedule: {
    verb: 'Reschedule',
    doing: 'Rescheduling',
    done: 'rescheduled',
    can: 'be rescheduled',
    description:
      'Scheduled and ready jobs get a new start time, unless they wait in a step or for another job, or would expire.',
  },
  cancel: {
    verb: 'Cancel',
    doing: 'Cancelling',
    done: 'cancelled',
    can: 'be cancelled',
    description:
      'Cancelled jobs do not run again. Running handlers are signalled to stop, and their results are discarded.',
  },
  remove: {
    verb: 'Delete',
    doing: 'Deleting',
    done: 'deleted',
    can: 'be deleted',
    description: 'The jobs are permanently deleted, with their payloads and history.',
  },
  drain: {
    verb: 'Cancel waiting jobs',
    doing: 'Cancelling',
    done: 'cancelled',
    can: 'be cancelled',
    description: "The queue's ready, scheduled and retrying jobs are cancelled. Running jobs continue.",
  },
  transfer: {
    verb: 'Move',
    doing: 'Moving',
    done: 'moved to another queue',
    can: 'be moved',
    description: 'Scheduled and ready jobs move to another queue and keep their order. Dedupe keys do not apply there.',
  },
  reprioritise: {
    verb: 'Change priority',
    doing: 'Changing the priority of',
    done: 'reprioritised',
    can: 'be reprioritised',
    description: 'Jobs with a lower number run first. 0 is the highest priority.',
  },
};

export const actionText = {
  close: 'Close',
  back: 'Go back',
  keepJob: 'Keep job',
  reason: 'Reason (optional)',
  reasonRequired: 'Reason',
  reasonPlaceholder: 'Saved in the audit trail',
  priority: 'Priority (0 is highest)',
  zones: { local: 'local time', utc: 'UTC' },
  startTime: (zone: string) => `Start time (${zone})`,
  timeRequired: 'Enter a date and time.',
  startsIn: (ms: number) => (ms > 0 ? `That is in ${formatDuration(ms)}.` : 'A time in the past means now.'),
  toQueue: 'Destination queue',
  queueRequired: 'Choose a destination queue.',
  sameQueue: 'The job is already in that queue.',
  newQueue: 'This queue does not exist yet and will be created.',
  checkingQueue: 'Checking the name…',
  queueNotChecked: 'The name could not be checked.',
  correctQueue: 'Correct the name of the queue.',
  confirmQueue: 'Use the existing queue, or confirm the new one.',
  chooseQueue: (queue: string) => `Use ${queue}`,
  createQueue: (queue: string) => `Create the queue ${queue}`,
  notApplied: 'The action failed',
  conflict: 'There is a change that you have not seen',
  confirmAgain: 'Check the form, and confirm again if you still want to apply it.',
  previewFailed: 'The preview failed',
  roleUnknown: 'Your permissions have not loaded yet.',
  readOnly: 'This dashboard is read-only. See the banner above.',
  needsRole: (needed: AdminRole, role: AdminRole) => `Requires the ${needed} role. Your role is ${role}.`,
  jobTitle: {
    redrive: 'Retry this job',
    runNow: 'Run this job now',
    reschedule: 'Reschedule this job',
    cancel: 'Cancel this job',
    remove: 'Delete this job',
    reprioritise: 'Change the priority of this job',
    transfer: 'Move this job to another queue',
  } satisfies Record<JobActionKind, string>,
  /** A button labelled only "Cancel" would read as closing the dialog. */
  jobVerb: (action: JobActionKind) => (action === 'cancel' ? 'Cancel job' : actionLabels[action].verb),
  jobDescription: {
    redrive: 'The job becomes ready again and its attempt count restarts at 0. Its history is kept.',
    runNow: 'The job skips its remaining delay and becomes ready immediately.',
    reschedule: 'The job waits until the new time. In an ordered group, the jobs behind it wait too.',
    cancel:
      'The job will not run again. If it is running, its handler is signalled to stop, and its result is discarded.',
    remove: 'The job is permanently deleted, with its payload and history.',
    reprioritise: 'Jobs with a lower number run first.',
    transfer: 'The job keeps its priority and age in the new queue. Its dedupe key does not apply there.',
  } satisfies Record<JobActionKind, string>,
  resumes: ({ resumes, finalFailure }: JobResponse['steps'] = { total: 0 }) =>
    (resumes ? `It resumes ${resumes.position} the step “${resumes.step}”. Completed steps do not run again.` : '') +
    (finalFailure ? ` Nor does the failed step “${finalFailure}”.` : ''),
  diesAgain: (jobs: number) => `${formatNoun(jobs, 'job')} will probably die again`,
  finalFailure: (step: string, isExample: boolean) =>
    `The failure of ${isExample ? 'a step such as' : 'the step'} “${step}” is final, so a retry helps only if the handler copes with it. ` +
    'An admin can run the step again from the job’s page.',
  retryAnyway: 'Retry anyway',
  cloneRepeatsSteps: 'The copy runs all steps again.',
  jobDone: (action: JobActionKind) => `1 job ${actionLabels[action].done}`,
  busy: 'Working…',
  erase: 'Erase',
  eraseTitle: (jobs: number) => (jobs === 1 ? 'Erase this job' : `Erase ${formatNoun(jobs, 'job')}`),
  eraseDescription: (jobs: number) =>
    `${jobs === 1 ? 'The job is' : 'The jobs are'} stopped and deleted at once, with all spawned jobs in any queue, ` +
    'their steps, output and messages, and the copies of their results and errors. This cannot be undone.',
  eraseNote:
    'The data stays on the disk until the store reclaims the space. The audit trail keeps the IDs and the reason, ' +
    'so do not enter personal data.',
  andMore: (jobs: number) => `and ${formatCount(jobs)} more`,
  erased: ({ done, spawned }: EraseOutcome) =>
    `${formatNoun(done, 'job')}${spawned > 0 ? ` and ${formatNoun(spawned, 'spawned job')}` : ''} erased`,
  cloneButton: 'Clone',
  cloneTitle: 'Clone this job',
  cloneDescription:
    'Enqueues a new job with the payload below, linked to this one. Attempts start at 0. The original is unchanged. ' +
    'The copy belongs to no flow, and does not wait for dependencies.',
  payload: 'Payload',
  notJson: (problem: string) => `Invalid JSON: ${problem}`,
  changed: (from: number, to: number) => `${formatNoun(from, 'line')} before, ${formatNoun(to, 'line')} now`,
  unchanged: 'No changes: the copy will have the same payload.',
  truncated: 'Only part of this payload is shown, so it cannot be edited here.',
  clone: 'Enqueue the copy',
  cloned: (id: string) => `Enqueued as job ${id}`,
  pauseTitle: (queue: string) => `Pause ${queue}`,
  pauseDescription: 'Workers stop claiming jobs from this queue. Running jobs continue.',
  pauseGroupDescription: 'No job of this group starts. Running jobs and other groups continue.',
  pauseFor: 'Duration',
  pauseDurations: [
    ['', 'Until resumed'],
    ['900000', '15 minutes'],
    ['3600000', '1 hour'],
    ['14400000', '4 hours'],
    ['86400000', '1 day'],
  ] as const,
  pause: 'Pause',
  resume: 'Resume',
  pauseQueue: (queue: string) => `Pause ${queue}`,
  resumeQueue: (queue: string) => `Resume ${queue}`,
  paused: (queue: string) => `${queue} paused`,
  resumed: (queue: string) => `${queue} resumed`,
  wasNotPaused: (queue: string) => `${queue} was not paused`,
  clearHold: 'Clear hold',
  clearHoldOf: (scope: LimitScope) => `Clear hold on ${formatScope(scope)}`,
  clearHoldDescription: 'Jobs can start again at once. If the cause persists, a handler will throw RateLimited again.',
  holdCleared: (changed: boolean) => (changed ? 'Hold cleared' : 'The hold had already ended'),
  undo: 'Undo',
} as const;
