import { InvalidJobError, type JobStore, type NewJob } from '@holdfast/contract';
import type { JobOptions } from '@holdfast/core';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { actionsOn, commandUser } from '../operator-actions.js';
import type { StoreCommand } from '../source/run-on-store.js';
import type { QueueWord } from './queue-names.js';

interface EnqueueCommand extends StoreCommand<'enqueue'>, QueueWord {
  readonly job: Pick<NewJob, 'name' | 'payload'> & JobOptions;
}

/** Enqueues one job. Standard output gets its id alone, for scripts. */
export async function enqueue(command: EnqueueCommand, store: JobStore, context: CommandContext): Promise<ExitCode> {
  const { queue } = command;
  const job = { queue, ...command.job, allowNewQueue: command.newQueue };
  const enqueueing = actionsOn(store, context).enqueue.encoded(job, commandUser(context));
  const {
    enqueued: result,
    isNew,
    warnings,
  } = await enqueueing.catch((cause: unknown) => {
    if (!(cause instanceof InvalidJobError)) throw cause;
    throw new CommandError(EXIT.usage, `${cause.field} ${cause.problem}.`, 'Nothing was changed.', { cause });
  });
  if (command.json) context.out.jsonLines(result);
  else context.out.line(result.id);
  for (const warning of warnings) context.err.line(warning, 'warning');
  if (isNew) context.err.line(`Created the queue "${queue}".`);
  if (result.outcome === 'duplicate') context.err.line('This job already holds the key. Nothing was enqueued.');
  return EXIT.ok;
}
