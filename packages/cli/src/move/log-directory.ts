import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { performance } from 'node:perf_hooks';
import { StoreLockedError } from '@holdfast/contract';
import { type MovableStore, MoveRejectedError, type StoreContents } from '@holdfast/contract/moving';
import { STORE_LIMITS } from '@holdfast/contract/rules';
import { examineLog, LOCK_NAME, LogSnapshot, lockDirectoryShared, NodeFileSystem } from '@holdfast/core/log';
import { highestNoticeNumber, Replay } from '@holdfast/core/records';
import type { CommandContext } from '../command-context.js';
import { newJobTable } from '../new-job-table.js';
import { LogSink } from '../repair/record-sink.js';
import { LogTarget } from '../repair/target.js';
import { ALL_REQUEST_IDS } from '../source/guest-store.js';
import { openSource } from '../source/open-source.js';
import { visibleJsonLines } from '../terminal/visible-text.js';
import { LogJobs } from './log-jobs.js';
import { MOVE_REPORT, movePlace, removeEmptyLeftover, targetState } from './log-target.js';
import { writeLog } from './write-log.js';

const WORD = 2 ** 32;

/** A log store directory as the source or target of a move. */
export class LogDirectory implements MovableStore {
  readonly location: string;
  readonly #context: CommandContext;
  readonly #keep: number;

  /** @param keep how many completed and cancelled jobs to read per queue */
  constructor(directory: string, context: CommandContext, keep: number = STORE_LIMITS.retentionCountMax) {
    this.location = directory;
    this.#context = context;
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
    };
    const written = LogTarget.begin(movePlace(this.location), origin, {
      now: this.#context.now,
      monotonicMs: () => performance.now(),
    });
    try {
      await writeLog(contents, new LogSink(written.log, nextNumber));
      written.log.close();
      const copy = LogSnapshot.take(new NodeFileSystem(), written.unfinished);
      const result = await this.#reading(copy, STORE_LIMITS.retentionCountMax, check);
      written.place(MOVE_REPORT, `${visibleJsonLines({ storeId, movedAtMs: this.#context.now() })}\n`);
      return result;
    } catch (error) {
      written.discard();
      throw error;
    }
  }

  async close(): Promise<void> {}

  /** Runs `work` while holding the directory's lock. @throws StoreLockedError if another process holds it */
  async #lockedOut<Result>(work: (isLocked: boolean) => Promise<Result>): Promise<Result> {
    const lock = lockDirectoryShared(this.location);
    if (lock !== undefined && 'holderPid' in lock) throw new StoreLockedError(this.location, lock.holderPid);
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
    const { progress } = this.#context;
    const nothingElse = { count: keep, ageMs: null, bytes: null };
    const dead = { count: STORE_LIMITS.retentionCountMax, ageMs: null, bytes: null };
    const table = newJobTable({
      completed: nothingElse,
      cancelled: nothingElse,
      dead,
      queues: {},
      requestIds: ALL_REQUEST_IDS,
    });
    const replay = new Replay(table);
    let read = 0;
    const found = examineLog(snapshot, snapshot.directory, {
      segment: (_, header) => replay.segment(header),
      record: (record) => {
        replay.record(record);
        read += record.recordBytes;
        progress.report('Reading', read, snapshot.bytes);
      },
    });
    table.settle();
    const headers = [...found.segments, ...(found.unused === undefined ? [] : [found.unused])].map(
      ({ header }) => header,
    );
    const newest = headers.at(-1);
    if (newest === undefined) throw new Error('The log has no segments.');
    const reach = {
      storeId: newest.storeId,
      nextNumber: Math.max(table.nextId, newest.idFloor),
      nextToken: (newest.epoch + 1) * WORD,
      nextEnd: Math.max((newest.segmentNumber + 1) * WORD, highestNoticeNumber(table) + 1),
    };
    return new LogJobs({ table, log: snapshot, reach, nowMs: this.#context.now(), requireUnchanged });
  }
}
