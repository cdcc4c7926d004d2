import type { JobStore } from '@holdfast/contract';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { actionOrigin } from './action-origin.js';
import type { PauseCommand, ResumeCommand } from './job-command-line.js';
import { pauseText } from './job-text.js';
import { checkQueue } from './queue-names.js';

export async function pause(command: PauseCommand, store: JobStore, context: CommandContext): Promise<ExitCode> {
  const { queue, forMs } = command;
  const isNew = await checkQueue(store, command);
  const paused = await store.pause(queue, actionOrigin(command, context), forMs === undefined ? {} : { forMs });
  if (command.json) context.out.jsonLines({ queue, isNew, paused });
  else context.out.line(`${isNew ? 'The new queue' : 'Queue'} "${queue}" is ${pauseText(paused)}.`);
  return EXIT.ok;
}

export async function resume(command: ResumeCommand, store: JobStore, context: CommandContext): Promise<ExitCode> {
  const { queue } = command;
  if (await checkQueue(store, { queue, newQueue: false })) {
    throw new CommandError(EXIT.usage, `There is no queue "${queue}".`, 'List the queues with: holdfast stats <store>');
  }
  const wasPaused = await store.resume(queue, actionOrigin(command, context));
  if (command.json) context.out.jsonLines({ queue, wasPaused });
  else context.out.line(wasPaused ? `Resumed queue "${queue}".` : `Queue "${queue}" was not paused.`);
  return EXIT.ok;
}
