import type { JobStore } from '@holdfast/contract';
import { Limits } from '@holdfast/core';
import type { CommandContext } from '../command-context.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { actionOrigin } from './action-origin.js';
import type { PauseCommand, ResumeCommand } from './job-command-line.js';
import { pauseText } from './job-text.js';
import { checkQueue, requireQueue } from './queue-names.js';

export async function pause(command: PauseCommand, store: JobStore, context: CommandContext): Promise<ExitCode> {
  const { queue, group, forMs } = command;
  const isNew = await checkQueue(store, command);
  const by = actionOrigin(command, context);
  const options = forMs === undefined ? {} : { forMs };
  const paused = await (group === undefined
    ? store.pause(queue, by, options)
    : new Limits(store).pauseGroup(queue, group, by, options));
  if (command.json) context.out.jsonLines({ queue, group, isNew, paused });
  else context.out.line(`${subjectText(command, isNew)} is ${pauseText(paused)}.`);
  return EXIT.ok;
}

export async function resume(command: ResumeCommand, store: JobStore, context: CommandContext): Promise<ExitCode> {
  const { queue, group } = command;
  const by = actionOrigin(command, context);
  // Pausing a group does not create its queue, so the queue is checked only if there was no such pause.
  let wasPaused = group !== undefined && (await new Limits(store).resumeGroup(queue, group, by));
  if (!wasPaused) await requireQueue(store, queue);
  if (group === undefined) wasPaused = await store.resume(queue, by);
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
