import { type Command, Option } from '@commander-js/extra-typings';
import { DEFAULT_MAX_ATTEMPTS, STORE_LIMITS } from '@holdfast/contract/internal';
import type { ImportCommand } from '../jobs/import-file.js';
import { expandHome } from '../source/store-place.js';
import type { Runner } from './runner.js';
import { addRetryOptions, LIMIT, READS, REASON, storeCommand, WRITES } from './shared.js';
import {
  parseChoice,
  parseDuration,
  parseInteger,
  parseLimit,
  parsePayload,
  parseRetryFor,
  UsageError,
} from './values.js';

const QUEUE = 'the name of the queue';
const JOB = 'the id of a job';
const DURATIONS = 'such as 30s, 5m, 2h or 1d';
const NEW_NAME = 'whose name resembles an existing one, which is otherwise rejected as a likely misspelling';
const NEW_QUEUE = new Option('--new-queue', `accepts a new queue ${NEW_NAME}`).default(false);

const FILTER_SYNTAX = `
Filters use the dashboard syntax. Quote terms that contain < or >.
  dead webhooks   state:dead queue:webhooks   name:send-receipt   group:acme
  error:timeout   payload.orderId=o-1   'age:<5m'   enqueued:2026-12-26
  retrying   state:upcoming   flow:ID   schedule:nightly   worker:web-1
  key:order-7   'took:>2s'   'took:<100ms'   operation:ID
state:scheduled selects both the retrying jobs and the upcoming ones.
A text search looks in payloads, errors and names. Write it as text:<words>.
The commands jobs and export also treat any other words as a text search.`;

const SELECTING = `Give ids, a filter or --all. The command does not ask for confirmation. To keep a typing mistake
  from selecting the wrong jobs, it accepts only complete ids, and a text search must begin with "text:". It skips any
  job whose state changes while it runs.`;

const CHANGES = [
  {
    name: 'retry',
    summary: 'Makes dead jobs ready again',
    details: `Their attempts are reset to 0. A job that died because its dependency died is skipped, so retry that
      dependency, or use retry-flow. Before you use --reset-failed-step, add --dry-run to see which later steps stay in
      effect.`,
  },
  { name: 'cancel', summary: 'Cancels scheduled, ready and running jobs', details: 'This cannot be undone.' },
  {
    name: 'reschedule',
    summary: 'Changes when scheduled and ready jobs start',
    details: `Give either --delay or --at. A job is skipped if it is waiting in a step or for other jobs, or if it
      would expire before the new time.`,
  },
] as const;

export const JOB_COMMANDS = [
  defineStats,
  defineAlerts,
  defineJobs,
  defineShowJob,
  defineChanges,
  defineErase,
  defineLimits,
  definePause,
  defineResume,
  defineEnqueue,
  defineSteps,
  defineSend,
  defineRetryFrom,
  defineExport,
  defineImport,
  defineImportBullmq,
];

function defineStats(program: Command, runner: Runner): void {
  storeCommand(program, 'stats')
    .summary('Counts jobs by queue and state')
    .description(`Also shows which queues are paused. ${READS}`)
    .action(async (store, options) => {
      const { stats } = await import('../jobs/stats.js');
      await runner.onStore('read', stats, { name: 'stats', store, ...options });
    });
}

function defineAlerts(program: Command, runner: Runner): void {
  storeCommand(program, 'alerts')
    .summary('Lists the open alerts')
    .description(`Your application raises and clears them; this command does not check the queues. It warns if
      no process sends alerts, and exits with 0 whether or not any are open. ${READS}`)
    .action(async (store, options) => {
      const { listAlerts } = await import('../jobs/list-alerts.js');
      await runner.onStore('read', listAlerts, { name: 'alerts', store, ...options });
    });
}

function defineJobs(program: Command, runner: Runner): void {
  filterCommand(program, 'jobs')
    .summary('Lists jobs, or the errors of retrying jobs')
    .description(
      `Errors are redacted, but a filter also matches hidden values, as in the commands that change jobs. ${READS}`,
    )
    .addOption(LIMIT)
    .option(
      '--sort <order>',
      'newest, slowest by the duration of the current or last attempt, or due for the scheduled jobs that run next',
      'newest',
    )
    .addOption(new Option('--by-error', 'counts the retrying jobs by their error').conflicts('sort'))
    .action(async (store, filter, { tz: timeZone, byError, ...options }) => {
      const limit = parseLimit(options.limit);
      const sort = parseChoice('--sort', options.sort, ['newest', 'slowest', 'due']);
      const list = byError
        ? (await import('../jobs/list-retry-groups.js')).listRetryGroups
        : (await import('../jobs/list-jobs.js')).listJobs;
      await runner.onStore('read', list, { name: 'jobs', store, filter, timeZone, ...options, limit, sort });
    });
}

