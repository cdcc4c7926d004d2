import type { JobStore, RetryGroup } from '@holdfast/contract';
import { retryGroups, withFullSearch } from '@holdfast/core/internal/operator';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { operatorOn } from '../operator-actions.js';
import { counted } from '../terminal/format.js';
import { type Column, tableLines } from '../terminal/table.js';
import { jobFilter } from './job-filter.js';
import { errorText, timeText } from './job-text.js';
import type { JobsCommand } from './list-jobs.js';

const COLUMNS: readonly Column<RetryGroup>[] = [
  { title: 'JOBS', alignRight: true, text: ({ count }) => count.toLocaleString('en') },
  { title: 'QUEUES', text: ({ queues }) => queues[0]!.queue + (queues.length > 1 ? ' and others' : '') },
  { title: 'NEXT ATTEMPT', text: ({ nextAttemptAtMs }) => timeText(nextAttemptAtMs) },
  { title: 'FILTER', text: ({ fingerprint }) => `cause:${fingerprint}` },
  { title: 'ERROR', text: ({ errorClass, example }) => errorText({ class: errorClass, message: example.message }) },
];

/** Prints the largest groups of the retrying jobs that match. */
export async function listRetryGroups(
  command: JobsCommand,
  store: JobStore,
  context: CommandContext,
): Promise<ExitCode> {
  const { out, err } = context;
  const filter = await jobFilter(command, store, context.now());
  if ((filter.state ?? 'scheduled') !== 'scheduled' || filter.upcoming) {
    throw new CommandError(EXIT.usage, '--by-error groups only retrying jobs.', 'Remove the state from the filter.');
  }
  const { views } = await operatorOn(store, context);
  const { groups, jobs } = await retryGroups(withFullSearch(store), filter, {
    limit: command.limit,
    shown: (rows) => views.jobs.rows(rows),
  });
  const others = groups.reduce((left, { count }) => left - count, jobs);
  if (command.json) out.jsonLines({ groups, hasMore: others > 0 });
  else if (groups.length === 0) err.line('No retrying job matches.');
  else for (const line of tableLines(COLUMNS, groups)) out.line(line);
  if (groups.length > 0 && command.filter.length > 0 && !command.json)
    err.line('JOBS counts only the jobs that match your filter. To select them, use it together with FILTER.');
  if (others > 0 && !command.json)
    err.line(`Not shown: the errors of ${counted(others, 'job')}. Use --limit to see more.`);
  return EXIT.ok;
}
