import type { EntryStore } from '@holdfast/contract';
import { sortByDependencies } from '../dependency-order.js';
import type { FlowGraph } from './flow-graph.js';
import { orderedQueues } from './ordered-queues.js';

/**
 * Returns the indexes of a flow's jobs in the order in which to enqueue them. If any job has a group, each follows its
 * dependencies. The jobs of a group keep the order of their keys, unless that contradicts the dependencies.
 */
export async function enqueueOrder(graph: FlowGraph, store: EntryStore): Promise<number[]> {
  const grouped = new Set(graph.drafts.filter(({ options }) => options.group !== undefined).map(({ queue }) => queue));
  if (grouped.size === 0) return [...graph.keys.keys()];
  // The limits are read only if they matter, because a transaction would need a second connection for that.
  return (
    keepingGroupOrder(graph, grouped) ??
    keepingGroupOrder(graph, await orderedQueues(store, [...grouped])) ??
    sortByDependencies(graph.after).order!
  );
}

/** Returns `undefined` if the order of the keys cannot be kept in all groups of these queues. */
function keepingGroupOrder({ drafts, after }: FlowGraph, queues: ReadonlySet<string>): number[] | undefined {
  const lastOfGroup = new Map<string, number>();
  const withOrder = drafts.map(({ queue, options: { group } }, index) => {
    if (group === undefined || !queues.has(queue)) return after[index]!;
    const name = `${queue.length} ${queue}${group}`;
    const previous = lastOfGroup.get(name);
    lastOfGroup.set(name, index);
    return previous === undefined ? after[index]! : [...after[index]!, previous];
  });
  return sortByDependencies(withOrder).order;
}
