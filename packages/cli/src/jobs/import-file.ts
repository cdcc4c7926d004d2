import { createReadStream, statSync } from 'node:fs';
import type { ImportReport, JobStore } from '@holdfast/contract';
import type { ImportSource } from '@holdfast/core/internal/operator';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { actionsOn, commandUser } from '../operator-actions.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { counted, countText } from '../terminal/format.js';

export interface ImportCommand extends StoreCommand<'import'> {
  /** `-` is standard input. */
  readonly file: string;
  readonly dryRun: boolean;
  readonly newQueue: boolean;
  readonly keepKeys: boolean;
}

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
  const options = { preview: command.dryRun, allowSimilarQueues: command.newQueue, keepKeys: command.keepKeys };
  const report = await actionsOn(store, context).enqueue.import(source, options, commandUser(context));
  const isValid = report.status !== 'invalid';
  if (command.json) out.jsonLines(report);
  else if (isValid) for (const line of summaryLines(report)) out.line(line);
  else for (const line of errorLines(report)) err.line(line);
  return isValid ? EXIT.ok : EXIT.usage;
}

function summaryLines(report: ImportReport): string[] {
  const { status, created, duplicates, expired, dependants = 0, withSteps = 0, finished, queues } = report;
  const isPreview = status === 'preview';
  const skipped = isPreview ? 'Would skip' : 'Skipped';
  return [
    `${isPreview ? 'Would import up to' : 'Imported'} ${counted(created, 'job')}.`,
    duplicates > 0 && `${skipped} ${counted(duplicates, 'job')} that the store already has.`,
    expired > 0 && `${skipped} ${counted(expired, 'expired job')}.`,
    dependants > 0 &&
      `${skipped} ${counted(dependants, 'job')} with dependencies. Use "holdfast move" to keep flows and batches, ` +
        'or set "hasDependencies": false on a line to run that job alone.',
    withSteps > 0 &&
      `${skipped} ${counted(withSteps, 'job')} with recorded steps or unread messages. Use "holdfast move" to keep ` +
        'them, or set "hasSteps": false on a line to run all steps of that job again.',
    isPreview && finished > 0 && `${counted(finished, 'completed or cancelled job')} would run again.`,
    ...(report.warnings ?? []),
    ...queues.map(
      ({ queue, jobs, isNew }) => `  ${queue}: ${countText(jobs)} in the file${isNew ? ' (new queue)' : ''}`,
    ),
  ].filter((line) => line !== false);
}

function errorLines({ errors, errorCount }: ImportReport): string[] {
  const shown = errorCount > errors.length ? ` The first ${errors.length} are shown.` : '';
  return [
    ...errors.map(({ line, message }) => `Line ${line}: ${message}`),
    `Nothing was imported: the file has ${counted(errorCount, 'invalid line')}.${shown}`,
  ];
}
