import { type JobStore, StoreLockedError } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { openLogView } from '@holdfast/core/view';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { databaseSource, KEEP_ALL } from '../source/guest-store.js';
import { openSource, ownerText } from '../source/open-source.js';
import { storePlace } from '../source/store-place.js';
import { changeJobs } from './change-jobs.js';
import { enqueue } from './enqueue.js';
import { exportFile } from './export-file.js';
import { importFile, importSource } from './import-file.js';
import type { JobCommand } from './job-command-line.js';
import { listJobs } from './list-jobs.js';
import { pause, resume } from './pause.js';
import { stats } from './stats.js';

/** The longest interval that a view accepts, so that a command sees a single snapshot of the log. */
const REREAD_MS = 3_600_000;

/** Opens the store, runs the command on it, and closes it. */
export async function runJobCommand(command: JobCommand, context: CommandContext): Promise<ExitCode> {
  const runOn = await prepare(command, context);
  const store = await openStore(command);
  try {
    const exitCode = await runOn(store);
    await context.out.flush();
    return exitCode;
  } finally {
    await store.close();
  }
}

async function prepare(command: JobCommand, context: CommandContext): Promise<(store: JobStore) => Promise<ExitCode>> {
  switch (command.name) {
    case 'stats':
      return (store) => stats(command, store, context);
    case 'jobs':
      return (store) => listJobs(command, store, context);
    case 'retry':
    case 'cancel':
      return (store) => changeJobs(command, store, context);
    case 'pause':
      return (store) => pause(command, store, context);
    case 'resume':
      return (store) => resume(command, store, context);
    case 'enqueue':
      return (store) => enqueue(command, store, context);
    case 'export':
      return (store) => exportFile(command, store, context);
    case 'import': {
      const source = await importSource(command.file, context);
      return (store) => importFile(command, source, store, context);
    }
  }
}

async function openStore(command: JobCommand): Promise<JobStore> {
  if (storePlace(command.store) !== 'directory') return (await databaseSource(command.store, command.schema)).open();
  const directory = command.store;
  // Opening would create a store in a mistyped directory.
  openSource(directory).close();
  if (isReadOnly(command)) {
    return openLogView({ directory, because: 'This command only reads.', everyMs: REREAD_MS, retention: KEEP_ALL });
  }
  try {
    return await openLogStore({ directory, retention: KEEP_ALL });
  } catch (cause) {
    if (!(cause instanceof StoreLockedError)) throw cause;
    const message = `Cannot change ${directory}: ${ownerText({ certainty: 'sure', pid: cause.holderPid })}.`;
    const nextStep = "Nothing was changed. Use that application's dashboard or admin API, or stop it first.";
    throw new CommandError(EXIT.rejected, message, nextStep, { cause });
  }
}

function isReadOnly(command: JobCommand): boolean {
  return 'dryRun' in command ? command.dryRun : ['stats', 'jobs', 'export'].includes(command.name);
}
