import type { EntryStore } from '@holdfast/contract';
import { limitsInForce } from '@holdfast/contract/rules';
import { LimitTable } from '../../limits/limit-table.js';

/** Returns those of the queues whose groups are ordered. */
export async function orderedQueues(store: EntryStore, queues: readonly string[]): Promise<Set<string>> {
  const targets = queues.map((queue) => ({ kind: 'groups', queue }) as const);
  const stored = await new LimitTable(store).read(targets);
  return new Set(targets.filter((target) => limitsInForce(stored.of(target)).ordered).map(({ queue }) => queue));
}
