import { createWriteStream, existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { pipeline } from 'node:stream/promises';
import type { JobStore } from '@holdfast/contract';
import { JobDependencies } from '@holdfast/core/internal';
import { type ExportFormat, exportJobs, withFullSearch } from '@holdfast/core/internal/operator';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { counted } from '../terminal/format.js';
import type { Output } from '../terminal/output.js';
import { asciiJson } from '../terminal/visible-text.js';
import { type FilterWords, jobFilter } from './job-filter.js';

interface ExportCommand extends StoreCommand<'export'>, FilterWords {
  readonly format: ExportFormat;
  /** Default: standard output. */
  readonly output: string | undefined;
}

/** Writes the jobs that match to a file or to standard output. Nothing is redacted. */
export async function exportFile(command: ExportCommand, store: JobStore, context: CommandContext): Promise<ExitCode> {
  const { format, output } = command;
  const { out } = context;
  if (output !== undefined && existsSync(output)) {
    throw new CommandError(EXIT.rejected, `${output} already exists.`, 'Choose another name, or delete it first.');
  }
  const filter = await jobFilter(command, store, context.now());
  const records = await exportJobs(withFullSearch(store), filter, { format, dependencies: new JobDependencies(store) });
  if (output === undefined) {
    await print(records, format, out);
    return EXIT.ok;
  }
  const jobs = (await save(records, output)) - (format === 'csv' ? 1 : 0);
  if (command.json) out.jsonLines({ file: output, format, jobs });
  else out.line(`Exported ${counted(jobs, 'job')} to ${output}.`);
  return EXIT.ok;
}

async function print(records: AsyncIterable<string>, format: ExportFormat, out: Output): Promise<void> {
  for await (const record of records) {
    // CSV has no escapes that a spreadsheet reads, so it stays in UTF-8.
    out.escaped(format === 'csv' ? record : asciiJson(record));
    await out.settle();
    if (out.gone) return;
  }
}

/** The file gets its name only when it is complete. @returns the number of records */
async function save(records: AsyncIterable<string>, file: string): Promise<number> {
  const partial = `${file}.partial`;
  let count = 0;
  async function* counting(): AsyncGenerator<string> {
    for await (const record of records) {
      count++;
      yield record;
    }
  }
  try {
    await pipeline(counting(), createWriteStream(partial, { flush: true }));
    await rename(partial, file);
    return count;
  } finally {
    await rm(partial, { force: true });
  }
}
