import { createReadStream, statSync } from 'node:fs';
import type { ImportReport, ImportSkips, JobStore } from '@holdfast/contract';
import type { ImportSource } from '@holdfast/core/internal/operator';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { actionsOn, commandUser } from '../operator-actions.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { counted, countText } from '../terminal/format.js';
import { visibleName } from '../terminal/visible-text.js';

export interface ImportCommand extends StoreCommand<'import'> {
  /** `-` is standard input. */
  readonly file: string;
  readonly dryRun: boolean;
  readonly newQueue: boolean;
  readonly queue?: string;
  readonly includeFinished: boolean;
}

const SKIP_TEXTS: Record<keyof ImportSkips, (jobs: number) => string> = {
  duplicates: (jobs) => `${counted(jobs, 'job')} that the store already has.`,
  finished: (jobs) => `${counted(jobs, 'completed or cancelled job')}. To run such jobs again, add --include-finished.`,
  expired: (jobs) => `${counted(jobs, 'expired job')}.`,
  withSteps: (jobs) =>
    `${counted(jobs, 'job')} with recorded steps or unread messages. Use "holdfast move" to keep them, or set ` +
    '"hasSteps": false on a line to run all steps of that job again.',
  dependants: (jobs) =>
    `${counted(jobs, 'job')} with dependencies. Use "holdfast move" to keep flows and batches, or set ` +
    '"hasDependencies": false on a line to run that job alone.',
  behindSkipped: (jobs) =>
    `${counted(jobs, 'job')} behind a skipped job in an ordered group. Use "holdfast move" to keep the group, or set ` +
    '"ordered": false on a line to let that job overtake.',
  keyConflicts: (jobs) => `${counted(jobs, 'job')} whose dedupe key another job holds.`,
};

/** Call this before opening the store, so that a slow pipe does not keep the store locked. */
export async function importSource(file: string, context: CommandContext): Promise<ImportSource> {
  // After a `stat` of a pipe without `bigint`, Node resolves imports without following links, and misses the driver.
  const stats = file === '-' ? undefined : statSync(file, { bigint: true });
  if (stats?.isFile()) return () => createReadStream(file);
  if (stats?.isDirectory())
    throw new CommandError(EXIT.unreadable, `${file} is a directory.`, 'Name a JSON Lines file.');
  // An import reads its input twice, and a pipe can be read only once.
  const chunks: Uint8Array[] = await (stats === undefined ? context.stdin() : createReadStream(file)).toArray();
  return () => chunks;
}

export async function importFile(
  command: ImportCommand,
  source: ImportSource,
  store: JobStore,
  context: CommandContext,
): Promise<ExitCode> {
  const { out, err } = context;
  const { dryRun: preview, newQueue: allowSimilarQueues, queue, includeFinished } = command;
  const options = { preview, allowSimilarQueues, queue, includeFinished };
  const report = await actionsOn(store, context).enqueue.import(source, options, commandUser(context));
  const isValid = report.status !== 'invalid';
  if (command.json) out.jsonLines(report);
  else if (isValid) for (const line of summaryLines(report)) out.line(line);
  else for (const line of errorLines(report, command)) err.line(line);
  return isValid ? EXIT.ok : EXIT.usage;
}

function summaryLines(report: ImportReport): string[] {
  const { status, created, queues } = report;
  const isPreview = status === 'preview';
  const reasons = (Object.keys(SKIP_TEXTS) as (keyof ImportSkips)[]).filter((reason) => report[reason] > 0);
  const skipped = isPreview ? 'Would skip' : 'Skipped';
  return [
    `${isPreview ? 'Would import' : 'Imported'} ${counted(created, 'job')}.`,
    ...reasons.map((reason) => `${skipped} ${SKIP_TEXTS[reason](report[reason])}`),
    ...(report.warnings ?? []),
    ...queues.map(
      ({ queue, jobs, isNew }) =>
        `  ${visibleName(queue)}: ${countText(jobs)} in the file${isNew ? ' (new queue)' : ''}`,
    ),
  ];
}

function errorLines({ errors, errorCount, misspelledQueues }: ImportReport, command: ImportCommand): string[] {
  const shown = errorCount > errors.length ? ` The first ${errors.length} are shown.` : '';
  return [
    ...errors.map(({ line, message }) => `Line ${line}: ${message}`),
    `Nothing was imported: the file has ${counted(errorCount, 'invalid line')}.${shown}`,
    ...(misspelledQueues && !command.newQueue
      ? ['To create queues with names like existing ones, add --new-queue.']
      : []),
  ];
}
