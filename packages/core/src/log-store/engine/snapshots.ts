import { type Clock, type HoldfastError, SnapshotFailedError, type SnapshotReport } from '@holdfast/contract';
import type { LogBackup } from '../log/log-backup.js';
import type { SegmentedLog } from '../log/segmented-log.js';
import type { Call, Commits } from './commit/commits.js';
import type { DiskBudget } from './disk-space/disk-budget.js';
import type { Done } from './engine-calls.js';

export interface SnapshotParts {
  readonly log: SegmentedLog;
  readonly commits: Commits;
  readonly diskBudget: DiskBudget;
  readonly clock: Clock;
}

class SnapshotCall implements Call {
  readonly target: string;
  /** The active segment at the time of the call. Everything completed before the call is in it or in an earlier one. */
  readonly segmentNumber: number;
  backup: LogBackup | undefined;
  error: HoldfastError | undefined;
  readonly #done: Done<SnapshotReport>;

  constructor(target: string, segmentNumber: number, done: Done<SnapshotReport>) {
    this.target = target;
    this.segmentNumber = segmentNumber;
    this.#done = done;
  }

  finish(error: HoldfastError | undefined): void {
    const failure = error ?? this.error;
    this.#done(failure, failure === undefined ? this.backup?.report : undefined);
  }
}

/**
 * Takes online backups, one at a time. The active segment is sealed first, so a backup consists of immutable segments.
 * No segment file is deleted while a backup runs.
 */
export class Snapshots {
  readonly #parts: SnapshotParts;
  readonly #pending: SnapshotCall[] = [];

  constructor(parts: SnapshotParts) {
    this.#parts = parts;
  }

  start(target: string, done: Done<SnapshotReport>): void {
    const { log, commits, diskBudget } = this.#parts;
    const call = new SnapshotCall(target, log.activeSegment, done);
    // Every snapshot starts a new segment, which takes at least one disk block.
    if (diskBudget.bytesFor('upkeep') < 0) {
      call.error = diskBudget.rejection();
      commits.completeWhenWritten(call);
      return;
    }
    this.#pending.push(call);
    this.#sealFirst();
  }

  /** Monotonic time of the next step: now, or Infinity if no snapshot is pending or its segment is not sealed yet. */
  nextMs(): number {
    return this.#isSealed() ? this.#parts.clock.monotonicMs() : Number.POSITIVE_INFINITY;
  }

  /** Copies one chunk. An I/O error fails the snapshot, not the store. */
  step(): void {
    const call = this.#pending[0];
    if (call === undefined || !this.#isSealed()) return;
    try {
      call.backup ??= this.#parts.log.beginBackup(call.target);
      if (call.backup.step()) return;
    } catch (error) {
      call.backup?.undo();
      call.error = failureOf(call.target, error);
    }
    this.#end();
    this.#parts.commits.completeWhenWritten(call);
  }

  /** Aborts all snapshots and returns their calls, which the caller must complete. */
  takeAll(): Call[] {
    this.#pending[0]?.backup?.undo();
    this.#parts.log.endBackup();
    return this.#pending.splice(0);
  }

  #end(): void {
    this.#parts.log.endBackup();
    this.#pending.shift();
    this.#sealFirst();
  }

  #isSealed(): boolean {
    const call = this.#pending[0];
    return call !== undefined && this.#parts.log.activeSegment > call.segmentNumber;
  }

  #sealFirst(): void {
    if (this.#pending.length === 0 || this.#isSealed()) return;
    this.#parts.log.rotateSoon();
    this.#parts.commits.syncSoon();
  }
}

function failureOf(target: string, cause: unknown): SnapshotFailedError {
  return new SnapshotFailedError(target, cause instanceof Error ? cause.message : String(cause), { cause });
}
