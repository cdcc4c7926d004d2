import type { IfFailed } from '@holdfast/contract';
import type { FlowContext, Queue } from '@holdfast/core';

/** B and C follow A, and D follows both. With `sumOfDependencies` added to each payload, D returns 5. */
export function diamond(queue: Queue, ifFailed: IfFailed = 'stop') {
  return {
    A: queue.draft('A', 1),
    B: queue.draft('B', 1, { after: ['A'] }),
    C: queue.draft('C', 2, { after: ['A'] }),
    D: queue.draft('D', 0, { after: ['B', 'C'], ifFailed }),
  };
}

/** Adds up the results of the completed dependencies. */
export async function sumOfDependencies(context: FlowContext): Promise<number> {
  const outcomes = Object.values(await context.dependencies());
  return outcomes.reduce((sum, outcome) => sum + (outcome.state === 'completed' ? Number(outcome.result) : 0), 0);
}
