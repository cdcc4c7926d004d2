import { Flows } from '@holdfast/core';
import type { CommandContext } from '../command-context.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { actionOrigin } from '../jobs/action-origin.js';
import { runOnStore } from '../source/run-on-store.js';
import { counted } from '../terminal/format.js';
import type { FlowActionCommand, FlowCommand } from './flow-command-line.js';
import { listFlows } from './list-flows.js';
import { showFlow } from './show-flow.js';

const ACTIONS = {
  'retry-flow': { method: 'retry', past: 'Retried' },
  'cancel-flow': { method: 'cancel', past: 'Cancelled' },
} as const;

export function runFlowCommand(command: FlowCommand, context: CommandContext): Promise<ExitCode> {
  const access = command.name === 'flows' || command.name === 'show-flow' ? 'read' : 'write';
  return runOnStore(command, access, context, async (store) => {
    const flows = new Flows({ store });
    if (command.name === 'flows') await listFlows(command, flows, context);
    else if (command.name === 'show-flow') await showFlow(command, flows, context);
    else await changeFlow(command, flows, context);
    return EXIT.ok;
  });
}

async function changeFlow(command: FlowActionCommand, flows: Flows, context: CommandContext): Promise<void> {
  const { method, past } = ACTIONS[command.name];
  const outcome = await flows[method](command.id, actionOrigin(command, context));
  if (command.json) context.out.jsonLines(outcome);
  else context.out.line(`${past} ${counted(outcome.done, 'job')}.`);
}
