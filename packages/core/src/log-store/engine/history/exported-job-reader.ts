import type { SegmentedLog } from '../../log/segmented-log.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { MoveContents } from '../../state/records/move-record.js';
import { JobMover } from '../compaction/job-mover.js';

const NOWHERE = {
  ensureFits: () => {},
  reserve: () => {
    throw new Error('The exported job reader must not write to the log.');
  },
};

/**
 * Creates a function that reads a replayed job, by slot, as the contents of a MOVE. It writes nothing, and throws
 * LogCorruptError for a damaged record or the system error of a failed read.
 */
export function exportedJobReader(
  table: JobTable,
  log: Pick<SegmentedLog, 'readRecord'>,
): (slot: number) => MoveContents {
  const mover = new JobMover(table, log, NOWHERE);
  return (slot) => mover.read(slot);
}
