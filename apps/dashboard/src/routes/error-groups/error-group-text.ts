import type { DeadGroup } from '@holdfast/contract';
import { formatCount, formatNoun } from '../../format/number.js';
import { escapeOuterSpace } from '../../format/untrusted-text.js';

const COUNTS_SHOWN = 12;

export const errorGroupText = {
  title: 'Errors',
  columns: { count: 'Jobs', error: 'Error', queues: 'Queues', actions: 'Actions' },
  noMessage: '(no message)',
  removeAll: 'Delete all',
  open: (count: number) => `View ${formatNoun(count, 'job')}`,
  newer: (errors: number) => `${formatCount(errors)} newer: show`,
  countsOf,
  names: 'Job names',
  stackLoading: 'Loading the stack trace',
  stackOf: (id: string) => `Stack trace of job ${id}`,
  example: 'This is the error of one job. Numbers and ids may differ in the others.',
  errorsLike: (error: string) => `Errors like “${error}”`,
  jobs: (count: number) => (count === 1 ? 'job' : 'jobs'),
  mixed: 'Mixed group: these jobs may have failed in different steps or with different codes.',
} as const;

/** The largest parts. A group does not report how many it has in all. */
function countsOf(parts: DeadGroup['queues'] | DeadGroup['names']): string {
  const counts = parts.map(
    (part) => `${escapeOuterSpace('queue' in part ? part.queue : part.name)} ${formatCount(part.count)}`,
  );
  return (counts.length > COUNTS_SHOWN ? [...counts.slice(0, COUNTS_SHOWN), 'and others'] : counts).join(' · ');
}
