import { formatNoun } from '../../../format/number.js';

export const scheduleActionText = {
  pause: {
    label: 'Pause',
    title: (key: string) => `Pause the schedule ${key}?`,
    description:
      'It enqueues nothing until it is resumed, and does not make up for the ticks in between. Its existing jobs still run.',
    done: (key: string) => `Paused the schedule ${key}`,
  },
  resume: {
    label: 'Resume',
    title: (key: string) => `Resume the schedule ${key}?`,
    description: 'It continues with its next tick. To enqueue jobs for the ticks during the pause, use Backfill.',
    done: (key: string) => `Resumed the schedule ${key}`,
  },
  runNow: {
    label: 'Run now',
    title: (key: string) => `Run the schedule ${key} now?`,
    description:
      'Enqueues one job, even if the schedule is paused or its previous job has not ended. The next tick does not move.',
    done: (key: string) => `Enqueued a job for the schedule ${key}`,
  },
  remove: {
    label: 'Remove',
    title: (key: string) => `Remove the schedule ${key}?`,
    description: 'Deletes the schedule and its history. Its existing jobs are kept. This cannot be undone.',
    done: (key: string) => `Removed the schedule ${key}`,
  },
  backfill: {
    label: 'Backfill',
    title: (key: string) => `Backfill the schedule ${key}`,
    description:
      'Enqueues one job for each tick in the range, including ticks that already had one. ' +
      'The jobs can run at the same time. A range with more than 10,000 ticks is rejected.',
    done: (jobs: number) => (jobs === 0 ? 'The range has no ticks' : `Enqueued ${formatNoun(jobs, 'job')}`),
  },
  from: (zone: string) => `From (${zone})`,
  to: (zone: string) => `Until, not including (${zone})`,
  needsRange: 'Enter both times.',
  emptyRange: 'The end must be after the start.',
  futureRange: 'The end must not be in the future.',
  isDeclared: 'A running process declares this schedule. Pause it, or delete its declaration and deploy.',
} as const;
