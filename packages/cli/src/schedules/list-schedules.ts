import type { FailingJob, JobStore, Schedule } from '@holdfast/contract';
import { readPages } from '@holdfast/contract/internal';
import { Schedules } from '@holdfast/core';
import type { CommandContext } from '../command-context.js';
import { timeText } from '../jobs/job-text.js';
import { operatorOn } from '../operator-actions.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { counted, countText } from '../terminal/format.js';
import { type Column, tableLines } from '../terminal/table.js';
import { outcomeText, previousJobText, scheduleJson, timingText } from './schedule-text.js';

interface SchedulesCommand extends StoreCommand<'schedules'> {
  /** `undefined` selects every queue. */
  readonly queue: string | undefined;
  readonly keyPrefix: string | undefined;
  readonly onlyWarnings: boolean;
  readonly limit: number;
}

const COLUMNS: readonly Column<Schedule & { readonly failing?: FailingJob }>[] = [
  { title: 'QUEUE', text: ({ queue }) => queue },
  { title: 'KEY', text: ({ key }) => key },
  { title: 'TIMING', text: ({ timing }) => timingText(timing) },
  {
    title: 'STATUS',
    text: ({ status, warnings }) => [...new Set([status, ...warnings.map(({ kind }) => kind)])].join(', '),
  },
  { title: 'NEXT TICK', text: ({ nextAtMs }) => (nextAtMs === undefined ? '' : timeText(nextAtMs)) },
  { title: 'LAST OUTCOME', text: ({ outcomes: [last] }) => (last === undefined ? '' : outcomeText(last)) },
  { title: '', text: ({ failing, policy }) => (failing === undefined ? '' : previousJobText(policy, failing)) },
];

export async function listSchedules(
  command: SchedulesCommand,
  store: JobStore,
  context: CommandContext,
): Promise<void> {
  const source = new Schedules(store);
  const { out, err } = context;
  const { schedules: found, total } = await findSchedules(command, source);
  const { views } = await operatorOn(store, context);
  const schedules = await views.schedules.withFailingJobs(found);
  const hasMore = total > schedules.length;
  if (command.json) return out.jsonLines({ schedules: schedules.map(scheduleJson), total, hasMore });
  if (schedules.length === 0) return err.line('No schedule matches.');
  for (const line of tableLines(COLUMNS, schedules)) out.line(line);
  if (hasMore)
    err.line(`Showing ${countText(schedules.length)} of ${counted(total, 'schedule')}. Use --limit to see more.`);
}

/** With --warnings it reads every page, because `Schedules.warnings` is bounded and could miss those of one queue. */
async function findSchedules({ queue, keyPrefix, onlyWarnings, limit }: SchedulesCommand, source: Schedules) {
  const filter = { ...(queue && { queue }), ...(keyPrefix && { keyPrefix }) };
  const schedules: Schedule[] = [];
  let total = 0;
  for await (const page of readPages((request) => source.list({ ...filter, ...request }))) {
    const matching = page.schedules.filter(({ warnings }) => !onlyWarnings || warnings.length > 0);
    schedules.push(...matching.slice(0, limit - schedules.length));
    total = onlyWarnings ? total + matching.length : page.total;
    if (!onlyWarnings && schedules.length >= limit) break;
  }
  return { schedules, total };
}
