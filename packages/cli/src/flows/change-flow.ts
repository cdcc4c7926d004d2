import type { FlowId, JobStore } from '@holdfast/contract';
import type { CommandContext } from '../command-context.js';
import { actionsOn, commandUser } from '../operator-actions.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { counted } from '../terminal/format.js';

interface FlowActionCommand extends StoreCommand<'retry-flow' | 'cancel-flow' | 'remove-flow'> {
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
  const outcome = await actionsOn(store, context).flow.change(command.id, method, commandUser(context, command.reason));
  if (command.json) context.out.jsonLines(outcome);
  else context.out.line(`${past} ${counted(outcome.done, 'job')}.`);
}
