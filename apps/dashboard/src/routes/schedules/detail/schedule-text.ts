import type { FailingJob, ScheduleAction, ScheduleWarning, ShownSchedule, TickOutcome } from '@holdfast/contract';
import { formatCount, formatNoun } from '../../../format/number.js';
import { exactDuration, formatAge } from '../../../format/time.js';
import { formatScheduleTime } from '../timing-text.js';

type Policy = ShownSchedule['policy'];

const OVERLAP_RULES: Readonly<Record<Policy['overlap'], string>> = {
  skip: 'If the previous job has not ended, the tick is skipped.',
  wait: 'If the previous job has not ended, the tick waits for it.',
  allow: 'A job is enqueued even if the previous one has not ended.',
  cancel: 'If the previous job has not ended, it is cancelled.',
};

const CONSEQUENCES = {
  skip: ', and ticks are skipped until it ends',
  wait: ', and ticks wait until it ends',
  allow: '',
  cancel: ', and the next tick cancels it',
} as const;

const ACTION_LABELS: Readonly<Record<ScheduleAction['kind'], string>> = {
  create: 'Created',
  update: 'Updated',
  pause: 'Paused',
  resume: 'Resumed',
  runNow: 'Run manually',
  backfill: 'Backfilled',
  replan: 'Next tick recalculated after a clock change',
};

export const scheduleText = {
  title: 'Schedule',
  loading: 'Loading the schedule',
  notFound: 'Schedule not found',
  deleted: 'Deleted',
  incompleteLink: 'The link must name a queue and a key.',
  allSchedules: 'All schedules',
  definition: 'Definition',
  declared: 'Declared in code. To change it, edit its declaration and deploy.',
  viewJobs: 'View its jobs',
  definedByCall: 'Defined by a call to queue.schedule().',
  properties: {
    status: 'Status',
    queue: 'Queue',
    jobs: 'Jobs',
    timing: 'Runs',
    zone: 'Time zone',
    starts: 'Starts',
    ends: 'Ends',
    runsMax: 'Run limit',
    missed: 'Missed ticks',
    overlap: 'Overlap',
    jitter: 'Jitter',
    created: 'Created',
    name: 'Name',
    group: 'Group',
    cost: 'Cost',
    priority: 'Priority',
    attempts: 'Attempts',
    backoff: 'Backoff',
    timeout: 'Time limit',
    expiry: 'Expiry',
  },
  timingWarning: 'This schedule may not run when you expect',
  intervalNote: 'Counted from 1 January 1970, 00:00 UTC, so restarts do not shift the ticks.',
  runs: (enqueued: number, runsMax: number) => `${formatCount(enqueued)} of ${formatNoun(runsMax, 'job')} enqueued`,
  missed: ({ missed, lateMsMax = 60_000, missedMax = 100 }: Policy) =>
    ({
      latest: 'After downtime, one job is enqueued, for the newest tick.',
      skip: `A tick that is more than ${exactDuration(lateMsMax)} late is dropped.`,
      all: `After downtime, each tick gets its job, oldest first, for at most the newest ${formatCount(missedMax)}.`,
    })[missed],
  overlap: ({ overlap }: Policy) => OVERLAP_RULES[overlap],
  jitter: (ms: number) => `Each job is delayed by less than ${exactDuration(ms)}.`,
  job: 'Job',
  jobNote: 'What each tick enqueues.',
  attempts: (max: number | null) => (max === null ? 'Unlimited' : `At most ${formatCount(max)}`),
  timeout: (ms: number) => `${exactDuration(ms)} per attempt`,
  expiry: (ms: number) => `Cancelled if it has not started within ${exactDuration(ms)}`,
  nextTicks: 'Next ticks',
  nextTicksNote: ({ status, timing, nextTicks }: ShownSchedule) => {
    if (nextTicks.length === 0) return 'This schedule has no more ticks.';
    if (status === 'paused') return 'If the schedule is resumed now.';
    if (status === 'undeclared') return 'If a process declares the schedule again.';
    return timing.cron === undefined ? 'In the time zone of the dashboard.' : 'In the time zone of the schedule.';
  },
  in: 'in',
  now: '0 s',
  outcomes: 'Recent ticks',
  counts: ({ enqueued, skipped, missed }: ShownSchedule['counts']) =>
    `In total: ${formatCount(enqueued)} enqueued, ${formatCount(skipped)} skipped, ${formatCount(missed)} missed.`,
  noOutcomes: 'The schedule has not had a tick yet.',
  outcomeColumns: { tick: 'Tick', outcome: 'Outcome', job: 'Job', state: 'State now' },
  outcome: describeOutcome,
  actions: 'Recent actions',
  actionsNote: 'Changes by code, the command line and this dashboard.',
  action: ({ kind, backfill }: ScheduleAction, timing: ShownSchedule['timing']) =>
    backfill === undefined
      ? ACTION_LABELS[kind]
      : `${ACTION_LABELS[kind]} ${formatNoun(backfill.jobs, 'job')} ` +
        `from ${formatScheduleTime(backfill.fromMs, timing)} until ${formatScheduleTime(backfill.toMs, timing)}`,
  ago: 'ago',
  paused: 'This schedule is paused.',
  pausedBy: ({ actor, sinceMs, reason }: NonNullable<ShownSchedule['paused']>, timing: ShownSchedule['timing']) =>
    [`Paused by ${actor} since ${formatScheduleTime(sinceMs, timing)}`, reason].filter(Boolean).join(' · '),
  waiting: 'A tick is waiting for the previous job to end.',
  failing: ({ overlap }: Policy, { ancestorId }: FailingJob) =>
    `The previous job ${ancestorId === undefined ? 'is failing' : 'waits for a failing child'}${CONSEQUENCES[overlap]}.`,
  failingChild: 'That job waits for a failing child. Cancel the child, or limit its retries with retryForMs.',
  openJob: 'Open that job',
  warning: describeWarning,
} as const;

function describeOutcome(outcome: TickOutcome): string {
  switch (outcome.kind) {
    case 'enqueued':
      return outcome.cancelledJobId === undefined ? 'Enqueued' : 'Enqueued; the previous job was cancelled';
    case 'manual':
      return 'Run manually';
    case 'skipped':
      return 'Skipped: this job had not ended';
    case 'missed':
      return outcome.count === 1
        ? 'Missed'
        : `Missed ${outcome.atLeast ? 'at least ' : ''}${formatCount(outcome.count)} ticks from here`;
  }
}

function describeWarning(warning: ScheduleWarning, { waitingFor }: ShownSchedule, nowMs: number) {
  switch (warning.kind) {
    case 'overdue':
      return {
        title: `A tick has been due for ${formatAge(nowMs - warning.dueAtMs)}.`,
        advice:
          waitingFor === undefined
            ? 'Check that a process with a scheduler is running and that the store accepts new jobs.'
            : 'It is waiting for the previous job to end. Check that the queue has a worker, or cancel the job.',
      };
    case 'skipping':
      return {
        title: `The last ${formatCount(warning.ticks)} ticks were skipped, because an earlier job has not ended.`,
        advice: 'Check that the queue has a worker and is not paused, or cancel the job.',
      };
    case 'undeclared':
      return {
        title: 'No running process declares this schedule, so it enqueues nothing.',
        advice: 'Start the application that declares it. If its code was deleted, remove the schedule.',
      };
  }
}
