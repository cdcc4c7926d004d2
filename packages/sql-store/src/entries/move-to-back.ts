import type { Start } from '../leases/claim-waker.js';
import { locate } from '../leases/settlement.js';
import type { Queries } from '../statements.js';

/**
 * Applies `Commit.moveToBack` inside a transaction, and returns the queues in which another job may now be first. If a
 * job was missed because it changed its state, all are moved again, which keeps their order.
 */
export async function moveToBack(queries: Queries, numbers: readonly number[]): Promise<Start[]> {
  if (numbers.length === 0) return [];
  for (;;) {
    const rows = await queries.run('moveToBack', [numbers]);
    const found = new Set(rows.map(({ number }) => number));
    const missed = numbers.filter((number) => !found.has(number)).map((number) => ({ number }));
    const located = [...(await locate(queries, missed)).values()];
    if (located.every(({ state }) => state === 'completed' || state === 'cancelled')) {
      return rows.map(({ queue_id }) => ({ queue_id, waits_ms: 0 }));
    }
  }
}