function defineShowJob(program: Command, runner: Runner): void {
  storeCommand(program, 'show-job')
    .summary('Shows a job and why it is not running')
    .description(`Also lists its attempts and steps. Secrets are redacted. Times are in UTC. ${READS}`)
    .argument('<id>', JOB)
    .action(async (store, id, options) => {
      const { showJob } = await import('../jobs/show-job.js');
      await runner.onStore('read', showJob, { name: 'show-job', store, id, ...options });
    });
}

function defineChanges(program: Command, runner: Runner): void {
  for (const { name, summary, details } of CHANGES) {
    const command = filterCommand(program, name)
      .summary(summary)
      .description(`${details}\n\n${SELECTING}\n\n${WRITES}`)
      .option('--all', 'selects the jobs of every queue; required if you give no filter', false)
      .option('--dry-run', 'only counts the jobs; works while an application has the directory open', false)
      .addOption(REASON)
      .action(async (store, filter, { tz: timeZone, ...options }) => {
        const access = options.dryRun ? 'read' : 'write';
        const { changeJobs } = await import('../jobs/change-jobs.js');
        await runner.onStore(access, changeJobs, { name, store, filter, timeZone, ...options });
      });
    if (name === 'retry') addRetryOptions(command);
    if (name === 'reschedule') {
      command
        .option('--delay <duration>', `starts the jobs this long from now, ${DURATIONS}`)
        .option(
          '--at <time>',
          `starts the jobs at this time, such as '2027-03-01 08:00', 2027-03-01T08:00Z or now; a time without an ` +
            'offset is in the zone of --tz, and a past time is rejected',
        );
    }
  }
}

function defineErase(program: Command, runner: Runner): void {
  storeCommand(program, 'erase')
    .summary('Erases jobs and all that derives from them')
    .description(`Cancels and deletes jobs in any state, with their spawned jobs, steps, streams and messages, and the
      copies of their data. This cannot be undone, and the command does not ask for confirmation. It is safe to repeat.
      A log's files hold the data until you run holdfast compact. ${WRITES}`)
    .argument('<id...>', 'the ids of the jobs')
    .addOption(REASON)
    .action(async (store, ids, options) => {
      const { eraseJobs } = await import('../jobs/erase-jobs.js');
      await runner.onStore('write', eraseJobs, { name: 'erase', store, ids, ...options });
    });
}

function defineLimits(program: Command, runner: Runner): void {
  const maxGroups = STORE_LIMITS.pageRowsMax;
  storeCommand(program, 'limits')
    .summary("Shows a queue's limits and their use")
    .description(`Also lists up to ${maxGroups} of its groups: held and paused ones, then the largest. ${READS}`)
    .argument('<queue>', QUEUE)
    .option('--prefix <text>', 'lists only the groups whose keys start with this text')
    .addOption(LIMIT)
    .action(async (store, queue, options) => {
      const limit = parseLimit(options.limit);
      if (limit > maxGroups) {
        throw new UsageError(`--limit must be at most ${maxGroups}. Use --prefix to find a small group.`);
      }
      const { showLimits } = await import('../jobs/show-limits.js');
      await runner.onStore('read', showLimits, { name: 'limits', store, queue, ...options, limit });
    });
}

function definePause(program: Command, runner: Runner): void {
  storeCommand(program, 'pause')
    .summary('Pauses a queue or a group')
    .description(`Workers start none of its jobs, but running jobs continue. ${WRITES}`)
    .argument('<queue>', QUEUE)
    .option('--group <key>', 'pauses only this group of the queue')
    .option('--for <duration>', `resumes automatically after this time, ${DURATIONS}`)
    .addOption(REASON)
    .addOption(NEW_QUEUE)
    .option('--new-group', `accepts a new group ${NEW_NAME}`)
    .action(async (store, queue, { for: duration, ...options }) => {
      const forMs = duration === undefined ? undefined : parseDuration('--for', duration);
      const { pause } = await import('../jobs/pause.js');
      await runner.onStore('write', pause, { name: 'pause', store, queue, forMs, ...options });
    });
}

