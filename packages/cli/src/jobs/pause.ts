import type { JobStore } from '@holdfast/contract';
import { Limits } from '@holdfast/core';
import type { CommandContext } from '../command-context.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { actionsOn, commandUser } from '../operator-actions.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { pauseText } from './job-text.js';
import { type QueueWord, requireQueue } from './queue-names.js';

interface PauseCommand extends StoreCommand<'pause'>, QueueWord {
  readonly group?: string;
  readonly newGroup?: true;
  readonly forMs: number | undefined;
  readonly reason?: string;
}

interface ResumeCommand extends StoreCommand<'resume'> {
  readonly queue: string;
  readonly group?: string;
  readonly reason?: string;
}

export async function pause(command: PauseCommand, store: JobStore, context: CommandContext): Promise<ExitCode> {
  const { queue, group, forMs } = command;
  const request = { queue, group, forMs, allowNewQueue: command.newQueue, allowNewGroup: command.newGroup };
  const by = commandUser(context, command.reason);
  const { paused, isNew, warnings = [] } = await actionsOn(store, context).queue.pause(request, by);
  for (const warning of warnings) context.err.line(warning, 'warning');
  if (command.json) context.out.jsonLines({ queue, group, isNew, paused });
  else context.out.line(`${subjectText(command, isNew)} is ${pauseText(paused)}.`);
  return EXIT.ok;
}

export async function resume(command: ResumeCommand, store: JobStore, context: CommandContext): Promise<ExitCode> {
  const { queue, group } = command;
  // Pausing a group does not create its queue, so a queue that has groups need not exist.
  const hasGroups = group !== undefined && (await new Limits(store).groups({ queue, limit: 1 })).groups.length > 0;
  if (!hasGroups) await requireQueue(store, queue);
  const request = { queue, group, allowNewQueue: hasGroups };
  const wasPaused = await actionsOn(store, context).queue.resume(request, commandUser(context, command.reason));
  const subject = subjectText(command, false);
  if (command.json) context.out.jsonLines({ queue, group, wasPaused });
  else
    context.out.line(
      wasPaused ? `Resumed ${subject.replace(/^./, (first) => first.toLowerCase())}.` : `${subject} was not paused.`,
    );
  return EXIT.ok;
}

function subjectText({ queue, group }: PauseCommand | ResumeCommand, isNew: boolean): string {
  if (group === undefined) return `${isNew ? 'The new queue' : 'Queue'} "${queue}"`;
  return `Group "${group}" of ${isNew ? 'the new queue' : 'queue'} "${queue}"`;
}
