import type { FailingJob, FlowCounts, FlowRow, FlowState, JobStore } from '@holdfast/contract';
import { readPages } from '@holdfast/contract/internal';
import { Flows } from '@holdfast/core';
import type { CommandContext } from '../command-context.js';
import { failingJobText } from '../jobs/failing-job-text.js';
import { timeText } from '../jobs/job-text.js';
import { operatorOn } from '../operator-actions.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { countText } from '../terminal/format.js';
import { type Column, tableLines } from '../terminal/table.js';

interface FlowsCommand extends StoreCommand<'flows'> {
  /** `undefined` selects every state. */
  readonly state: FlowState | undefined;
  readonly limit: number;
}

const countColumn = (title: string, count: keyof FlowCounts): Column<FlowRow> => ({
  title,
  alignRight: true,
  text: ({ counts }) => countText(counts[count]),
});

export const FLOW_COLUMNS: readonly Column<FlowRow & { readonly failing?: FailingJob }>[] = [
  { title: 'ID', text: ({ id }) => id },
  { title: 'KIND', text: ({ kind, sealByMs }) => (sealByMs === undefined ? kind : `${kind} (not sealed)`) },
  { title: 'NAME', text: ({ name = '' }) => name },
  { title: 'STATE', text: ({ state }) => state },
  countColumn('JOBS', 'total'),
  countColumn('COMPLETED', 'completed'),
  countColumn('DEAD', 'dead'),
  countColumn('CANCELLED', 'cancelled'),
  { title: 'CREATED', text: ({ createdAtMs }) => timeText(createdAtMs) },
  { title: '', text: ({ failing }) => (failing === undefined ? '' : `waits for ${failingJobText(failing)}`) },
];

export async function listFlows(command: FlowsCommand, store: JobStore, context: CommandContext): Promise<void> {
  const { out, err } = context;
  const source = new Flows({ store });
  const found = await findFlows(command, source);
  const { views } = await operatorOn(store, context);
  const flows = await views.flows.rowsWithFailingJobs(found.slice(0, command.limit));
  const hasMore = found.length > flows.length;
  if (command.json) return out.jsonLines({ flows, hasMore });
  if (flows.length === 0) return err.line('No flow matches.');
  for (const line of tableLines(FLOW_COLUMNS, flows)) out.line(line);
  if (hasMore) err.line(`Showing the newest ${countText(flows.length)}. Use --limit to see more.`);
}

/** Returns more than `limit` flows if there are more. */
async function findFlows({ state, limit }: FlowsCommand, source: Flows): Promise<FlowRow[]> {
  const flows: FlowRow[] = [];
  for await (const page of readPages((request) => source.list({ ...request, ...(state && { state }) }))) {
    flows.push(...page.flows);
    if (flows.length > limit) break;
  }
  return flows;
}
