import type { CurrentStep } from '@holdfast/contract';
import type { JobActionKind } from '../../api/actions.js';
import type { JobSort } from '../../api/jobs.js';
import { formatCount, formatNoun } from '../../format/number.js';
import { actionLabels } from '../actions/action-text.js';

const matchingJobs = (total?: number) => `${total === undefined ? '' : `${formatCount(total)} `}matching jobs`;

const covered = (checked: number, total: number | undefined) =>
  `${formatCount(checked)}${total === undefined ? '' : ` of about ${formatCount(Math.max(total, checked))}`}`;

export const jobsText = {
  title: 'Jobs',
  loading: 'Loading jobs',
  facets: {
    state: { title: 'State', list: 'States', any: 'Any state', find: 'Find a state' },
    queue: { title: 'Queue', list: 'Queues to list', any: 'Any queue', find: 'Find a queue' },
    name: { title: 'Job name', list: 'Job names', any: 'Any name', find: 'Find a name' },
    all: 'All',
    more: (count: number) => `${formatCount(count)} more`,
    fewer: 'Show fewer',
  },
  state: {
    scheduled: 'Scheduled or retrying',
    upcoming: 'Scheduled',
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
  filterPlaceholder: 'Search or filter: text in a payload or error, an id, took:>2s',
  filterCompletions: 'Filter suggestions',
  notApplied: (term: string) => `“${term}” is not applied yet. Finish it, or press Enter.`,
  invalidFilter: 'Correct the filter to see jobs',
  selection: 'Selection',
  selected: (count: number) => `${formatNoun(count, 'job')} selected`,
  allSelected: (total: number | undefined, except: number) =>
    `All ${matchingJobs(total)}${except === 0 ? '' : ` except ${formatCount(except)}`} are selected`,
  selectAll: (total?: number) => `Select all ${matchingJobs(total)}`,
  selectFirst: 'Select jobs first.',
  tooMany: 'Select at most 1,000 individual jobs, or select all matching jobs.',
  tooManyExcluded: 'Deselect at most 1,000 jobs, or narrow the filter.',
  eraseNeedsIds: 'Select up to 1,000 jobs with their checkboxes, so that the audit trail does not keep your search.',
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
    duration: 'Duration',
    when: 'When',
    size: 'Size',
    preview: 'Payload',
    worker: 'Worker',
    error: 'Step, wait or error',
  },
  sort: {
    title: 'Order of the jobs',
    button: (order: string) => `Sort: ${order}`,
    item: (order: string) => `${order} first`,
    newest: 'Newest',
    slowest: 'Slowest',
    due: 'Next due',
  },
  retries: {
    views: 'Views of the retrying jobs',
    byJob: 'By job',
    byError: 'By error',
    loading: 'Loading errors',
    nextAttempt: 'Next attempt',
    example: 'Example',
    runNow: 'Run all now',
    counted: (jobs: number, total: number | undefined) => `${covered(jobs, total)} retrying jobs counted`,
    others: (jobs: number) => `These are the largest groups. They leave out ${formatNoun(jobs, 'retrying job')}.`,
  },
  line: {
    step: (name: string) => `Step: ${name}`,
    wait({ name, kind, messages = [] }: CurrentStep): string {
      if (kind === 'receive') return `Waits for ${messages.map((message) => `“${message}”`).join(' or ')}`;
      return kind === 'sleep' ? `Sleeps in “${name}”` : `Waits for the jobs of “${name}”`;
    },
    upTo: 'for up to',
    progress: (json: string) => `Progress: ${json}`,
  },
  progress: 'Progress',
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
    now: 'now',
    waiting: 'waiting',
    ago: 'ago',
  },
  removed: 'moved on',
  newer: (count: number) => `${formatCount(count)} newer: show`,
  select: (id: string) => `Select job ${id}`,
  selectPage: 'Select all jobs of this page',
  emptyAll: 'No jobs yet',
  emptyState: (state: string) => `No ${state.toLowerCase()} jobs`,
  emptySorted: { slowest: 'No matching job has started', due: 'No matching job is scheduled or retrying' },
  search: {
    label: 'Search progress',
    status: { running: 'Searching…', stopped: 'Search stopped.', done: 'Search finished.' },
    button: { running: 'Stop', stopped: 'Continue', done: 'Search again' },
    failed: (cause: string) => `Search failed: ${cause}`,
    count: (found: number, checked: number, total: number | undefined) =>
      `${formatNoun(found, 'job')} found, ${covered(checked, total)} checked`,
    sorted(sort: JobSort, checked: number, isAll: boolean, total: number | undefined): string {
      const first = { slowest: 'The slowest', due: 'The next due' }[sort];
      return `${first} of ${isAll ? formatNoun(checked, 'job') : `the newest ${covered(checked, total)} jobs`}`;
    },
    noneYet: 'Nothing found so far',
  },
  emptyFiltered: 'No job matches the filter',
  retention: 'If the job has finished, it may have been deleted under the retention settings of its queue.',
  clearFilter: 'Clear the filter',
} as const;
