import { type JobStore, type RetentionOptions, StoreSealedError } from '@holdfast/contract';
import { checkedRetention, checkInteger, checkOptions, optionsOf, WARN_OF_OTHERS } from '@holdfast/contract/internal';
import { systemClock } from '../runtime/system-clock.js';
import { logDirectoryPath } from './client/directory-path.js';
import { startViewThread } from './client/engine-thread-process.js';
import { LogStoreClient } from './client/log-store-client.js';
import { LogViewStore } from './client/log-view-store.js';
import { afterOverdueWork } from './client/port-client.js';
import { inspectLock } from './log/locking/lock-inspection.js';
import { readMoveSeal } from './log/move-seal.js';
import { NodeFileSystem } from './log/node-file-system.js';
import { LogSnapshot } from './log/reading/log-snapshot.js';

export interface LogViewOptions {
  /** The log directory. It is never written to. */
  readonly directory: string | URL;
  /** A sentence for `StoreReadOnlyError` that says why the store is read-only and where to make changes instead. */
  readonly because: string;
  /**
   * How often to check the log for changes.
   * @defaultValue 5 s
   * @range 10 ms to 1 h
   */
  readonly everyMs?: number;
  /** Which finished jobs to show. Default: as many as the store keeps, regardless of age. */
  readonly retention?: RetentionOptions;
}

/** For a log that stores no retention. It has no age limits, because the owner may have settings of its own. */
const SHOWN: RetentionOptions = { completed: { ageMs: null }, cancelled: { ageMs: null }, dead: { ageMs: null } };
const EVERY_MS = 5000;
const EVERY_MS_MIN = 10;
const EVERY_MS_MAX = 3_600_000;
const READ_TIMEOUT_MS = 24 * 3_600_000;

/**
 * Opens a read-only view of a log that another process may own. It takes no lock and writes nothing. Queries are served
 * from the latest replay (see `health().asOfMs`), and writes fail with `StoreReadOnlyError`. Unstable: this may change
 * in a patch release.
 *
 * Each replay reads the whole log on its own thread and holds all jobs in memory, so two copies exist during a refresh.
 * A large log is refreshed less often, so that at most a tenth of the time goes to replays.
 * @throws LogCorruptError, LogVersionError, StoreOpenError, or the system error if the directory does not exist
 */
export async function openLogView({ because, everyMs = EVERY_MS, ...given }: LogViewOptions): Promise<JobStore> {
  checkOptions(optionsOf('openLogView'), given, ['directory', 'because', 'everyMs', 'retention'], WARN_OF_OTHERS);
  const fileSystem = new NodeFileSystem();
  const directory = logDirectoryPath(fileSystem, given.directory);
  checkInteger('everyMs', everyMs, EVERY_MS_MIN, EVERY_MS_MAX);
  const retention = checkedRetention(given.retention ?? SHOWN);
  const prefersOwnRetention = given.retention !== undefined;
  return LogViewStore.open({
    read: () =>
      LogStoreClient.open({
        startEngine: (previousStoreTag) =>
          startViewThread({ directory, retention, prefersOwnRetention, previousStoreTag }),
        clock: systemClock,
        afterOverdueWork,
        location: directory,
        openTimeoutMs: READ_TIMEOUT_MS,
      }),
    fingerprint: () => {
      const snapshot = LogSnapshot.take(fileSystem, directory);
      snapshot.close();
      return snapshot.fingerprint;
    },
    isUnowned: () => isUnowned(directory),
    clock: systemClock,
    everyMs,
    because,
    sealNotice: sealedLogNotice(directory),
  });
}

function isUnowned(directory: string): boolean {
  try {
    return inspectLock(directory).held === 'no';
  } catch {
    // This user may be allowed to read only the segments.
    return false;
  }
}

/** Returns the sentences that say that a log is sealed. A damaged log is left to the command that reads it. */
export function sealedLogNotice(directory: string): string | undefined {
  try {
    const seal = readMoveSeal(new NodeFileSystem(), directory);
    return seal && new StoreSealedError(directory, seal).message;
  } catch {
    return undefined;
  }
}
