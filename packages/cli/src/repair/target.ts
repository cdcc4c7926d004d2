import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { StoreLockedError } from '@holdfast/contract';
import {
  createSegment,
  type FileLock,
  type FileSystem,
  isWithin,
  LOCK_NAME,
  lockDirectory,
  NodeFileSystem,
  SegmentedLog,
  type SegmentHeader,
} from '@holdfast/core/log';
import { LIMITS } from '@holdfast/core/records';
import { CommandError } from '../command-error.js';
import { EXIT } from '../exit-code.js';

/** The destination of a new log. */
export interface TargetPlace {
  readonly directory: string;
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
}

/** @throws CommandError if the target is not empty or is inside the source */
export function requireEmptyTarget(source: string, target: string, command: 'repair' | 'snapshot' = 'repair'): void {
  if (isWithin(new NodeFileSystem(), source, target)) {
    const message = `${target} is inside ${source}, which a ${command} must not modify.`;
    throw new CommandError(EXIT.rejected, message, 'Choose a target outside that directory.');
  }
  if (!existsSync(target)) return;
  if (!statSync(target).isDirectory()) {
    throw new CommandError(
      EXIT.rejected,
      `${target} is not a directory.`,
      'Choose a directory that does not exist yet.',
    );
  }
  // A repair locks its target first, so an interrupted one may have left just the lock file.
  const mayStay = command === 'repair' ? LOCK_NAME : undefined;
  if (readdirSync(target).every((name) => name === mayStay)) return;
  throw new CommandError(
    EXIT.rejected,
    `${target} is not empty. A ${command} never overwrites files.`,
    `Choose a directory that does not exist yet, or remove what an earlier ${command} left there.`,
  );
}

interface Clock {
  now(): number;
  monotonicMs(): number;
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
    clock: Clock,
    fileSystem: FileSystem = new NodeFileSystem(),
  ): LogTarget {
    place.requireFree();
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
      return new LogTarget(
        place.directory,
        unfinished,
        makeLog(unfinished, origin, clock, fileSystem),
        lock,
        fileSystem,
      );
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
      const bytes = new TextEncoder().encode(report);
      for (let done = 0; done < bytes.length; ) done += file.write(bytes.subarray(done), done);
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

function makeLog(directory: string, origin: Origin, clock: Clock, fileSystem: FileSystem): SegmentedLog {
  createSegment(fileSystem, directory, firstHeader(origin, clock.now())).file.close();
  const random = { fraction: () => 0, bytes: (count: number) => new Uint8Array(randomBytes(count)) };
  return SegmentedLog.open(
    {
      directory,
      fileSystem,
      random,
      now: () => clock.now(),
      monotonicMs: () => clock.monotonicMs(),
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
    incompatibleFeatures: 0,
    storeId,
    segmentNumber,
    salt: randomBytes(8).readBigUInt64LE(),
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
