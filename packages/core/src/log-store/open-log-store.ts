import { readdirSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { InvalidArgumentError, StoreOpenError, type StoreRetentionOptions } from '@holdfast/contract';
import {
  checkedRetention,
  checkInteger,
  checkNodeVersion,
  checkOptions,
  checkStoreOptions,
  optionsOf,
  processEnvironment,
  publishFailures,
  readOpeningRules,
  withSavedRetention,
} from '@holdfast/contract/internal';
import { systemClock } from '../runtime/system-clock.js';
import type { BackupOptions } from './backup/backup-options.js';
import { LIMITS } from './bounds.js';
import { watchCompaction } from './client/compaction-watch.js';
import { logDirectoryPath } from './client/directory-path.js';
import { startEngineThread } from './client/engine-thread-process.js';
import type { LogStore } from './client/log-store.js';
import { LogStoreClient } from './client/log-store-client.js';
import { afterOverdueWork } from './client/port-client.js';
import { chooseBackupDirectory, chooseLogDirectory } from './directory-choice.js';
import { fileSystemWarningFor, requireLastingDirectory } from './directory-risks.js';
import { prepareCopyDirectory } from './log/copy-directory.js';
import { runtimeProblem } from './log/native-addons.js';
import { NodeFileSystem } from './log/node-file-system.js';
import { startSharedEngine } from './start-shared-engine.js';

/** The options of `openLogStore`, and of `logStore` in NestJS. */
export interface LogStoreOptions extends StoreRetentionOptions {
  /**
   * The log's directory, as a path or a `file:` URL. It must outlast deployments. See
   * docs/operations/log-store.md#where-to-put-the-directory. Only `logStore` has a default, which is `QUEUE_DIRECTORY`
   * if that variable is set.
   *
   * It is created if it is missing. A relative path or a symbolic link is resolved once, when the store opens.
   */
  readonly directory: string | URL;
  /**
   * Lets several processes on this machine open the directory, if all of them share it. See
   * docs/operations/several-processes.md.
   *
   * The first process owns the log, and the others connect to it. When the owner ends, another process takes over, and
   * their calls and leases continue. Apart from `retention`, the log's options are those of its current owner.
   *
   * If the file system cannot hold a socket, the store opens the log exclusively, and emits the process warning
   * `STORE_NOT_SHARED`.
   * @defaultValue `true` for `logStore` unless `forRoot` has `lockWaitMs`, and `false` for `openLogStore`
   */
  readonly shared?: boolean;
  /**
   * Copies the log continuously to a bucket or another disk, from which `holdfast restore` brings it back. See
   * docs/operations/backup.md.
   *
   * Give it to every process that opens the directory. A process that opens a backed-up log without it emits the
   * warning `BACKUP_OMITTED`, and so does a `holdfast` command that changes the log while the application is stopped.
   * Their changes are copied once a process with the option is running. If you have stopped using the backup, delete
   * the `backup` folder in the log's directory to end the warning.
   * @defaultValue None
   */
  readonly backup?: BackupOptions | undefined;
  /**
   * The size at which the log starts a new file, called a segment.
   *
   * A log has 2,097,151 segment numbers. That allows 128 TiB of writes with the default size, but only 128 GiB with
   * 64 KiB, until `holdfast repair` renumbers the segments. See
   * docs/operations/log-store.md#running-out-of-segment-numbers.
   * @defaultValue 64 MiB
   * @range 64 KiB to 1 GiB
   */
  readonly segmentBytes?: number;
  /**
   * The size of a file that reserves space, so that running jobs can finish if something else fills the disk. It can
   * also be 0, for no reserve. See docs/operations/log-store.md#when-the-disk-is-full.
   *
   * With a reserve, new jobs are rejected with `StoreFullError` while there is still enough space to finish the
   * existing ones. With 0, they are accepted until the disk is full.
   * @defaultValue 8 MiB
   * @range 64 KiB to 1 GiB
   */
  readonly diskReserveBytes?: number;
  /**
   * If the log's last commit is incomplete or broken, opening fails with `LOG_CORRUPT` instead of discarding that
   * commit. You may then have to repair the log after a crash.
   *
   * Such a commit is almost always a write that a power failure, a kill or an I/O error interrupted before it was
   * confirmed. However, disk damage to the last confirmed commit can look the same. Without this option, the store
   * moves the bytes to `quarantine/` and sets `ambiguousTail` in its recovery report. A `holdfast` command that opens
   * the log itself does the same, whatever your application has set.
   * @defaultValue `false`
   */
  readonly strictTail?: boolean;
  /**
   * The time limit for opening the log or taking it over from another process, both of which read all of it. It also
   * limits the wait for the process that owns a shared log. `logStore` defaults to the value in `forRoot`.
   * @defaultValue 5 min
   * @range 1 ms to 24 h
   */
  readonly openTimeoutMs?: number;
  /**
   * Allows a new log in a directory that a deployment deletes, and turns off the warning about an unsafe directory. Set
   * it in every process that opens the directory. See docs/operations/log-store.md#where-to-put-the-directory.
   *
   * A deployed process warns about a relative path inside the working directory, unless it leads to another volume or
   * through a link to a folder outside. On Linux, it also warns about a directory in memory, in a container's own file
   * system, or on a network or FUSE file system.
   * @defaultValue `false`
   */
  readonly acceptDataLoss?: boolean;
  /**
   * Receives the warnings about the directory, retention and the backup. For example, pass `console`.
   * @defaultValue Nest's logger for `logStore`, and process warnings for `openLogStore`
   */
  readonly logger?: { warn(message: string): void } | undefined;
}

/** The known option names, so that a misspelt one is rejected. The type keeps the list complete. */
const OPTIONS: Record<keyof LogStoreOptions, true> = {
  directory: true,
  shared: true,
  backup: true,
  segmentBytes: true,
  diskReserveBytes: true,
  retention: true,
  saveRetention: true,
  strictTail: true,
  openTimeoutMs: true,
  acceptDataLoss: true,
  logger: true,
};

type Warn = (code: string, message: string) => void;

const OPEN_TIMEOUT_MS = 300_000;
const OPEN_TIMEOUT_MS_MAX = 24 * 3_600_000;

/**
 * Opens the job store in a directory, and reads its log. See docs/operations/log-store.md.
 *
 * The store keeps the process alive only while a call is pending, such as a worker's claim. Exiting without `close`
 * loses nothing, but running jobs use up an attempt.
 * @throws StoreLockedError if the directory is already open, unless both stores share it
 * @throws LogCorruptError, LogVersionError if the log is damaged or from a newer version
 * @throws BackupError if the backup is unreachable or belongs to another log
 * @throws StoreOpenError if the directory is unusable, a deployment would delete the new log, or opening times out
 * @example
 * const store = await openLogStore({ directory: 'data/queue' });
 */
export function openLogStore(given: LogStoreOptions): Promise<LogStore> {
  return openChecked(given, false);
}

/** For commands. An existing log keeps its format, because the application may still run the previous release. */
export function openLogKeepingFormat(given: LogStoreOptions): Promise<LogStore> {
  return openChecked(given, true);
}

async function openChecked(given: LogStoreOptions, keepsFormat: boolean): Promise<LogStore> {
  checkNodeVersion();
  checkStoreOptions('the log store', given, "{ directory: '/var/lib/shop/queue' }");
  checkOptions(optionsOf('openLogStore', 'openLogStore'), given, Object.keys(OPTIONS));
  const warn = warningEmitter(given);
  const path = chooseLogDirectory(given.directory, (message) => warn('DIRECTORY_PATH', message));
  return openIn(path, given, warn, keepsFormat);
}

async function openIn(
  path: string | URL,
  options: LogStoreOptions,
  warn: Warn,
  keepsFormat: boolean,
): Promise<LogStore> {
  const [fileSystem, clock] = [new NodeFileSystem(), systemClock];
  const directory = logDirectoryPath(fileSystem, path);
  const { segmentBytes = LIMITS.segmentBytesDefault, diskReserveBytes: reserveBytes = LIMITS.diskReserveBytesDefault } =
    options;
  const retention = checkedRetention(options.retention);
  const { shared = false, strictTail = false, saveRetention = true, acceptDataLoss = false } = options;
  for (const [name, flag] of Object.entries({ shared, strictTail, saveRetention, acceptDataLoss })) {
    if (typeof flag !== 'boolean') throw new InvalidArgumentError(name, flag, 'a boolean');
  }
  checkSizes(segmentBytes, reserveBytes);
  const openTimeoutMs = checkedOpenTimeout(options.openTimeoutMs);
  const problem = runtimeProblem({ shared });
  if (problem !== undefined) throw new StoreOpenError(directory, problem);
  if (!acceptDataLoss) requireLastingDirectory(fileSystem, directory);
  const needsSafeDirectory = processEnvironment().kind === 'deployed' && !acceptDataLoss;
  const fileSystemWarning = needsSafeDirectory ? fileSystemWarningFor(fileSystem, path) : undefined;
  // Before opening, because the file system may be the reason that opening fails.
  if (fileSystemWarning !== undefined) warn('UNSAFE_FILE_SYSTEM', fileSystemWarning);
  const engine = {
    segmentBytes,
    reserveBytes,
    strictTail,
    fileSystemWarning,
    retention,
    prefersOwnRetention: options.retention !== undefined,
    keepsFormat,
  };
  const open = (): Promise<LogStoreClient> =>
    LogStoreClient.open({
      startEngine: (previousStoreTag) =>
        shared
          ? startSharedEngine({ directory, previousStoreTag, openTimeoutMs, engine })
          : startEngineThread({ ...engine, directory, previousStoreTag }),
      clock,
      afterOverdueWork,
      location: directory,
      fileSystemWarning,
      beforeSnapshot: (target) => prepareCopyDirectory(fileSystem, target, directory),
      openTimeoutMs,
    });
  const store = await (options.backup === undefined
    ? open()
    : (await import('./backup/continuous-backup.js')).openWithBackup(
        directory,
        withChosenDirectory(options.backup, warn),
        { fileSystem, clock, warn },
        open,
      ));
  if (options.backup === undefined) warnOfOmittedBackup(directory, warn);
  watchCompaction(store, clock);
  if (shared) publishFailures(store, `${hostname()}:${process.pid}`);
  await readOpeningRules(store);
  return withSavedRetention(store, options, (message) => warn('RETENTION', message));
}

function checkSizes(segmentBytes: number, reserveBytes: number): void {
  checkInteger('segmentBytes', segmentBytes, LIMITS.segmentBytesMin, LIMITS.segmentBytesMax);
  if (reserveBytes !== 0) {
    checkInteger('diskReserveBytes', reserveBytes, LIMITS.diskReserveBytesMin, LIMITS.diskReserveBytesMax);
  }
}

function withChosenDirectory(backup: BackupOptions, warn: Warn): BackupOptions {
  const to = chooseBackupDirectory(backup?.to, (message) => warn('DIRECTORY_PATH', message));
  return to === backup?.to ? backup : { ...backup, to };
}

/** The backup's own code is not loaded in this case. It keeps an `.ids` file for each location that it has written. */
function warnOfOmittedBackup(directory: string, warn: Warn): void {
  const folder = join(directory, 'backup');
  let names: string[] = [];
  try {
    names = readdirSync(folder);
  } catch {
    // Most logs have no such folder.
  }
  if (!names.some((name) => name.endsWith('.ids'))) return;
  const problem = 'Changes by this process are not backed up unless a process with the backup option is running.';
  warn('BACKUP_OMITTED', `${problem} If you no longer want a backup, delete ${folder}.`);
}

function warningEmitter({ logger }: LogStoreOptions): Warn {
  if (logger === undefined) return (code, message) => process.emitWarning(message, { type: 'HoldfastWarning', code });
  if (typeof logger?.warn !== 'function')
    throw new InvalidArgumentError('logger', logger, 'an object with a warn method');
  return (_code, message) => logger.warn(message);
}

export function checkedOpenTimeout(openTimeoutMs = OPEN_TIMEOUT_MS): number {
  checkInteger('openTimeoutMs', openTimeoutMs, 1, OPEN_TIMEOUT_MS_MAX);
  return openTimeoutMs;
}