function defineResume(program: Command, runner: Runner): void {
  storeCommand(program, 'resume')
    .summary('Resumes a queue or a group')
    .description(WRITES)
    .argument('<queue>', QUEUE)
    .option('--group <key>', 'resumes this group instead of the queue')
    .addOption(REASON)
    .action(async (store, queue, options) => {
      const { resume } = await import('../jobs/pause.js');
      await runner.onStore('write', resume, { name: 'resume', store, queue, ...options });
    });
}

function defineEnqueue(program: Command, runner: Runner): void {
  storeCommand(program, 'enqueue')
    .summary('Enqueues a job and prints its id')
    .description(`The queue's codec and job defaults apply, but not its schemas. ${WRITES}`)
    .argument('<queue>', QUEUE)
    .argument('<name>', 'the name of the job')
    .argument('<payload>', `a JSON value, such as '{"id":1}'`, parsePayload)
    .option('--delay <duration>', `delays the job by this long, ${DURATIONS}`)
    .option('--priority <n>', 'lower numbers run first (default: that of the queue, or 0)')
    .option('--attempts <n>', `the maximum number of attempts (default: that of the queue, or ${DEFAULT_MAX_ATTEMPTS})`)
    .option(
      '--retry-for <duration>',
      'how long the job is retried after its first failure, or "unlimited" (default: that of the queue, or unlimited)',
    )
    .option('--key <key>', 'a dedupe key: enqueues nothing while a job with this key is waiting or running')
    .option('--group <key>', "the job's group, such as a tenant's id")
    .option('--cost <n>', 'how many starts the job counts as in rate limits (default: 1)')
    .addOption(NEW_QUEUE)
    .action(async (store, queue, name, payload, { delay, priority, attempts, retryFor, ...rest }) => {
      const { key, group, cost, ...options } = rest;
      const job = {
        name,
        payload,
        ...(delay !== undefined && { delayMs: parseDuration('--delay', delay) }),
        ...(priority !== undefined && { priority: parseInteger('--priority', priority) }),
        ...(attempts !== undefined && { maxAttempts: parseInteger('--attempts', attempts) }),
        ...(retryFor !== undefined && { retryForMs: parseRetryFor(retryFor) }),
        ...(key !== undefined && { dedupe: { key } }),
        ...(group !== undefined && { group }),
        ...(cost !== undefined && { cost: parseInteger('--cost', cost) }),
      };
      const { enqueue } = await import('../jobs/enqueue.js');
      await runner.onStore('write', enqueue, { name: 'enqueue', store, queue, job, ...options });
    });
}

function defineSteps(program: Command, runner: Runner): void {
  storeCommand(program, 'steps')
    .summary("Lists a job's recorded steps")
    .description(`Secrets are redacted. Times are in UTC. ${READS}`)
    .argument('<id>', JOB)
    .action(async (store, id, options) => {
      const { listSteps } = await import('../jobs/steps.js');
      await runner.onStore('read', listSteps, { name: 'steps', store, id, ...options });
    });
}

function defineSend(program: Command, runner: Runner): void {
  storeCommand(program, 'send')
    .summary('Sends a message to a job')
    .description(`The message can have a payload only if the job's queue has a built-in codec. With a custom codec, use
      the REST API. ${WRITES}`)
    .argument('<id>', JOB)
    .argument('<name>', 'the name of the message')
    .argument('[payload]', `a JSON value, such as '{"by":"ada"}'`, parsePayload)
    .option('--step <name>', 'the receive step that waits for the message; required if that step has a key')
    .addOption(REASON)
    .action(async (store, id, name, payload, { step, ...options }) => {
      const message = { name, ...(payload !== undefined && { payload }), ...(step !== undefined && { step }) };
      const { sendMessage } = await import('../jobs/steps.js');
      await runner.onStore('write', sendMessage, { name: 'send', store, id, message, ...options });
    });
}

