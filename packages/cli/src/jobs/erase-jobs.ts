import type { JobId, JobStore } from '@holdfast/contract';
import { jobIdOf } from '@holdfast/contract/internal/filter';
import type { CommandContext } from '../command-context.js';
import { actionsOn, commandUser } from '../operator-actions.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { counted } from '../terminal/format.js';

interface EraseCommand extends StoreCommand<'erase'> {
  readonly ids: readonly JobId[];
  readonly reason?: string;
}

/** An id without a job is not an error, so that a script can repeat the command. */
export async function eraseJobs(command: EraseCommand, store: JobStore, context: CommandContext): Promise<void> {
  const by = commandUser(context, command.reason);
  const outcome = await actionsOn(store, context).selection.erase(command.ids.map(jobIdOf), by);
  const { out } = context;
  if (command.json) return out.jsonLines(outcome);
  const { done, spawned, skipped } = outcome;
  out.line(`Erased ${counted(done, 'job')}${spawned > 0 ? ` and ${counted(spawned, 'spawned job')}` : ''}.`);
  if (skipped.missing) out.line(`Found no job for ${counted(skipped.missing, 'id')}.`);
  if (store.capabilities.kind === 'log') out.line("The log's files hold the data until you run holdfast compact.");
}
