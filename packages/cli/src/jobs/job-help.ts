export const STORE = `  <store>         a directory, or a URL such as postgres://app@db/app or mysql://app@db/app
  --schema name   the schema of the tables in a database
  --json          prints JSON instead of text`;

const FILTER = `Filters use the dashboard syntax. All terms must match. Quote terms that contain < or >.
  dead webhooks   state:dead queue:webhooks   name:send-receipt   group:acme   error:timeout   payload.orderId=o-1
  'age:<5m'   enqueued:2026-12-26   a job id   any other text, which is searched in payloads, errors and names
Dates are in the time zone of this machine, or in the one given with --tz, such as --tz UTC.`;

export const READS = 'It only reads, and works while an application has the directory open.';
export const WRITES =
  'It works while an application is running, unless that application has exclusive access to the directory.';
const NEW_QUEUE = '  --new-queue     accepts a new queue whose name is close to that of an existing one';
export const REASON = '  --reason text   is recorded with the action';

const change = (
  name: string,
  summary: string,
) => `holdfast ${name} <store> <id... | filter | --all> [--dry-run] [--reason text]

${summary} To select jobs by their text, write text:<words>.
${WRITES}

${STORE}
  --all           selects the jobs of every queue
  --dry-run       only counts the jobs; works while an application has the directory open
${REASON}

${FILTER}`;

/** The help of the commands that work on the jobs of a store. */
export const JOB_HELP = {
  stats: `holdfast stats <store> [--json]

Prints the number of jobs in each queue by state, and which queues are paused.
${READS}

${STORE}`,

  jobs: `holdfast jobs <store> [filter] [--limit n] [--json]

Lists the jobs that match, newest first.
${READS}

${STORE}
  --limit n       default: 50

${FILTER}`,

  retry: change('retry', 'Makes dead jobs ready again, with their attempts reset to 0.'),

  cancel: change('cancel', 'Cancels scheduled, ready and running jobs. This cannot be undone.'),

  limits: `holdfast limits <store> <queue> [--prefix text] [--limit n] [--json]

Shows the limits of a queue with their use, and its groups, largest backlog first.
${READS}

${STORE}
  --prefix text   lists only the groups whose keys start with this
  --limit n       groups to list; default: 50, at most 200`,

  pause: `holdfast pause <store> <queue> [--group key] [--for duration] [--reason text]

Stops workers from starting jobs of the queue. Running jobs continue.
${WRITES}

${STORE}
  --group key     pauses only this group of the queue
  --for duration  resumes automatically after this time, such as 30m
${REASON}
${NEW_QUEUE}`,

  resume: `holdfast resume <store> <queue> [--group key] [--reason text]

Resumes a paused queue.
${WRITES}

${STORE}
  --group key     resumes this group of the queue instead
${REASON}`,

  enqueue: `holdfast enqueue <store> <queue> <name> <payload> [--delay duration] [--priority n] [--attempts n] [--key key] ...

Enqueues one job and prints its id. The payload is JSON. The application's schemas and job defaults do not apply.
${WRITES}

${STORE}
  --delay time    starts the job no earlier than this, such as 30s or 2h
  --priority n    lower numbers run first; default: 0
  --attempts n    default: 5
  --key key       a dedupe key: enqueues nothing while a job with this key is waiting or running
  --group key     the job's group, such as a tenant's id
  --cost n        how many starts the job counts as in rate limits; default: 1
${NEW_QUEUE}`,

  export: `holdfast export <store> [filter] [--format jsonl|csv] [--output file]

Writes the jobs that match, oldest first, with their payloads. Secrets are not redacted.
${READS}

${STORE}
  --format        jsonl can be imported; csv is for spreadsheets. Default: csv for a .csv file, otherwise jsonl
  -o, --output    a file that does not exist yet; default: standard output

${FILTER}`,

  import: `holdfast import <store> <file | -> [--dry-run]

Enqueues the jobs of a JSON Lines file, such as {"queue":"mail","name":"welcome","payload":{"to":"a@example.com"}}.
If any line is invalid, nothing is written. Jobs that were imported before are skipped.
${WRITES}

${STORE}
  --dry-run       only checks the file; works while an application has the directory open
${NEW_QUEUE}`,
} as const;
