import { InvalidJobError, type JobStore } from '@holdfast/contract';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import type { EnqueueCommand } from './job-command-line.js';
import { checkQueue } from './queue-names.js';

/** Enqueues one job. Standard output gets its id alone, for scripts. */
export async function enqueue(command: EnqueueCommand, store: JobStore, context: CommandContext): Promise<ExitCode> {
  const { queue } = command;
  const isNew = await checkQueue(store, command);
  const results = await store.enqueue([{ queue, ...command.job }]).catch((cause: unknown) => {
    if (!(cause instanceof InvalidJobError)) throw cause;
    throw new CommandError(EXIT.usage, `${cause.field} ${cause.problem}.`, 'Nothing was changed.', { cause });
  });
  const result = results[0]!;
  if (command.json) context.out.jsonLines(result);
  else context.out.line(result.id);
  if (isNew) context.err.line(`Created the queue "${queue}".`);
  if (result.outcome === 'duplicate') context.err.line('This job already holds the key. Nothing was enqueued.');
  return EXIT.ok;
}
