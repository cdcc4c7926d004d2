import type { Command } from '@commander-js/extra-typings';
import { FLOW_STATES } from '@holdfast/contract';
import type { Runner } from './runner.js';
import { addRetryOptions, LIMIT, READS, REASON, storeCommand, WRITES } from './shared.js';
import { parseChoice, parseLimit } from './values.js';

const ID = 'the id of a flow or batch';
const UPDATED_LATER = `The command changes the jobs immediately. The flow's state and counts, and the jobs that depend
  on the changed ones, are updated when a worker next runs.`;

export const FLOW_COMMANDS = [defineList, defineShow, defineChanges];

function defineList(program: Command, runner: Runner): void {
  storeCommand(program, 'flows')
    .summary('Lists flows and batches')
    .description(`The newest come first. Times are in UTC. ${READS}`)
    .argument('[state]', `one of ${FLOW_STATES.join(', ')}`, (text) => parseChoice('<state>', text, FLOW_STATES))
    .addOption(LIMIT)
    .action(async (store, state, options) => {
      const limit = parseLimit(options.limit);
      const { listFlows } = await import('../flows/list-flows.js');
      await runner.onStore('read', listFlows, { name: 'flows', store, state, ...options, limit });
    });
}

function defineShow(program: Command, runner: Runner): void {
  storeCommand(program, 'show-flow')
    .summary('Shows a flow or batch')
    .description(`Lists a flow's jobs and their dependencies, unsuccessful and unfinished ones first, or a batch's
      counts and its callback. ${READS}`)
    .argument('<id>', ID)
    .addOption(LIMIT)
    .action(async (store, id, options) => {
      const limit = parseLimit(options.limit);
      const { showFlow } = await import('../flows/show-flow.js');
      await runner.onStore('read', showFlow, { name: 'show-flow', store, id, ...options, limit });
    });
}

function defineChanges(program: Command, runner: Runner): void {
  const changes = [
    [
      'retry-flow',
      "Retries a flow's dead jobs",
      `The jobs that died because of them wait for them again. ${UPDATED_LATER}`,
    ],
    ['cancel-flow', "Cancels a flow's unfinished jobs", `This cannot be undone. ${UPDATED_LATER}`],
    ['remove-flow', 'Deletes a finished flow', 'Its jobs and results are deleted too.'],
  ] as const;
  for (const [name, summary, details] of changes) {
    const command = storeCommand(program, name)
      .summary(summary)
      .description(`${details}\n\n${WRITES}`)
      .argument('<id>', ID)
      .addOption(REASON)
      .action(async (store, id, options) => {
        const { changeFlow } = await import('../flows/change-flow.js');
        await runner.onStore('write', changeFlow, { name, store, id, ...options });
      });
    if (name === 'retry-flow') addRetryOptions(command);
  }
}
