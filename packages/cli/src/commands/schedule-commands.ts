import type { Command } from '@commander-js/extra-typings';
import { isTimeZone } from '@holdfast/contract/internal/filter';
import type { Runner } from './runner.js';
import { LIMIT, READS, REASON, storeCommand, WRITES } from './shared.js';
import { invalidValue, parseLimit, UsageError } from './values.js';

const NO_SCHEDULER = `This command does not run a scheduler. While your application is stopped, it therefore shows
  schedules as overdue, and those from @Scheduled as undeclared.`;

const CHANGES = [
  {
    name: 'pause-schedule',
    action: 'pauseOrResume',
    summary: 'Pauses a schedule',
    details: 'It enqueues no more jobs, even if it is defined again. Its existing jobs continue.',
  },
  {
    name: 'resume-schedule',
    action: 'pauseOrResume',
    summary: 'Resumes a schedule',
    details: 'The ticks within the pause are dropped.',
  },
  {
    name: 'run-schedule',
    action: 'runNow',
    summary: "Enqueues a schedule's job now",
    details: "Prints the job's id. A pause or an unfinished job does not prevent it, and the next tick is unchanged.",
  },
  {
    name: 'remove-schedule',
    action: 'remove',
    summary: 'Removes a schedule',
    details: 'Its jobs remain. If a running process declares the schedule, the command exits with 5. Pause it instead.',
  },
] as const;

export const SCHEDULE_COMMANDS = [defineList, defineShow, defineChanges, defineBackfill];

function defineList(program: Command, runner: Runner): void {
  storeCommand(program, 'schedules')
    .summary('Lists schedules by queue and key')
    .description(`Shows the next tick and the last outcome of each. Times are in UTC. ${READS}\n\n${NO_SCHEDULER}`)
    .argument('[queue]', 'the name of a queue (default: all queues)')
    .option('--prefix <text>', "lists only the queue's keys that start with this text")
    .option('--warnings', 'lists only the schedules that are overdue, undeclared or skipping their ticks', false)
    .addOption(LIMIT)
    .action(async (store, queue, { prefix, warnings, limit, ...options }) => {
      if (prefix !== undefined && queue === undefined) {
        throw new UsageError('--prefix applies within one queue. Give the queue too.');
      }
      const query = { queue, keyPrefix: prefix, onlyWarnings: warnings, limit: parseLimit(limit) };
      const { listSchedules } = await import('../schedules/list-schedules.js');
      await runner.onStore('read', listSchedules, { name: 'schedules', store, ...query, ...options });
    });
}

function defineShow(program: Command, runner: Runner): void {
  scheduleCommand(program, 'show-schedule')
    .summary('Shows a schedule and its history')
    .description(`Includes its warnings, its next ten ticks, its last twenty outcomes and its last ten actions.
      Times are in UTC. Secrets are redacted. ${READS}\n\n${NO_SCHEDULER}`)
    .action(async (store, queue, key, options) => {
      const { showSchedule } = await import('../schedules/show-schedule.js');
      await runner.onStore('read', showSchedule, { name: 'show-schedule', store, queue, key, ...options });
    });
}

function defineChanges(program: Command, runner: Runner): void {
  for (const { name, action, summary, details } of CHANGES) {
    scheduleCommand(program, name)
      .summary(summary)
      .description(`${details} ${WRITES}`)
      .addOption(REASON)
      .action(async (store, queue, key, options) => {
        const actions = await import('../schedules/change-schedule.js');
        await runner.onStore('write', actions[action], { name, store, queue, key, ...options });
      });
  }
}

function defineBackfill(program: Command, runner: Runner): void {
  scheduleCommand(program, 'backfill')
    .summary('Enqueues jobs for past ticks')
    .description(`Enqueues one job for each tick in the range, even if that tick already had a job. It enqueues all
      of them or none, and at most 10,000. The next tick is unchanged. ${WRITES}

      The range includes <from> and excludes <to>. Each can be a date, a date with a time, yesterday, today or now.`)
    .argument('<from>', "the start, such as 2027-01-01, '2027-01-01 08:00', 2027-01-01T08:00Z or yesterday")
    .argument('<to>', 'the end, which is not included, such as 2027-01-08 or now')
    .option('--tz <zone>', "the time zone of <from> and <to> (default: the schedule's, or UTC for an interval)")
    .option('--request-id <id>', 'makes the command safe to repeat: a second run with this id enqueues nothing')
    .addOption(REASON)
    .action(async (store, queue, key, from, to, { tz: timeZone, ...options }) => {
      if (timeZone !== undefined && !isTimeZone(timeZone)) {
        throw invalidValue('--tz', 'a time zone such as UTC or Europe/Berlin', timeZone);
      }
      if (options.requestId === '') throw new UsageError('--request-id must not be empty.');
      const { backfill } = await import('../schedules/backfill.js');
      await runner.onStore('write', backfill, { name: 'backfill', store, queue, key, from, to, timeZone, ...options });
    });
}

function scheduleCommand(program: Command, name: string) {
  return storeCommand(program, name)
    .argument('<queue>', "the name of the schedule's queue")
    .argument('<key>', 'the key of the schedule');
}
