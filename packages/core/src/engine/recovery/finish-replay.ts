import type { JobTable } from '../../state/jobs/job-table.js';
import { letTimePass } from '../wall-clock-deadlines.js';

/**
 * Makes a table that has been led through a whole log fit for the first call: does what a replay puts off, and what time has done.
 * @param idFloor of the log: lower ids were given out, also where no record is left of them
 */
export function finishReplay(table: JobTable, idFloor: number, nowMs: number): void {
  table.nextId = Math.max(table.nextId, idFloor);
  table.requests.settle();
  table.keys.settle();
  table.order();
  letTimePass(table, nowMs);
}
