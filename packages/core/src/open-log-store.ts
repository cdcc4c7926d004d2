import { InvalidArgumentError, type RetentionOptions } from '@holdfast/contract';
import { checkedRetention, checkInteger, checkKeys } from '@holdfast/contract/rules';
import { directoryPath } from './client/directory-path.js';
import { startEngineThread } from './client/engine-thread-process.js';
import type { LogStore } from './client/log-store.js';
import { LogStoreClient } from './client/log-store-client.js';
import { afterOverdueWork } from './client/overdue-work.js';
import { LIMITS } from './limits.js';
import { systemClock } from './system-clock.js';

export interface LogStoreOptions {
  /** Where the log lives: made if absent, owned by one process at a time. A path, or a `file:` URL. */
  readonly directory: string | URL;
  /**
   * A segment that has reached this size is followed by a new one. 64 KiB to 1 GiB; default 64 MiB. A log has 2,097,151 segment numbers, and
   * each open takes one, too: so at most 128 TiB are ever written by default, and 128 GiB with 64 KiB, until `holdfast repair` numbers them anew.
   */
  readonly segmentBytes?: number;
  /**
   * Kept back on the disk, in a file, for the time when others have filled it: jobs are ended with its help. New jobs are refused
   * (`StoreFullError`) earlier, while there is room to work off those that are there. 64 KiB to 1 GiB, or 0 for neither; default 8 MiB.
   */
  readonly diskReserveBytes?: number;
  /**
   * How many jobs that came to an end are kept, and for how long. Default: of each queue the last 1,000 completed and the last 1,000
   * cancelled ones, for 24 hours at most, and the last 100,000 dead ones for 14 days.
   */
  readonly retention?: RetentionOptions;
  /**
   * A log that ends with a broken commit is refused (`LogCorruptError`) instead of being cut, for those who would rather look than take it for a torn one: see
   * `ambiguousTail` of the recovery report. Then a power cut, a kill or a failed write may leave a store that waits for a person. Default false.
   */
  readonly strictTail?: boolean;
  /** Opening reads the whole log; one that takes longer is given up. Milliseconds; default 300,000 (5 minutes). */
  readonly openTimeoutMs?: number;
}

/** Complete because the compiler says so. A misspelt one would be a default that nobody wanted. */
const OPTIONS: Record<keyof LogStoreOptions, true> = {
  directory: true,
  segmentBytes: true,
  diskReserveBytes: true,
  retention: true,
  strictTail: true,
  openTimeoutMs: true,
};

const OPEN_TIMEOUT_MS = 300_000;
const OPEN_TIMEOUT_MS_MAX = 24 * 3_600_000;

/**
 * Opens the job store of a directory, on a thread of its own. Resolves when the log has been read and the store is ready.
 *
 * What it promises:
 * - `enqueue` answers after its jobs are on stable storage (`fdatasync` has returned): no crash, kill or power cut loses them.
 * - A job is leased to one claim at a time; an ack with a stale token changes nothing. A job that is not acked comes back.
 * - Acks, failures, releases and started attempts are written before they are answered, so the end of the process loses none of them.
 *   They are on stable storage with the next sync, which begins within 50 ms or after the one under way: a power cut in between runs a
 *   job again.
 * - When the disk is full, new jobs are refused (`StoreFullError`, nothing written), and taken again by itself when there is room:
 *   see `diskReserveBytes`. `health()` says `full` meanwhile. When next to nothing is left, acts are refused too, long errors are cut
 *   short and long results are not kept.
 * - If the engine is lost (its thread ended, the disk failed) calls under way fail with `StoreFailedError`, outcome
 *   `unknown`. The store then opens itself again from the log; calls made meanwhile wait, up to 10 seconds, and are then
 *   rejected. `health()` tells, and `onHealthChange`. Where its directory is gone, empty or another's by then, it stays failed
 *   until that is put back.
 *
 * A store keeps its process alive only while a call is under way, a waiting claim included: a worker keeps its process
 * running, a script that only enqueues ends by itself. A process that ends without `close` loses nothing, but jobs leased by then
 * count an attempt, and the next open reads the log with more care.
 *
 * @throws StoreLockedError (with the pid of the holder) when another process, or this one, has the directory open.
 * @throws LogCorruptError when the log is damaged in a way that no crash explains, or `strictTail` refuses it: no byte was changed.
 * @throws LogVersionError when the log was written by a newer Holdfast or is none.
 * @throws StoreOpenError when the directory cannot be used, or opening took longer than `openTimeoutMs`.
 */
export async function openLogStore(options: LogStoreOptions): Promise<LogStore> {
  checkKeys('openLogStore', options, Object.keys(OPTIONS));
  const directory = directoryPath(options.directory);
  const { segmentBytes = LIMITS.segmentBytesDefault, diskReserveBytes: reserveBytes = LIMITS.diskReserveBytesDefault } =
    options;
  const retention = checkedRetention(options.retention);
  const { strictTail = false, openTimeoutMs = OPEN_TIMEOUT_MS } = options;
  if (typeof strictTail !== 'boolean') throw new InvalidArgumentError('strictTail', strictTail, 'true or false');
  checkInteger('segmentBytes', segmentBytes, LIMITS.segmentBytesMin, LIMITS.segmentBytesMax);
  if (reserveBytes !== 0) {
    checkInteger('diskReserveBytes', reserveBytes, LIMITS.diskReserveBytesMin, LIMITS.diskReserveBytesMax);
  }
  checkInteger('openTimeoutMs', openTimeoutMs, 1, OPEN_TIMEOUT_MS_MAX);
  return LogStoreClient.open({
    startEngine: (previousStoreTag) =>
      startEngineThread({ directory, segmentBytes, reserveBytes, strictTail, retention, previousStoreTag }),
    clock: systemClock,
    afterOverdueWork,
    location: directory,
    openTimeoutMs,
  });
}
