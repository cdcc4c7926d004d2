import { storeTag } from '../../identity.js';
import { SegmentedLog } from '../../log/segmented-log.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { SessionTable } from '../../state/sessions/session-table.js';
import { bytesToDrain } from '../disk-space/store-full.js';
import type { EngineOptions } from '../engine-options.js';
import { ReplayedTables } from './replayed-tables.js';

export interface ReplayedLog {
  readonly table: JobTable;
  readonly sessions: SessionTable;
  readonly log: SegmentedLog;
}

/**
 * Opens the log for writing and rebuilds the tables from it.
 * @throws StoreLockedError, LogCorruptError, LogVersionError, StoreOpenError
 */
export function replayLog(options: EngineOptions): ReplayedLog {
  const { clock, fileSystem, random } = options;
  const tables = new ReplayedTables(options);
  const log = SegmentedLog.open(
    {
      ...options.log,
      neededBytes: () => bytesToDrain(tables.table, options.log.segmentBytes),
      onFullChange: () => options.onFullChange?.(),
      fileSystem,
      random,
      now: () => clock.now(),
      monotonicMs: () => clock.monotonicMs(),
      isFormer: options.previousStoreTag === undefined ? undefined : (id) => storeTag(id) === options.previousStoreTag,
    },
    tables.begin(),
  );
  return { table: tables.table, sessions: tables.sessions, log };
}
