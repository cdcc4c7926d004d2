import { FLOW_HELP } from './flows/flow-help.js';
import { JOB_HELP } from './jobs/job-help.js';
import { SCHEDULE_HELP } from './schedules/schedule-help.js';

const CODES = `Exit codes: 0 success · 1 log damaged or data lost · 2 usage error · 3 read or write error ·
  4 unknown log format · 5 rejected (store in use, or target not empty) · 70 internal error`;

/** The help text of each command. */
export const HELP = {
  holdfast: `holdfast: manages the jobs, schedules, flows and log of a Holdfast store

Jobs (<store> is a directory or a database URL):
  holdfast stats <store>                                counts the jobs of each queue by state
  holdfast jobs <store> [filter]                        lists jobs
  holdfast retry <store> <id... | filter>               retries dead jobs
  holdfast cancel <store> <id... | filter>              cancels waiting and running jobs
  holdfast limits <store> <queue>                       shows a queue's limits and its largest groups
  holdfast pause <store> <queue> [--group key]          pauses a queue or a group
  holdfast resume <store> <queue> [--group key]         resumes a queue or a group
  holdfast enqueue <store> <queue> <name> <payload>     enqueues one job
  holdfast export <store> [filter]                      writes jobs as JSON Lines or CSV
  holdfast import <store> <file>                        enqueues the jobs of a JSON Lines file

Schedules:
  holdfast schedules <store> [queue]                    lists schedules
  holdfast show-schedule <store> <queue> <key>          shows a schedule with its next ticks and its history
  holdfast pause-schedule <store> <queue> <key>         pauses a schedule
  holdfast resume-schedule <store> <queue> <key>        resumes a schedule
  holdfast run-schedule <store> <queue> <key>           enqueues a schedule's job now
  holdfast remove-schedule <store> <queue> <key>        removes a schedule
  holdfast backfill <store> <queue> <key> <from> <to>   enqueues a job for each tick of a past range

Flows and batches:
  holdfast flows <store> [state]                        lists flows and batches
  holdfast show-flow <store> <id>                       shows a flow with its jobs
  holdfast retry-flow <store> <id>                      retries a flow's dead jobs
  holdfast cancel-flow <store> <id>                     cancels a flow's unfinished jobs

Storage and dashboard:
  holdfast verify <dir> [--json]                        checks a log for damage
  holdfast repair <dir> --to <new-dir> [--dry-run]      copies the intact records of a damaged log
  holdfast snapshot <dir> <target>                      makes a backup of a log
  holdfast move <from> <to>                             copies everything into an empty store
  holdfast dump <dir> [--segment n] [--from seq] ...    prints segments, frames and records as JSON lines
  holdfast dashboard <dir | postgres://… | mysql://…>   serves the dashboard on this machine

  holdfast <command> --help                             shows the help for a command
  holdfast --version

stats, jobs, limits, export, schedules, show-schedule, flows, show-flow, verify, snapshot and dump only read, and
work while an application has the directory open. repair and move need the directory to themselves. The other
commands connect to a running application that shares the directory, as Nest's logStore does by default.

${CODES}`,

  verify: `holdfast verify <dir> [--json]

Checks an entire log: headers, frames, record checksums and the history of every job. Reports whether the
log is valid, ends with an incomplete write, or is damaged, and where.

It writes nothing and takes no lock, so it can run while the store is open. A write in progress may then
look incomplete.

  --json    prints JSON instead of text

${CODES}
An incomplete write exits with 0: it was never acknowledged, unless the disk damaged it afterwards.`,

  repair: `holdfast repair <dir> --to <new-dir> [--dry-run] [--json]

Copies every intact record in <dir> into a new log and reports what was lost. <dir> is never modified.
Jobs keep their ids, and new lease tokens are higher than all earlier ones. The report is also saved in
<new-dir> as repair-report.json.

  --to <new-dir>   an empty directory, or one that does not exist yet
  --dry-run        reports what would be lost, and writes nothing
  --json           prints JSON instead of text

Stop every process that uses <dir> first. Jobs whose completion was lost will run again; the report lists them.

${CODES}`,

  snapshot: `holdfast snapshot <dir> <target> [--json]

Makes a point-in-time backup of a log, including everything acknowledged before the command started.
The log is verified first, and a damaged log is not copied. It takes no lock, so it can run while the
store is open.

The backup can be opened as a store. It will not reuse any id or token that the original store assigns
in its next 1,000 opens.

  <target>   an empty directory, or one that does not exist yet
  --json     prints JSON instead of text

${CODES}`,

  move: `holdfast move <from> <to> [--schema name] [--keep n] [--json]

Copies all jobs, with their ids and full state, and all schedules, limits and flows into an empty store: from
a log to a database, from a database to a log, or between databases (PostgreSQL, MySQL or MariaDB). The copy is
atomic, and is committed only after everything has been read back and compared.

The source must not be in use, and is not modified. Do not open <to> until the move has finished.
If a move is interrupted, run it again: it removes the partial copy and starts over.

  <from>, <to>    a directory, or a URL such as postgres://app@db/app or mysql://app@db/app
  --schema name   the database schema, for both sides if both are databases; default: the store's default
  --keep n        copies only the last n completed and cancelled jobs of each queue; <from> must be a directory
  --json          prints JSON instead of text

${CODES}`,

  dump: `holdfast dump <dir> [--segment n] [--from seq] [--job id] [--no-payload]

Prints the log as JSON lines: one per segment header, frame and record, in order. It writes nothing and
takes no lock, so it can run while the store is open. Damage and incomplete writes are reported on
stderr, and the dump continues after damage.

  --segment n     prints only this segment
  --from seq      prints only frames from this sequence number on
  --job id        prints only this job's records; takes a job id or the job's number in the log
  --no-payload    omits payloads, results, the values of entries, and bodies that cannot be decoded

Control and other invisible characters are escaped, so the output is safe to show in a terminal.

${CODES}`,

  dashboard: `holdfast dashboard <dir | postgres://… | mysql://…> [--port n] [--role viewer|operator|admin]
                   [--read-only] [--schema name]

Serves the dashboard on 127.0.0.1 until you press Ctrl-C, and prints its URL. The URL contains a token
that gives access to anyone who has it.

If an application shares the directory, the dashboard connects to it and never takes the log over. While the
application is stopped, or if it has exclusive access, the dashboard is read-only: it checks the log for changes
every 5 seconds, rejects all actions and writes nothing.

If the directory is not in use, this command opens it, and hands it over when an application that shares it
starts. An application that needs exclusive access cannot open it meanwhile.

  --port n        the port to listen on; default: any free port
  --role          the role of anyone who opens the URL; default: admin
  --read-only     only reads the files of a directory, even if changes are possible
  --schema name   the database schema; default: holdfast, or the holdfast_ tables in a MySQL URL's database

${CODES}`,

  ...JOB_HELP,
  ...SCHEDULE_HELP,
  ...FLOW_HELP,
} as const;

export type HelpTopic = keyof typeof HELP;
