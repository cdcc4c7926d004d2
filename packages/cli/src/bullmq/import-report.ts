import { counted, countText } from '../terminal/format.js';
import { tableLines } from '../terminal/table.js';

const TITLES = {
  ready: 'ready',
  scheduled: 'scheduled',
  dead: 'dead',
  importedBefore: 'imported before',
  leftBehind: 'left behind',
  completed: 'completed',
  fromSchedulers: 'from schedulers',
};
type Count = keyof typeof TITLES;

export interface QueueReport extends Record<Count, number> {
  /** The name in BullMQ. */
  readonly queue: string;
  /** The queue of the store that receives the jobs. */
  readonly target: string;
  /** Whether this run paused the queue. */
  paused: boolean;
}

export interface BullmqReport {
  readonly dryRun: boolean;
  imported: number;
  leftBehind: number;
  readonly queues: QueueReport[];
  /** The first of the jobs that were left behind. */
  readonly problems: { queue: string; id: string; state: string; reason: string }[];
  readonly schedulers: { queue: string; key: string; decorator: string }[];
  readonly notImported: readonly string[];
  readonly warnings: string[];
}

export function emptyReport(dryRun: boolean): BullmqReport {
  const notImported = [
    'completed jobs',
    'schedulers and their pending jobs',
    'events',
    'metrics',
    'job logs',
    'limits',
    'deduplication windows',
  ];
  return { dryRun, imported: 0, leftBehind: 0, queues: [], problems: [], schedulers: [], notImported, warnings: [] };
}

export function reportLines(report: BullmqReport): string[] {
  const { dryRun, queues, problems, leftBehind, schedulers } = report;
  const columns = Object.entries(TITLES).map(([count, title]) => ({
    title: title.toUpperCase(),
    alignRight: true,
    text: (row: QueueReport) => countText(row[count as Count]),
  }));
  return [
    `${dryRun ? 'Would import' : 'Imported'} ${counted(report.imported, 'job')}.`,
    ...tableLines(
      [
        { title: 'QUEUE', text: ({ queue, target }) => (target === queue ? queue : `${queue} -> ${target}`) },
        ...columns,
      ],
      queues,
    ),
    ...queues.map(({ target, paused }) => paused && `${dryRun ? 'Would pause' : 'Paused'} "${target}", as in BullMQ.`),
    `Not imported: ${report.notImported.join(', ')}.`,
    schedulers.length > 0 && 'To replace the schedulers, add these to your handlers:',
    ...schedulers.map(({ queue, decorator }) => `  ${queue}: ${decorator}`),
    leftBehind > 0 && `${dryRun ? 'Would leave' : 'Left'} ${counted(leftBehind, 'job')} behind:`,
    ...problems.map(({ queue, id, state, reason }) => `  ${queue} ${id} (${state}): ${reason}.`),
    leftBehind > problems.length && `  and ${countText(leftBehind - problems.length)} more.`,
    ...report.warnings,
  ].filter((line) => line !== false);
}
