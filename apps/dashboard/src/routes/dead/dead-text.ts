import type { DeadGroup } from '@holdfast/contract';
import { formatCount, formatNoun } from '../../format/number.js';

const COUNTS_SHOWN = 12;

export const deadText = {
  title: 'Dead letters',
  loading: 'Loading dead jobs',
  views: 'Views',
  byError: 'By error',
  byJob: 'By job',
  emptyTitle: 'No dead jobs',
  emptyNote: 'A job appears here when its last attempt fails or its handler throws an UnrecoverableError.',
  emptyInQueue: (queue: string) => `No dead jobs in ${queue}`,
  allQueues: 'Show all queues',
  groups: 'Errors',
  groupsLoading: 'Loading errors',
  columns: { count: 'Jobs', error: 'Error', queues: 'Queues', last: 'Last failure', actions: 'Actions' },
  noMessage: '(no message)',
  searchLabel: 'Search dead letters',
  searchPlaceholder: 'Search errors and payloads',
  errorsFound: 'These errors contain the text. Their counts and actions cover all of their jobs.',
  searchJobs: 'Search the payloads too',
  jobsFound: 'These dead jobs contain the text in their payload, error or name.',
  noneFound: 'No dead job matches',
  retention: 'Older dead jobs may have been deleted under the retention settings of their queues.',
  redrive: (count: number) => (count === 1 ? 'Retry' : 'Retry all'),
  redriveGroup: (error: string) => `Retry all: ${error}`,
  retryCause: 'These jobs never ran. Retry the dead jobs that they depend on, or their flows.',
  removeAll: 'Delete all',
  open: (count: number) => `View ${formatNoun(count, 'job')}`,
  since: 'First failure',
  ago: 'ago',
  newer: (errors: number) => `${formatCount(errors)} newer: show`,
  countsOf,
  names: 'Job names',
  samples: 'Latest jobs',
  stackLoading: 'Loading the stack trace',
  stackOf: (id: string) => `Stack trace of job ${id}`,
  example: 'One example: numbers and ids may differ in the other jobs',
  errorsLike: (error: string) => `Errors like “${error}”`,
  jobs: (count: number) => (count === 1 ? 'job' : 'jobs'),
  mixed: 'Mixed group: these jobs may have failed in different steps or with different codes.',
} as const;

/** The largest parts. A group does not report how many it has in all. */
function countsOf(parts: DeadGroup['queues'] | DeadGroup['names']): string {
  const counts = parts.map((part) => `${'queue' in part ? part.queue : part.name} ${formatCount(part.count)}`);
  return (counts.length > COUNTS_SHOWN ? [...counts.slice(0, COUNTS_SHOWN), 'and others'] : counts).join(' · ');
}
