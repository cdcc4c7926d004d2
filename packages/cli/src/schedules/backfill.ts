import { randomUUID } from 'node:crypto';
import { InvalidArgumentError, type JobStore, RequestMismatchError } from '@holdfast/contract';
import { Schedules } from '@holdfast/core';
import type { CommandContext } from '../command-context.js';
import { adviseIfUncertain, CommandError } from '../command-error.js';
import { parseTime } from '../commands/values.js';
import { EXIT } from '../exit-code.js';
import { timeText } from '../jobs/job-text.js';
import { actionsOn, commandUser } from '../operator-actions.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { counted } from '../terminal/format.js';
import type { ScheduleName } from './schedule-text.js';

interface BackfillCommand extends StoreCommand<'backfill'>, ScheduleName {
  /** `from` and `to` are as typed, because their time zone may be the schedule's. */
  readonly from: string;
  readonly to: string;
  readonly timeZone: string | undefined;
  readonly requestId?: string;
  readonly reason?: string;
}

export async function backfill(command: BackfillCommand, store: JobStore, context: CommandContext): Promise<void> {
  // There is always a request id, so that a run with an unknown outcome can be repeated safely.
  const { queue, key, requestId = randomUUID() } = command;
  const { timing, actions } = await new Schedules(store).getOrThrow(queue, key);
  const { fromMs, toMs } = rangeOf(command, command.timeZone ?? timing.zone ?? 'UTC', context.now());
  const ids = await actionsOn(store, context)
    .schedule.backfill({ queue, key, fromMs, toMs }, commandUser(context, command.reason), requestId)
    .catch(adviseIfUncertain(`The jobs may have been enqueued. Run the command again with --request-id ${requestId}`))
    .catch(rethrowForCommand);

  const { out } = context;
  if (command.json) return out.jsonLines({ queue, key, fromMs, toMs, requestId, ids });
  const range = `from ${timeText(fromMs)} until before ${timeText(toMs)}`;
  if (ids.length === 0) return out.line(`The schedule has no ticks ${range}. Nothing was enqueued.`);
  const isRepeat = actions.some((action) => action.backfill?.firstJobId === ids[0]);
  out.line(
    `${isRepeat ? 'An earlier run enqueued' : 'Enqueued'} ${counted(ids.length, 'job')} for the ticks ${range}.`,
  );
}

function rangeOf({ from, to }: BackfillCommand, timeZone: string, nowMs: number) {
  const [fromMs, toMs] = [parseTime('<from>', from, nowMs, timeZone), parseTime('<to>', to, nowMs, timeZone)];
  if (fromMs < toMs) return { fromMs, toMs };
  throw usageError(`<to> is not included, so it must be later than <from>, but received '${from}' and '${to}'.`);
}

function rethrowForCommand(error: unknown): never {
  if (error instanceof RequestMismatchError) throw usageError('This --request-id was already used for other jobs.');
  throw error instanceof InvalidArgumentError ? usageError(error.message) : error;
}

function usageError(message: string): CommandError {
  return new CommandError(EXIT.usage, message, 'Nothing was changed. See: holdfast backfill --help');
}
