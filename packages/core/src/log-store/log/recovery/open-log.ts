import { HoldfastError, StoreOpenError, StoreSealedError } from '@holdfast/contract';
import { InvariantError } from '../../../runtime/invariant.js';
import { LIMITS } from '../../bounds.js';
import { DiskSpace } from '../disk/disk-space.js';
import type { FileLock } from '../disk/file-system.js';
import { isMoved, requireWritable, type SegmentHeader } from '../format/segment-header.js';
import { lockDirectory } from '../locking/directory-lock.js';
import type { LogOptions } from '../log-options.js';
import type { LogRecovery, LogReplay } from '../log-record.js';
import { readMoveDetails } from '../move-seal.js';
import { ambiguousTailError, isAmbiguous } from './ambiguous-tail.js';
import { examineAndReplay, type LogExamination } from './log-examination.js';
import { type Recovered, recover } from './recovery.js';
import { restoredFloors } from './restored-backup.js';

export interface OpenedLog {
  readonly lock: FileLock;
  readonly space: DiskSpace;
  readonly recovered: Recovered;
  readonly recovery: LogRecovery;
}

/** Locks the directory, validates and replays the log, then runs recovery. Releases the lock on any failure. */
export function openLog(options: LogOptions, firstReplay: LogReplay): OpenedLog {
  const { fileSystem, directory } = options;
  const startedMs = options.monotonicMs();
  return withOpenErrors(directory, () => {
    if (options.isFormer === undefined) fileSystem.createDirectory(directory);
    const lock = lockDirectory(fileSystem, directory);
    let space: DiskSpace | undefined;
    try {
      const { found, replay } = examineAndReplay(fileSystem, directory, firstReplay, options.startPrefetch);
      const wanted = recoveryOptions(found, options, replay);
      const ambiguity = checkAmbiguousTail(found, options);
      space = new DiskSpace({ ...diskOptions(options), fileSystem, directory });
      const recovered = recover(found, { ...wanted, fileSystem: space.fileSystem });
      space.noteTail(recovered.active.end);
      const recovery = { ...describe(found, recovered, options.monotonicMs() - startedMs), ...ambiguity };
      return { lock, space, recovered, recovery };
    } catch (error) {
      space?.close();
      lock.unlock();
      throw error;
    }
  });
}

/** @throws LogCorruptError if the tail is ambiguous and `strictTail` is set */
function checkAmbiguousTail(found: LogExamination, options: LogOptions): Pick<LogRecovery, 'ambiguousTail'> {
  const tail = found.segments.at(-1);
  if (tail === undefined || !isAmbiguous(tail, options.fileSystem)) return {};
  if (options.strictTail) throw ambiguousTailError(tail);
  return { ambiguousTail: true };
}

function diskOptions(options: LogOptions) {
  const { random, segmentBytes, reserveBytes = 0, neededBytes, onFullChange } = options;
  const clock = { now: () => options.now(), monotonicMs: () => options.monotonicMs() };
  return { random, segmentBytes, reserveBytes, neededBytes, onFullChange, ...clock };
}

function recoveryOptions(found: LogExamination, options: LogOptions, replay: LogReplay) {
  const segments = found.unused === undefined ? found.segments : [...found.segments, found.unused];
  const { fileSystem, directory, random, segmentBytes } = options;
  const headers = segments.map(({ header }) => header);
  if (headers.some(isMoved)) throw new StoreSealedError(directory, readMoveDetails(fileSystem, directory));
  for (const { header, file } of segments) requireWritable(header, file);
  requireSameStore(headers[0]?.storeId, options);
  const nowMs = options.now();
  const restored = restoredFloors(found, nowMs);
  const lastEpoch = largest(headers, (header) => header.epoch);
  const epoch = 1 + Math.max(lastEpoch, restored?.epoch ?? 0);
  if (epoch >= LIMITS.epochMax) {
    throw new StoreOpenError(
      directory,
      `it has reached the limit of ${LIMITS.epochMax} opens, beyond which lease tokens would repeat. Export its contents and import them into a new store.`,
    );
  }
  const storeId = headers[0]?.storeId ?? random.bytes(16);
  const idFloor = Math.max(
    restored?.idFloor ?? 1,
    replay.nextId(),
    largest(headers, (header) => header.idFloor),
  );
  const rankFloor = Math.max(
    replay.rankFloor?.() ?? 0,
    largest(headers, (header) => header.rankFloor),
  );
  const addedFeatures = options.addedFeatures?.(headers.length === 0) ?? 0;
  return { directory, random, nowMs, epoch, storeId, idFloor, rankFloor, segmentBytes, addedFeatures };
}

/** Continuing with an empty or different log would hide the fact that all stored data has disappeared. */
function requireSameStore(storeId: Uint8Array | undefined, { directory, isFormer }: LogOptions): void {
  if (isFormer === undefined || (storeId !== undefined && isFormer(storeId))) return;
  const found = storeId === undefined ? 'it is empty' : 'it holds another store';
  throw new StoreOpenError(
    directory,
    `${found}, so the store that was open here has been removed or replaced. Restore the original directory, or restart the application to continue without its data.`,
  );
}

function largest(headers: readonly SegmentHeader[], pick: (header: SegmentHeader) => number): number {
  return headers.reduce((most, header) => Math.max(most, pick(header)), 0);
}

function describe(found: LogExamination, { tornTail }: Recovered, tookMs: number): LogRecovery {
  const segments = found.segments.length + (found.unused === undefined ? 0 : 1);
  const kind = segments === 0 ? 'new' : found.clean ? 'clean' : 'unclean';
  const { bytesRead, records } = found;
  return { kind, tookMs, segments, bytesRead, records, ...(tornTail && { tornTail }) };
}

/** Wraps operating system errors in a StoreOpenError that names the directory. */
function withOpenErrors<Result>(directory: string, open: () => Result): Result {
  try {
    return open();
  } catch (error) {
    if (error instanceof HoldfastError || error instanceof InvariantError) throw error;
    const problem = error instanceof Error ? error.message : String(error);
    throw new StoreOpenError(directory, problem, { cause: error });
  }
}
