import type { JobStore } from '@holdfast/contract';
import type { CommandContext } from '../command-context.js';
import type { ExitCode } from '../exit-code.js';
import { runOnStore } from '../source/run-on-store.js';
import { changeJobs } from './change-jobs.js';
import { enqueue } from './enqueue.js';
import { exportFile } from './export-file.js';
import { importFile, importSource } from './import-file.js';
import type { JobCommand } from './job-command-line.js';
import { listJobs } from './list-jobs.js';
import { pause, resume } from './pause.js';
import { showLimits } from './show-limits.js';
import { stats } from './stats.js';

export async function runJobCommand(command: JobCommand, context: CommandContext): Promise<ExitCode> {
  return runOnStore(command, isReadOnly(command) ? 'read' : 'write', context, await prepare(command, context));
}

function isReadOnly(command: JobCommand): boolean {
  return 'dryRun' in command ? command.dryRun : ['stats', 'jobs', 'limits', 'export'].includes(command.name);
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
    case 'limits':
      return (store) => showLimits(command, store, context);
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