function defineRetryFrom(program: Command, runner: Runner): void {
  storeCommand(program, 'retry-from')
    .summary('Retries a dead job from a step')
    .description(`That step and all later ones run again, even if they had completed. ${WRITES}`)
    .argument('<id>', JOB)
    .argument('<step>', 'the name of a recorded step')
    .option('--only', 'runs only that step again, which must have failed, and keeps the later results', false)
    .option('--dry-run', 'only lists the steps that would run again', false)
    .addOption(REASON)
    .action(async (store, id, step, options) => {
      const { retryFrom } = await import('../jobs/steps.js');
      await runner.onStore(options.dryRun ? 'read' : 'write', retryFrom, {
        name: 'retry-from',
        store,
        id,
        step,
        ...options,
      });
    });
}

function defineExport(program: Command, runner: Runner): void {
  filterCommand(program, 'export')
    .summary('Writes jobs as JSON Lines or CSV')
    .description(`Jobs are written oldest first, with their payloads. Secrets are not redacted. ${READS}

      Save CSV with --output, because a redirect in Windows PowerShell changes the characters outside ASCII.`)
    .option('--format <format>', 'jsonl for importing, or csv (default: csv for a .csv file, otherwise jsonl)')
    .option('-o, --output <file>', 'a file that does not exist yet, or - for standard output', '-')
    .action(async (store, filter, { tz: timeZone, ...options }) => {
      if (options.output === '') throw new UsageError('--output needs the name of a file.');
      const output = options.output === '-' ? undefined : expandHome(options.output);
      const defaultFormat = /\.csv$/i.test(options.output) ? 'csv' : 'jsonl';
      const format = parseChoice('--format', options.format?.toLowerCase() ?? defaultFormat, ['jsonl', 'csv']);
      if (options.json && format === 'csv' && output === undefined) {
        throw new UsageError('--json with CSV needs --output.');
      }
      const { exportFile } = await import('../jobs/export-file.js');
      await runner.onStore('read', exportFile, { name: 'export', store, filter, timeZone, ...options, format, output });
    });
}

function defineImport(program: Command, runner: Runner): void {
  storeCommand(program, 'import')
    .summary('Enqueues the jobs of a file')
    .description(`Each line is a job, such as {"queue":"mail","name":"welcome","payload":{"userId":7}}.
      The file must be in UTF-8, or in UTF-16 with a byte order mark.

      The whole file is validated first, though not with your schemas. If any line is invalid, nothing is written. Jobs
      that were imported before are skipped. ${WRITES}`)
    .argument('<file>', 'a JSON Lines file, or - for standard input', expandHome)
    .option('--dry-run', 'only checks the file; works while an application has the directory open', false)
    .option('--queue <name>', "puts every job into this queue, under that queue's codec (default: the line's queue)")
    .option('--include-finished', 'also imports completed and cancelled jobs, which then run again', false)
    .addOption(NEW_QUEUE)
    .action(async (store, file, options) => {
      const { importFile, importSource } = await import('../jobs/import-file.js');
      const source = await importSource(file, runner.context);
      await runner.onStore<ImportCommand>(
        options.dryRun ? 'read' : 'write',
        (input, opened, context) => importFile(input, source, opened, context),
        { name: 'import', store, file, ...options },
      );
    });
}

function defineImportBullmq(program: Command, runner: Runner): void {
  storeCommand(program, 'import-bullmq')
    .summary('Copies jobs from BullMQ')
    .description(`Copies waiting, delayed and failed jobs, and never changes Redis. Stop the BullMQ workers first.
      Jobs that were imported before are skipped. If some jobs cannot be imported, the command lists them and exits
      with 1.

      For a Redis cluster, the prefix must have a hash tag, such as {bull}, and the URL must name the node that holds
      it. For TLS, start the URL with rediss://.

      ${WRITES}`)
    .argument('<redis-url>', 'a URL such as redis://localhost:6379/0')
    .option('--prefix <prefix>', "BullMQ's key prefix", 'bull')
    .option(
      '--queue <name>',
      'imports only this queue, under another name if you write name=target; can be repeated (default: all queues)',
      (name, names: string[] = []) => [...names, name],
    )
    .option('--dry-run', 'only reports what would be imported', false)
    .action(async (store, url, options) => {
      const { importBullmq } = await import('../bullmq/import-bullmq.js');
      await runner.run(importBullmq, { name: 'import-bullmq', store, url, ...options });
    });
}

function filterCommand(program: Command, name: string) {
  return storeCommand(program, name)
    .argument('[filter...]', 'job ids, or terms that must all match')
    .option('--tz <zone>', "the time zone of dates in the filter, such as UTC (default: this machine's)")
    .addHelpText('after', FILTER_SYNTAX);
}
