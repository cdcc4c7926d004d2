import type { FlowId, FlowResponse, JobState, JobStore } from '@holdfast/contract';
import type { CommandContext } from '../command-context.js';
import { errorText, jobStateText } from '../jobs/job-text.js';
import { operatorOn } from '../operator-actions.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { counted, countText } from '../terminal/format.js';
import { type Column, tableLines } from '../terminal/table.js';
import { FLOW_COLUMNS } from './list-flows.js';

interface ShowFlowCommand extends StoreCommand<'show-flow'> {
  readonly id: FlowId;
  readonly limit: number;
}

type FlowMember = FlowResponse['flow']['members'][number];

const DEPENDENCIES_SHOWN = 3;

/** If the table cannot show all jobs, it prefers the states that come first. */
const URGENCY: readonly (JobState | 'failing')[] = [
  'dead',
  'cancelled',
  'failing',
  'leased',
  'ready',
  'scheduled',
  'completed',
];

const MEMBER_COLUMNS: readonly Column<FlowMember>[] = [
  { title: 'KEY', text: ({ key }) => key },
  { title: 'JOB', text: ({ jobId }) => jobId },
  { title: 'QUEUE', text: ({ queue }) => queue },
  { title: 'NAME', text: ({ name }) => name },
  { title: 'STATE', text: jobStateText },
  { title: 'AFTER', text: dependenciesText },
  { title: 'CAUSE', text: ({ cause, error, failing }) => cause ?? errorText(error ?? failing?.error) },
];

export async function showFlow(command: ShowFlowCommand, store: JobStore, context: CommandContext): Promise<void> {
  const { out, err } = context;
  const { flows } = (await operatorOn(store, context)).views;
  const flow = await flows.show(command.id);
  if (command.json) return out.jsonLines(flow);
  const { members } = flow;
  const shown = mostUrgent(members, command.limit);
  for (const line of [...tableLines(FLOW_COLUMNS, [flow]), '', ...tableLines(MEMBER_COLUMNS, shown)]) out.line(line);
  if (shown.length < members.length) {
    err.line(`Showing ${countText(shown.length)} of ${counted(members.length, 'job')}. Use --limit to see more.`);
  }
}

/** Keeps the order of the flow. A job that caused a failure is preferred to those that ended because of it. */
function mostUrgent(members: readonly FlowMember[], limit: number): FlowMember[] {
  const rank = ({ state, cause, failing, retrying }: FlowMember) =>
    2 * URGENCY.indexOf(failing || retrying ? 'failing' : state) + (cause === undefined ? 0 : 1);
  const chosen = new Set(members.toSorted((one, other) => rank(one) - rank(other)).slice(0, limit));
  return members.filter((member) => chosen.has(member));
}

function dependenciesText({ after }: FlowMember): string {
  const hidden = after.length - DEPENDENCIES_SHOWN;
  return `${after.slice(0, DEPENDENCIES_SHOWN).join(', ')}${hidden > 0 ? ` and ${countText(hidden)} more` : ''}`;
}
