import type { FlowMember, FlowRow, Total } from '@holdfast/contract';
import { formatCount, formatNoun, formatTotal } from '../../../format/number.js';
import { stateLabel } from '../../../format/state-label.js';

export const flowText = {
  kinds: { flow: 'Flow', batch: 'Batch' },
  loading: 'Loading the flow',
  notFound: 'Flow not found',
  deleted: 'Deleted',
  incompleteLink: 'The link does not name a flow.',
  allFlows: 'All flows',
  summary: 'Summary',
  id: 'ID',
  copyId: 'Copy flow ID',
  copied: 'Copied',
  created: 'Created',
  ended: 'Ended',
  keptUntil: 'Kept until',
  queues: 'Queues',
  sealBy: 'Seal by',
  sealByNote: 'The batch is not sealed, so it can still grow. Its callback dies at this time unless jobs are added.',
  callback: 'Callback',
  failed: (key: string, others: number) =>
    others === 0 ? `The job ${key} is dead.` : `The job ${key} and ${formatNoun(others, 'other')} are dead.`,
  waitsForFailingJob: (kind: FlowRow['kind']) => `This ${kind} waits for a failing job.`,
  retrying: (total: Total) => `${formatTotal(total)} retrying`,
  deadInBatch: (count: number) => `${formatNoun(count, 'job')} of this batch ${count === 1 ? 'is' : 'are'} dead.`,
  noDeadJobs: 'These jobs have been retried or deleted',
  openJob: 'Open the job',
  views: 'Views of the flow',
  graphView: 'Graph',
  tableView: 'Table',
  graph: 'Graph of the flow',
  nodeTitle: ({ key, name, queue }: FlowMember) => `${key} (${name} in ${queue})`,
  groupName: (members: readonly FlowMember[]) => {
    const name = members[0]?.name;
    return members.every((member) => member.name === name)
      ? `${formatCount(members.length)} × ${name}`
      : formatNoun(members.length, 'job');
  },
  stateCounts: (counts: ReadonlyMap<string, number>) =>
    [...counts].map(([state, count]) => `${formatCount(count)}\u00a0${stateLabel(state)}`).join(', '),
  table: 'Jobs of the flow',
  columns: { key: 'Key', state: 'State', job: 'Job', after: 'Depends on', error: 'Error' },
  keyLabel: 'Key contains',
  stateLabel: 'State',
  anyState: 'All states',
  stateOption: (state: string, count: number) => `${stateLabel(state)} (${formatCount(count)})`,
  onlyNode: (name: string) => `Showing only ${name}.`,
  showAll: 'Show all jobs',
  noMatch: 'No matching jobs',
  jobInQueue: ({ name, queue }: FlowMember) => `${name} in ${queue}`,
  more: (count: number) => ` and ${formatCount(count)} more`,
  runsAnyway: ' (runs even if they fail)',
  endedBy: (key: string) => `Did not run because of ${key}`,
} as const;
