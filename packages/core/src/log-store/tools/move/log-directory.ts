import { resolve } from 'node:path';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import type { MovableStore, MoveSeal, SealStore, StoreContents, StoreIdentity } from '@holdfast/contract/moving';
import { systemClock } from '../../../runtime/system-clock.js';
import { systemRandom } from '../../../runtime/system-random.js';
import { highestNoticeNumber } from '../../engine/entries/notices.js';
import { locationSegment } from '../../log/format/segment-name.js';
import { FrozenLog } from '../../log/frozen-log.js';
import { lockDirectory } from '../../log/locking/directory-lock.js';
import { LOG_FEATURE } from '../../log/log-record.js';
import { readMoveSeal, removeMoveSeal, writeMoveSeal } from '../../log/move-seal.js';
import { NodeFileSystem } from '../../log/node-file-system.js';
import type { LogSnapshot } from '../../log/reading/log-snapshot.js';
import { randomSalt } from '../../log/recovery/recovery.js';
import { KEEP_ALL_JOBS, newJobTable, replayInto } from '../job-tables.js';
import { lockSource, openSource, requireLog } from '../source-log.js';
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
    if (targetState(this.location) !== 'log') return undefined;
    return this.#lockedOut(() => {
      removeEmptyLeftover(this.location);
      return this.#reading(this.location, this.#keep, async ({ identity }) => identity.storeId);
    });
  }

  async readWhole<Result>(read: (contents: StoreContents, seal: SealStore) => Promise<Result>): Promise<Result> {
    return this.#lockedOut(() =>
      this.#reading(this.location, this.#keep, (contents, log) =>
        read(contents, async (seal) => this.#seal(log, contents.identity, seal)),
      ),
    );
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
      const result = await this.#reading(written.unfinished, STORE_LIMITS.retentionCountMax, (copy) => check(copy));
      written.place(MOVE_REPORT, `${JSON.stringify({ storeId, movedAtMs: this.#now() }, null, 2)}\n`);
      return result;
    } catch (error) {
      written.discard();
      throw error;
    }
  }

  async readSeal(): Promise<Partial<MoveSeal> | undefined> {
    return targetState(this.location) === 'log' ? readMoveSeal(new NodeFileSystem(), this.location) : undefined;
  }

  async unseal(): Promise<boolean> {
    return this.#lockedOut(async () => removeMoveSeal(new NodeFileSystem(), this.location));
  }

  async close(): Promise<void> {}

  #seal(log: FrozenLog, { nextNumber, nextToken, rankFloorMs }: StoreIdentity, seal: MoveSeal): void {
    const floors = { idFloor: nextNumber, tokenFloor: nextToken, rankFloor: rankFloorMs };
    const next = log.nextHeader({ ...floors, createdAtMs: this.#now(), salt: randomSalt(systemRandom) });
    writeMoveSeal(new NodeFileSystem(), this.location, next, seal);
  }

  /** Runs `work` while holding the directory's lock. @throws StoreLockedError if another process holds it */
  async #lockedOut<Result>(work: () => Promise<Result>): Promise<Result> {
    // Locking would create a file in a mistyped directory.
    requireLog(this.location);
    const lock = lockSource(this.location, 'exclusive') ?? lockDirectory(new NodeFileSystem(), this.location);
    try {
      return await work();
    } finally {
      lock.unlock();
    }
  }

  async #reading<Result>(
    directory: string,
    keep: number,
    read: (contents: StoreContents, log: FrozenLog) => Promise<Result>,
  ): Promise<Result> {
    const snapshot = openSource(directory);
    try {
      return await read(...this.#read(snapshot, keep));
    } finally {
      snapshot.close();
    }
  }

  /** @throws LogCorruptError, LogVersionError */
  #read(snapshot: LogSnapshot, keep: number): [LogJobs, FrozenLog] {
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
    return [new LogJobs({ table, log, reach, nowMs }), log];
  }
}
