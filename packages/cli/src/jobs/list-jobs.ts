import type { JobStore, JobsResponse } from '@holdfast/contract';
import { errorSummary } from '@holdfast/contract/internal';
import { withStepSearch, withSteps } from '@holdfast/core/internal/operator';
import { matchingJobs } from '@holdfast/core/job-files';
import type { CommandContext } from '../command-context.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { counted } from '../terminal/format.js';
import { type Column, tableLines } from '../terminal/table.js';
import { type FilterWords, jobFilter } from './job-filter.js';
import { errorText, jobStateText, timeText } from './job-text.js';

interface JobsCommand extends StoreCommand<'jobs'>, FilterWords {
  readonly limit: number;
}

type Row = JobsResponse['rows'][number];

const GROUP: Column<Row> = { title: 'GROUP', text: ({ group = '' }) => group };

const COLUMNS: readonly Column<Row>[] = [
  { title: 'ID', text: ({ id }) => id },
  { title: 'QUEUE', text: ({ queue }) => queue },
  { title: 'NAME', text: ({ name }) => name },
  GROUP,
  { title: 'STATE', text: (job) => jobStateText(job) + (job.step ? ` (step ${job.step.name})` : '') },
  { title: 'ATTEMPTS', alignRight: true, text: ({ attempts, maxAttempts }) => `${attempts}/${maxAttempts ?? '∞'}` },
  { title: 'ENQUEUED', text: ({ enqueuedAtMs }) => timeText(enqueuedAtMs) },
  { title: 'LAST ERROR', text: ({ lastError }) => errorText(lastError) },
];

/** Prints the newest jobs that match. The search runs until it has enough jobs or has read them all. */
export async function listJobs(command: JobsCommand, store: JobStore, context: CommandContext): Promise<ExitCode> {
  const { out, err } = context;
  const found: Row[] = [];
  let hasMore = false;
  for await (const job of matchingJobs(withStepSearch(store), await jobFilter(command, store, context.now()))) {
    hasMore = found.length === command.limit;
    if (hasMore) break;
    found.push(job);
  }
  const jobs = await withSteps(store, found, async (_, error) => ({ ...error, message: errorSummary(error.message) }));
  const columns = COLUMNS.filter((column) => column !== GROUP || jobs.some(({ group }) => group !== undefined));
  if (command.json) out.jsonLines({ jobs, hasMore });
  else if (jobs.length === 0) err.line('No job matches.');
  else for (const line of tableLines(columns, jobs)) out.line(line);
  if (hasMore && !command.json) err.line(`Showing the newest ${counted(jobs.length, 'job')}. Use --limit to see more.`);
  return EXIT.ok;
}
