import type { JobTable } from '../../state/jobs/job-table.js';
import { letTimePass } from '../wall-clock-deadlines.js';

/**
 * Prepares a replayed table for its first call: completes deferred work and applies the time that has passed.
 * @param idFloor Ids below this have been issued, even if no record of them remains.
 */
export function finishReplay(table: JobTable, idFloor: number, nowMs: number): void {
  table.nextId = Math.max(table.nextNumber, idFloor);
  table.settle();
  table.order();
  letTimePass(table, nowMs);
}
