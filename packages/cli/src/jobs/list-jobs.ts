import type { JobFilter, JobStore, JobsResponse } from '@holdfast/contract';
import { filtersByDuration, formatDuration } from '@holdfast/contract/internal';
import { dueJobs, matchingPages, slowestJobs, timedRows, withFullSearch } from '@holdfast/core/internal/operator';
import type { CommandContext } from '../command-context.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { operatorOn } from '../operator-actions.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { counted } from '../terminal/format.js';
import { type Column, tableLines } from '../terminal/table.js';
import { type FilterWords, jobFilter } from './job-filter.js';
import { errorText, jobStateText, timeText } from './job-text.js';

export interface JobsCommand extends StoreCommand<'jobs'>, FilterWords {
  readonly limit: number;
  readonly sort: 'newest' | 'slowest' | 'due';
}

type Row = JobsResponse['rows'][number];

const GROUP: Column<Row> = { title: 'GROUP', text: ({ group = '' }) => group };

const TOOK: Column<Row> = {
  title: 'TOOK',
  alignRight: true,
  text: ({ durationMs }) => (durationMs === undefined ? '' : formatDuration(durationMs)),
};
const DUE: Column<Row> = { title: 'DUE', text: ({ runAtMs }) => timeText(runAtMs) };
const COLUMNS: readonly Column<Row>[] = [
  { title: 'ID', text: ({ id }) => id },
  { title: 'QUEUE', text: ({ queue }) => queue },
  { title: 'NAME', text: ({ name }) => name },
  GROUP,
  { title: 'STATE', text: (job) => jobStateText(job) + (job.step ? ` (step ${job.step.name})` : '') },
  { title: 'ATTEMPTS', alignRight: true, text: ({ attempts, maxAttempts }) => `${attempts}/${maxAttempts ?? '∞'}` },
  TOOK,
  { title: 'ENQUEUED', text: ({ enqueuedAtMs }) => timeText(enqueuedAtMs) },
  DUE,
  { title: 'LAST ERROR', text: ({ lastError }) => errorText(lastError) },
];

/** Prints the first jobs that match. The search runs until it has enough jobs or has read them all. */
export async function listJobs(command: JobsCommand, store: JobStore, context: CommandContext): Promise<ExitCode> {
  const { out, err } = context;
  const { limit, sort } = command;
  const filter = await jobFilter(command, store, context.now());
  const found = await findJobs(withFullSearch(store), filter, sort, limit + 1, context.now());
  const hasMore = found.length > limit;
  const { views } = await operatorOn(store, context);
  const jobs = await views.jobs.rows(found.slice(0, limit));
  const hasGroups = jobs.some(({ group }) => group !== undefined);
  // The last two appear only on request, because scripts read the other columns by position.
  const isShown = new Map([
    [GROUP, hasGroups],
    [TOOK, sort === 'slowest' || filtersByDuration(filter)],
    [DUE, sort === 'due'],
  ]);
  const columns = COLUMNS.filter((column) => isShown.get(column) ?? true);
  if (command.json) out.jsonLines({ jobs, hasMore });
  else if (jobs.length === 0) err.line('No job matches.');
  else for (const line of tableLines(columns, jobs)) out.line(line);
  if (hasMore && !command.json)
    err.line(`Showing the ${sort === 'due' ? 'next' : sort} ${counted(jobs.length, 'job')}. Use --limit to see more.`);
  return EXIT.ok;
}

/** Returns at least `count` jobs, if so many match. */
async function findJobs(
  store: JobStore,
  filter: JobFilter,
  sort: JobsCommand['sort'],
  count: number,
  nowMs: number,
): Promise<readonly Row[]> {
  if (sort === 'slowest') return (await slowestJobs(store, filter, { limit: count }, nowMs)).rows;
  if (sort === 'due') return (await dueJobs(store, filter, { limit: count })).rows;
  const found: Row[] = [];
  for await (const rows of matchingPages(store, filter)) {
    if (found.push(...(await timedRows(store, rows, filter))) >= count) break;
  }
  return found;
}
