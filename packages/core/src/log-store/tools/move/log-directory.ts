import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { type MovableStore, MoveRejectedError, type StoreContents } from '@holdfast/contract/moving';
import { systemClock } from '../../../runtime/system-clock.js';
import { highestNoticeNumber } from '../../engine/entries/notices.js';
import { locationSegment } from '../../log/format/segment-name.js';
import { FrozenLog } from '../../log/frozen-log.js';
import { LOCK_NAME } from '../../log/locking/directory-lock.js';
import { LOG_FEATURE } from '../../log/log-record.js';
import { NodeFileSystem } from '../../log/node-file-system.js';
import { LogSnapshot } from '../../log/reading/log-snapshot.js';
import { KEEP_ALL_JOBS, newJobTable, replayInto } from '../job-tables.js';
import { lockSource, openSource } from '../source-log.js';
import { LogTarget } from '../target/log-target.js';
import { LogSink } from '../target/record-sink.js';
import type { Progress, ReadOptions } from '../tool-options.js';
import { LogJobs } from './log-jobs.js';
import { MOVE_REPORT, movePlace, removeEmptyLeftover, targetState } from './move-target.js';
import { writeLog } from './write-log.js';

const WORD = 2 ** 32;
const ALL_REQUEST_IDS = { count: STORE_LIMITS.requestIdCountMax, ageMs: STORE_LIMITS.retentionAgeMsMax };

export interface LogDirectoryOptions extends ReadOptions {
  /** How many completed and cancelled jobs to read per queue. Default: all. */
  readonly keep?: number | undefined;
  now(): number;
}

/** A log store directory as the source or target of a move. */
export class LogDirectory implements MovableStore {
  readonly location: string;
  readonly #progress: Progress;
  readonly #now: () => number;
  readonly #keep: number;

  constructor({ directory, progress, now, keep = STORE_LIMITS.retentionCountMax }: LogDirectoryOptions) {
    this.location = directory;
    this.#progress = progress;
    this.#now = now;
    this.#keep = keep;
  }

  async place(): Promise<string> {
    return resolve(this.location);
  }

  async storeId(): Promise<string | undefined> {
    const state = targetState(this.location);
    if (state !== 'log') return undefined;
    return this.#lockedOut(() => {
      removeEmptyLeftover(this.location);
      return this.#reading(openSource(this.location), this.#keep, async ({ identity }) => identity.storeId);
    });
  }

  async readWhole<Result>(read: (contents: StoreContents) => Promise<Result>): Promise<Result> {
    return this.#lockedOut((isLocked) => {
      const snapshot = openSource(this.location);
      const requireUnchanged = async () => {
        if (!isLocked) this.#requireSame(snapshot);
      };
      return this.#reading(snapshot, this.#keep, read, requireUnchanged);
    });
  }

  async take<Result>(contents: StoreContents, check: (copy: StoreContents) => Promise<Result>): Promise<Result> {
    const { storeId, nextNumber, nextToken, nextEnd, rankFloorMs } = contents.identity;
    const origin = {
      storeId: Buffer.from(storeId, 'hex'),
      // Never segment 1, because only in a later segment may a job lack its ENQUEUE. All locations must also exceed the
      // existing end orders.
      segmentNumber: Math.max(1, Math.floor((nextEnd - 1) / WORD)) + 1,
      epoch: Math.max(1, Math.floor((nextToken - 1) / WORD)),
      firstSeq: 1,
      idFloor: nextNumber,
      rankFloorMs,
      // The jobs get no headers for the previous release, which must not open them.
      features: LOG_FEATURE.errorDetails,
    };
    const written = LogTarget.begin(movePlace(this.location), origin, this.#now);
    try {
      await writeLog(contents, new LogSink(written.log, nextNumber));
      written.log.close();
      const copy = openSource(written.unfinished);
      const result = await this.#reading(copy, STORE_LIMITS.retentionCountMax, check);
      written.place(MOVE_REPORT, `${JSON.stringify({ storeId, movedAtMs: this.#now() }, null, 2)}\n`);
      return result;
    } catch (error) {
      written.discard();
      throw error;
    }
  }

  async close(): Promise<void> {}

  /** Runs `work` while holding the directory's lock. @throws StoreLockedError if another process holds it */
  async #lockedOut<Result>(work: (isLocked: boolean) => Promise<Result>): Promise<Result> {
    const lock = lockSource(this.location);
    try {
      return await work(lock !== undefined);
    } finally {
      lock?.unlock();
    }
  }

  /** A log that was never opened has no lock file and cannot be locked, so check that it was not opened meanwhile. */
  #requireSame({ fingerprint }: LogSnapshot): void {
    const now = LogSnapshot.take(new NodeFileSystem(), this.location);
    now.close();
    if (!existsSync(join(this.location, LOCK_NAME)) && now.fingerprint === fingerprint) return;
    throw new MoveRejectedError(
      this.location,
      'was opened while it was being read, so nothing was moved',
      "Stop all of the application's processes, then try again.",
    );
  }

  /** @param requireUnchanged can be omitted if no other process can change the log */
  async #reading<Result>(
    snapshot: LogSnapshot,
    keep: number,
    read: (contents: StoreContents) => Promise<Result>,
    requireUnchanged = async () => {},
  ): Promise<Result> {
    try {
      return await read(this.#read(snapshot, keep, requireUnchanged));
    } finally {
      snapshot.close();
    }
  }

  /** @throws LogCorruptError, LogVersionError */
  #read(snapshot: LogSnapshot, keep: number, requireUnchanged: () => Promise<void>): LogJobs {
    const kept = { ...KEEP_ALL_JOBS.completed, count: keep };
    const table = newJobTable({ ...KEEP_ALL_JOBS, completed: kept, cancelled: kept, requestIds: ALL_REQUEST_IDS });
    const log = FrozenLog.read(
      { directory: snapshot.directory, fileSystem: snapshot, monotonicMs: systemClock.monotonicMs },
      replayInto(table, snapshot, this.#progress),
    );
    table.settle();
    const nowMs = this.#now();
    const reach = {
      storeId: log.storeId,
      nextNumber: Math.max(table.nextNumber, log.idFloor),
      nextToken: (log.reading(nowMs).epoch + 1) * WORD,
      nextEnd: Math.max((locationSegment(log.nextLocation) + 1) * WORD, highestNoticeNumber(table) + 1),
    };
    return new LogJobs({ table, log, reach, nowMs, requireUnchanged });
  }
}
