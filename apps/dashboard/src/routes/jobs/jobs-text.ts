import type { CurrentStep, JobRow } from '@holdfast/contract';
import type { JobActionKind } from '../../api/actions.js';
import { formatCount, formatNoun } from '../../format/number.js';
import { actionLabels } from '../actions/action-text.js';

const matchingJobs = (total?: number) => `${total === undefined ? '' : `${formatCount(total)} `}matching jobs`;

export const jobsText = {
  atStep({ name, kind, state, messages = [] }: CurrentStep, job: Pick<JobRow, 'state' | 'lastError'>): string {
    const waits = {
      sleep: ' sleeping',
      receive: ` waits for ${messages.join(' or ')}`,
      spawn: ' waits for its jobs',
      run: '',
      transaction: '',
    };
    const wait = state === 'waiting' && job.state === 'scheduled' ? waits[kind] : '';
    return wait || job.lastError ? `${name}:${wait}` : name;
  },
  title: 'Jobs',
  loading: 'Loading jobs',
  tabs: 'States',
  tab: {
    all: 'All',
    scheduled: 'Scheduled',
    ready: 'Ready',
    leased: 'Running',
    retrying: 'Retrying',
    completed: 'Completed',
    dead: 'Dead',
    cancelled: 'Cancelled',
  },
  queue: 'Queue',
  allQueues: 'All queues',
  filter: 'Filter',
  filterPlaceholder: 'Search or filter, for example: dead queue:receipts error:ECONNREFUSED age:<1h payload.user.id:42',
  filterCompletions: 'Filter suggestions',
  invalidFilter: 'Correct the filter to see jobs',
  selection: 'Selection',
  selected: (count: number) => `${formatNoun(count, 'job')} selected`,
  allSelected: (total?: number) => `All ${matchingJobs(total)} are selected`,
  selectAll: (total?: number) => `Select all ${matchingJobs(total)}`,
  selectHint: 'Select jobs to see actions.',
  selectFirst: 'Select jobs first.',
  tooMany: 'Select at most 1,000 individual jobs, or select all matching jobs.',
  bulkUnsupported: 'This store does not support bulk operations.',
  actionLabel: (action: JobActionKind, count: number) => {
    const jobs = formatNoun(count, 'job');
    if (action === 'runNow') return `Run ${jobs} now`;
    const { verb } = actionLabels[action];
    return action === 'reprioritise' ? `${verb} of ${jobs}` : `${verb} ${jobs}`;
  },
  clear: 'Clear',
  columns: {
    state: 'State',
    job: 'Job',
    queue: 'Queue',
    group: 'Group',
    attempt: 'Attempt',
    priority: 'Priority',
    enqueued: 'Enqueued',
    when: 'When',
    size: 'Size',
    preview: 'Payload',
    worker: 'Worker',
    error: 'Step or last error',
  },
  jobAndPayload: 'Job and payload',
  columnsButton: 'Columns',
  columnsTitle: 'Visible columns',
  resetColumns: 'Reset to default',
  views: 'Views',
  viewsTitle: 'Saved views',
  noViews: 'No saved views. Views are stored in this browser.',
  saveView: 'Save this view as',
  save: 'Save',
  openView: 'Open view',
  deleteView: (name: string) => `Delete view ${name}`,
  attempts: (attempts: number, max: number | null) => `${attempts}/${max ?? '∞'}`,
  when: {
    dueIn: 'in',
    dueNow: 'now',
    waiting: 'waiting',
    blocked: 'blocked',
    running: 'running',
    ago: 'ago',
  },
  removed: 'moved on',
  newer: (count: number) => `${formatCount(count)} newer: show`,
  select: (id: string) => `Select job ${id}`,
  selectPage: 'Select all jobs of this page',
  emptyAll: 'No jobs yet',
  emptyState: (state: string) => `No ${state.toLowerCase()} jobs`,
  search: {
    label: 'Search progress',
    status: { running: 'Searching…', stopped: 'Search stopped.', done: 'Search finished.' },
    button: { running: 'Stop', stopped: 'Continue', done: 'Search again' },
    failed: (cause: string) => `Search failed: ${cause}`,
    count: (found: number, checked: number, total: number | undefined) => {
      const of = total === undefined ? '' : ` of about ${formatCount(Math.max(total, checked))}`;
      return `${formatNoun(found, 'job')} found, ${formatCount(checked)}${of} checked`;
    },
    narrow: 'Searching one queue is faster:',
    noneYet: 'Nothing found so far',
  },
  emptyFiltered: 'No job matches the filter',
  retention: 'If the job has finished, it may have been deleted under the retention settings of its queue.',
  clearFilter: 'Clear the filter',
} as const;
