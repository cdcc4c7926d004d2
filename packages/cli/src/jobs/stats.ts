import { JOB_STATES, type JobState, type JobStore, type QueuePause } from '@holdfast/contract';
import { isInternalQueue } from '@holdfast/contract/internal';
import { queuesInUse } from '@holdfast/core/internal';
import { countStepRetries, withStepRetries } from '@holdfast/core/internal/operator';
import type { CommandContext } from '../command-context.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { counted, countText } from '../terminal/format.js';
import { type Column, tableLines } from '../terminal/table.js';
import { pauseText, stateText } from './job-text.js';

type StatsCommand = StoreCommand<'stats'>;

interface Row {
  readonly name: string;
  readonly counts: Readonly<Record<JobState, number>>;
  readonly paused?: QueuePause;
}

const COLUMNS: readonly Column<Row>[] = [
  { title: 'QUEUE', text: ({ name }) => name },
  ...JOB_STATES.map((state) => ({
    title: stateText(state).toUpperCase(),
    alignRight: true,
    text: ({ counts }: Row) => countText(counts[state]),
  })),
  { title: '', text: ({ paused }) => (paused === undefined ? '' : pauseText(paused)) },
];

/** Prints the number of jobs in each queue by state. */
export async function stats(command: StatsCommand, store: JobStore, { out, err }: CommandContext): Promise<ExitCode> {
  const all = (await store.queues()).filter(({ name }) => !isInternalQueue(name));
  // A script may be waiting for the counts of a queue to reach zero.
  const shown = command.json ? all : await queuesInUse(store, all);
  const queues = withStepRetries(shown, await countStepRetries(store)).map(({ throughput: _, ...queue }) => queue);
  const sum = (state: JobState) => queues.reduce((count, { counts }) => count + counts[state], 0);
  const total = Object.fromEntries(JOB_STATES.map((state) => [state, sum(state)])) as Row['counts'];
  if (command.json) out.jsonLines({ queues, total });
  else if (queues.length === 0) out.line('The store has no queues.');
  else for (const line of tableLines<Row>(COLUMNS, [...queues, { name: 'Total', counts: total }])) out.line(line);
  const retrying = queues.reduce((count, queue) => count + queue.retrying, 0);
  // Not a column, because scripts read those by position.
  if (retrying > 0 && !command.json)
    err.line(`SCHEDULED includes ${counted(retrying, 'retrying job')}. See: holdfast status`);
  return EXIT.ok;
}
