import { createReadStream, statSync } from 'node:fs';
import type { ImportReport, JobStore } from '@holdfast/contract';
import { type ImportSource, importJobs } from '@holdfast/core/job-files';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { counted, countText } from '../terminal/format.js';
import type { ImportCommand } from './job-command-line.js';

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
  { out, err, now }: CommandContext,
): Promise<ExitCode> {
  const options = { nowMs: now(), preview: command.dryRun, allowSimilarQueues: command.newQueue };
  const report = await importJobs(store, source, options);
  const isValid = report.status !== 'invalid';
  if (command.json) out.jsonLines(report);
  else if (isValid) for (const line of summaryLines(report)) out.line(line);
  else for (const line of errorLines(report)) err.line(line);
  return isValid ? EXIT.ok : EXIT.usage;
}

function summaryLines({ status, created, duplicates, expired, finished, queues }: ImportReport): string[] {
  const isPreview = status === 'preview';
  const skipped = isPreview ? 'Would skip' : 'Skipped';
  return [
    `${isPreview ? 'Would import up to' : 'Imported'} ${counted(created, 'job')}.`,
    duplicates > 0 && `${skipped} ${counted(duplicates, 'job')} that the store already has.`,
    expired > 0 && `${skipped} ${counted(expired, 'expired job')}.`,
    isPreview && finished > 0 && `${counted(finished, 'completed or cancelled job')} would run again.`,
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
