import type { JobStore } from '@holdfast/contract';
import { LIMITS_NAMESPACE, limitKey, limitsInForce, readPrefix } from '@holdfast/contract/internal';
import { LimitTable } from '../../queue-settings/limits/limit-table.js';

/** Returns those of the queues whose groups are ordered. */
export async function orderedQueues(store: JobStore, queues: readonly string[]): Promise<Set<string>> {
  const targets = queues.map((queue) => ({ kind: 'groups', queue }) as const);
  const stored = await new LimitTable(store).read(targets);
  return new Set(targets.filter((target) => limitsInForce(stored.of(target)).ordered).map(({ queue }) => queue));
}

export async function hasOrderedQueue(store: JobStore): Promise<boolean> {
  const prefix = limitKey({ kind: 'groups', queue: '' });
  for await (const { entries } of readPrefix(store, LIMITS_NAMESPACE, prefix)) {
    const queues = entries.map(({ key }) => key.slice(prefix.length));
    if ((await orderedQueues(store, queues)).size > 0) return true;
  }
  return false;
}
