import type { JobStore } from '@holdfast/contract';
import { Schedules } from '@holdfast/core';
import type { CommandContext } from '../command-context.js';
import { adviseIfUncertain } from '../command-error.js';
import { timeText } from '../jobs/job-text.js';
import { actionsOn, commandUser } from '../operator-actions.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { nameText, originText, type ScheduleName } from './schedule-text.js';

type ActionName = 'pause-schedule' | 'resume-schedule' | 'run-schedule' | 'remove-schedule';

interface ScheduleActionCommand extends StoreCommand<ActionName>, ScheduleName {
  readonly reason?: string;
}

export async function pauseOrResume(
  command: ScheduleActionCommand,
  store: JobStore,
  context: CommandContext,
): Promise<void> {
  const { queue, key } = command;
  const action = command.name === 'pause-schedule' ? 'pause' : 'resume';
  const isChanged = await actionsOn(store, context).schedule[action](command, commandUser(context, command.reason));
  const wasPaused = action === 'pause' ? !isChanged : isChanged;
  const { status, paused, nextAtMs } = await new Schedules(store).getOrThrow(queue, key);
  const { out } = context;
  if (command.json) return out.jsonLines({ queue, key, wasPaused, status, paused, nextAtMs });
  if (isChanged) out.line(`${action === 'pause' ? 'Paused' : 'Resumed'} the ${nameText(command)}.`);
  else out.line(`The ${nameText(command)} was ${paused ? `already paused by ${originText(paused)}` : 'not paused'}.`);
  if (nextAtMs !== undefined) out.line(`Next tick: ${timeText(nextAtMs)}`);
}

/** Standard output gets the job's id alone, for scripts. */
export async function runNow(command: ScheduleActionCommand, store: JobStore, context: CommandContext): Promise<void> {
  const { queue, key } = command;
  const { id } = await actionsOn(store, context)
    .schedule.runNow(command, commandUser(context, command.reason))
    .catch(
      adviseIfUncertain('The job may have been enqueued. Check with holdfast show-schedule before you try again.'),
    );
  if (command.json) context.out.jsonLines({ queue, key, id });
  else context.out.line(id);
}

export async function remove(command: ScheduleActionCommand, store: JobStore, context: CommandContext): Promise<void> {
  const { queue, key } = command;
  await actionsOn(store, context).schedule.remove(command, commandUser(context, command.reason));
  if (command.json) context.out.jsonLines({ queue, key, removed: true });
  else context.out.line(`Removed the ${nameText(command)}. Its jobs are unchanged.`);
}
