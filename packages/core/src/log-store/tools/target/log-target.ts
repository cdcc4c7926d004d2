import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { StoreLockedError } from '@holdfast/contract';
import { systemClock } from '../../../runtime/system-clock.js';
import { systemRandom } from '../../../runtime/system-random.js';
import { LIMITS } from '../../bounds.js';
import { prepareCopyDirectory } from '../../log/copy-directory.js';
import type { FileLock, FileSystem } from '../../log/disk/file-system.js';
import type { SegmentHeader } from '../../log/format/segment-header.js';
import { LOCK_NAME, lockDirectory } from '../../log/locking/directory-lock.js';
import { NodeFileSystem } from '../../log/node-file-system.js';
import { randomSalt } from '../../log/recovery/recovery.js';
import { SegmentedLog } from '../../log/segmented-log.js';
import { createSegment, writeFully } from '../../log/writing/segment-writer.js';

/** The destination of a new log. */
export interface TargetPlace {
  readonly directory: string;
  /** The directory of the log that this one replaces. When root runs the command, both get the same owner. */
  readonly source?: string;
  /**
   * The subfolder in which the log is built. Files move up only when it is complete, so a partial log can never be
   * opened.
   */
  readonly unfinished: string;
  /**
   * Called before and after locking the directory, since locking creates a file in it.
   * @throws if the directory contains anything that must not be deleted
   */
  requireFree(): void;
}

/** The starting counters of a new log, chosen so that ids, tokens and sequence numbers never decrease. */
export interface Origin {
  readonly storeId: Uint8Array;
  readonly segmentNumber: number;
  readonly epoch: number;
  readonly firstSeq: number;
  readonly idFloor: number;
  /** No future job without a delay will rank before this time. */
  readonly rankFloorMs: number;
  /** The bits of `LOG_FEATURE` that the log has even if no record needs them. */
  readonly features: number;
}

/**
 * Builds a repaired or moved log in a target directory. The directory stays locked until the log is in place or
 * discarded, so that no store opens it and no second run mistakes the files for leftovers.
 */
export class LogTarget {
  readonly log: SegmentedLog;
  /** The folder that holds the log until it is complete. */
  readonly unfinished: string;
  readonly #directory: string;
  readonly #fileSystem: FileSystem;
  readonly #lock: FileLock;
  /** The files already moved into place. */
  readonly #placed: string[] = [];

  /**
   * Locks the directory, deletes the leftovers of an earlier run and creates an empty log.
   * @throws StoreLockedError if another run or a store holds the lock; or whatever `requireFree` throws
   */
  static begin(
    place: TargetPlace,
    origin: Origin,
    now: () => number,
    fileSystem: FileSystem = new NodeFileSystem(),
  ): LogTarget {
    place.requireFree();
    if (place.source !== undefined) prepareCopyDirectory(fileSystem, place.directory, place.source);
    fileSystem.createDirectory(place.directory);
    const lock = lockTarget(place.directory, fileSystem);
    try {
      place.requireFree();
    } catch (error) {
      lock.unlock();
      throw error;
    }
    const unfinished = join(place.directory, place.unfinished);
    try {
      removeLeftovers(place.directory);
      fileSystem.createDirectory(unfinished);
      return new LogTarget(place.directory, unfinished, makeLog(unfinished, origin, now, fileSystem), lock, fileSystem);
    } catch (error) {
      discardAll(place.directory, [unfinished], lock);
      throw error;
    }
  }

  private constructor(
    directory: string,
    unfinished: string,
    log: SegmentedLog,
    lock: FileLock,
    fileSystem: FileSystem,
  ) {
    this.#directory = directory;
    this.unfinished = unfinished;
    this.log = log;
    this.#lock = lock;
    this.#fileSystem = fileSystem;
  }

  /**
   * Moves the closed log into place and makes it durable. The first segment goes last, because the log cannot be opened
   * without it. If this throws, call `discard` to undo the partial move.
   */
  place(reportName: string, report: string): void {
    const system = this.#fileSystem;
    this.#writeReport(reportName, report);
    // Removes the subfolder's lock file. The directory's own lock file stays.
    system.remove(join(this.unfinished, LOCK_NAME));
    const names = system.list(this.unfinished).map(({ name }) => name);
    for (const name of names.sort().toReversed()) {
      system.rename(join(this.unfinished, name), join(this.#directory, name));
      this.#placed.push(join(this.#directory, name));
      system.syncDirectory(this.#directory);
    }
    rmSync(this.unfinished, { recursive: true, force: true });
    system.syncDirectory(this.#directory);
    this.#lock.unlock();
  }

  /** Deletes everything created so far, starting with the first segment so that the rest cannot be opened. */
  discard(): void {
    this.log.abandon();
    discardAll(this.#directory, [...this.#placed.toReversed(), this.unfinished], this.#lock);
  }

  #writeReport(name: string, report: string): void {
    const file = this.#fileSystem.open(join(this.unfinished, name), 'create');
    try {
      writeFully(file, Buffer.from(report), 0);
      file.sync();
    } finally {
      file.close();
    }
  }
}

/**
 * `discard` deletes the lock file, and a lock on a deleted file excludes nobody, so check that the file still exists.
 */
function lockTarget(directory: string, fileSystem: FileSystem): FileLock {
  const lock = lockDirectory(fileSystem, directory);
  if (lock.isAt(join(directory, LOCK_NAME))) return lock;
  lock.unlock();
  throw new StoreLockedError(directory, undefined);
}

function removeLeftovers(directory: string): void {
  for (const name of readdirSync(directory)) {
    if (name !== LOCK_NAME) rmSync(join(directory, name), { recursive: true, force: true });
  }
}

function discardAll(directory: string, paths: readonly string[], lock: FileLock): void {
  try {
    for (const path of [...paths, join(directory, LOCK_NAME)]) rmSync(path, { recursive: true, force: true });
  } finally {
    lock.unlock();
  }
}

function makeLog(directory: string, origin: Origin, now: () => number, fileSystem: FileSystem): SegmentedLog {
  createSegment(fileSystem, directory, firstHeader(origin, now())).file.close();
  return SegmentedLog.open(
    {
      directory,
      fileSystem,
      random: systemRandom,
      now,
      monotonicMs: systemClock.monotonicMs,
      segmentBytes: LIMITS.segmentBytesDefault,
    },
    { record: () => {}, nextId: () => origin.idFloor },
  );
}

function firstHeader(origin: Origin, createdAtMs: number): SegmentHeader {
  const { storeId, segmentNumber, epoch, firstSeq, idFloor, rankFloorMs } = origin;
  return {
    compatibleFeatures: 0,
    readOnlyFeatures: 0,
    incompatibleFeatures: origin.features,
    storeId,
    segmentNumber,
    salt: randomSalt(systemRandom),
    epoch,
    firstSeq,
    idFloor,
    tokenFloor: epoch * 2 ** 32,
    minSegment: segmentNumber,
    createdAtMs,
    previousSegment: 0,
    previousEnd: 0,
    previousLastSeq: 0,
    previousCrc: 0,
    rankFloor: rankFloorMs,
  };
}
