import type { ImportReport, ImportSkips } from '@holdfast/contract';
import { formatCount, formatNoun } from '../../format/number.js';
import { visibleName } from '../../format/untrusted-text.js';

const SKIP_REASONS: Record<keyof ImportSkips, string> = {
  duplicates: 'already in the store',
  finished: 'completed or cancelled',
  expired: 'expired',
  withSteps: 'with steps or messages, which an import cannot restore',
  dependants: 'with dependencies, which an import cannot restore',
  behindSkipped: 'behind a skipped job in an ordered group',
  keyConflicts: 'with a dedupe key that another job holds',
};

export const importText = {
  title: 'Import jobs',
  close: 'Close',
  file: 'JSON Lines file',
  hint: 'One job on each line, with queue, name and payload. Nothing is imported until you confirm.',
  ownQueue: 'The queue that each line names',
  includeFinished: 'Also run completed and cancelled jobs again',
  createQueues: (queues: readonly string[]) =>
    `Create the ${queues.length === 1 ? 'queue' : 'queues'} ${queues.map(visibleName).join(', ')}`,
  notChecked: 'The file could not be checked.',
  chooseFile: 'Choose a file.',
  tooLarge: 'The file is larger than 32 MiB. Split it, or use the holdfast import command.',
  checking: 'Checking the file…',
  fixFile: 'Correct the file and choose it again.',
  nothingNew: 'The file has no jobs to import.',
  confirm: 'Import',
  invalid: ({ errorCount, errors }: ImportReport) =>
    `The file has ${formatNoun(errorCount, 'invalid line')}${errorCount > errors.length ? `. The first ${errors.length} are shown` : ''}`,
  errors: 'Invalid lines',
  line: (line: number) => `Line ${formatCount(line)}`,
  summary: (jobs: number) => `${formatNoun(jobs, 'job')} will be enqueued.`,
  queues: 'Jobs in the file by queue',
  queueJobs: (jobs: number, isNew: boolean) => `${formatNoun(jobs, 'job')} in the file${isNew ? ' (new queue)' : ''}`,
  imported: (jobs: number) => `Imported ${formatNoun(jobs, 'job')}`,
  skipped: 'Skipped jobs by reason',
  skippedJobs: (jobs: number) => `${formatCount(jobs)} skipped`,
  skippedSummary: (report: ImportReport) => {
    const parts = skipsIn(report).map(({ jobs, reason }) => `${formatCount(jobs)} ${reason}`);
    return parts.length === 0 ? '' : `Skipped: ${parts.join('; ')}.`;
  },
} as const;

export function skipsIn(report: ImportSkips): { jobs: number; reason: string }[] {
  const reasons = Object.entries(SKIP_REASONS) as [keyof ImportSkips, string][];
  return reasons.map(([name, reason]) => ({ jobs: report[name], reason })).filter(({ jobs }) => jobs > 0);
}
