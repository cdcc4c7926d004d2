import type { FlowId, JobStore, RedriveOptions } from '@holdfast/contract';
import type { CommandContext } from '../command-context.js';
import { printStaleJobs } from '../jobs/stale-jobs.js';
import { printFinalFailures, printResettable } from '../jobs/steps.js';
import { actionsOn, commandUser } from '../operator-actions.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { counted } from '../terminal/format.js';

interface FlowActionCommand extends StoreCommand<'retry-flow' | 'cancel-flow' | 'remove-flow'>, RedriveOptions {
  readonly id: FlowId;
  readonly reason?: string;
}

const ACTIONS = {
  'retry-flow': { method: 'retry', past: 'Retried' },
  'cancel-flow': { method: 'cancel', past: 'Cancelled' },
  'remove-flow': { method: 'remove', past: 'Deleted the flow and' },
} as const;

export async function changeFlow(command: FlowActionCommand, store: JobStore, context: CommandContext): Promise<void> {
  const { method, past } = ACTIONS[command.name];
  const { id, reason, includeStale = false, resetFailedStep = false } = command;
  const options = method === 'retry' ? { includeStale, resetFailedStep } : {};
  const outcome = await actionsOn(store, context).flow.change(id, method, commandUser(context, reason), options);
  if (command.json) return context.out.jsonLines(outcome);
  context.out.line(`${past} ${counted(outcome.done, 'job')}.`);
  printStaleJobs(outcome.skipped, command, context);
  if (outcome.finalFailures) printFinalFailures(outcome.finalFailures, context);
  if (outcome.resettable) printResettable(outcome.resettable, command, context);
}
