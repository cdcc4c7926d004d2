import { storeTag } from '../../identity.js';
import { SegmentedLog } from '../../log/segmented-log.js';
import { JobTable } from '../../state/jobs/job-table.js';
import { SessionTable } from '../../state/sessions/session-table.js';
import { bytesToDrain } from '../disk-space/store-full.js';
import type { EngineOptions } from '../engine-options.js';
import { Replay } from './replay.js';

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
  const table = new JobTable(options.retention, options.keySeed);
  const sessions = new SessionTable(table, options.liveSessions);
  const log = SegmentedLog.open(
    {
      ...options.log,
      neededBytes: () => bytesToDrain(table, options.log.segmentBytes),
      onFullChange: () => options.onFullChange?.(),
      fileSystem,
      random,
      now: () => clock.now(),
      monotonicMs: () => clock.monotonicMs(),
      isFormer: options.previousStoreTag === undefined ? undefined : (id) => storeTag(id) === options.previousStoreTag,
    },
    new Replay(table, sessions),
  );
  return { table, sessions, log };
}
