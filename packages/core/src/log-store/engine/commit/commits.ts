import { type Clock, type HoldfastError, InvalidArgumentError } from '@holdfast/contract';
import { invariant } from '../../../runtime/invariant.js';
import { LIMITS } from '../../bounds.js';
import type { LogRecord } from '../../log/log-record.js';
import type { SegmentedLog } from '../../log/segmented-log.js';
import type { Metrics } from '../metrics/metrics.js';
import { SyncLatency } from './sync-latency.js';

/** A call that has not been completed yet. */
export interface Call {
  finish(error: HoldfastError | undefined): void;
}

/** A call that completes when its records are durable. */
export interface DurableCall extends Call {
  /** Sequence number of the commit that holds the call's records. Set when that commit is written. */
  seq: number;
  /** Total size of the call's records. */
  readonly bytes: number;
  /** Called when the records are durable, before `finish`. */
  durable(): void;
}

export interface CommitOptions {
  readonly log: SegmentedLog;
  readonly clock: Clock;
  readonly metrics: Metrics;
  nextId(): number;
  /** The lower bound for job ranks, which the log stores in the headers of new segments. */
  rankFloorMs(): number;
  /** Whether any job is leased. Its ack would be delayed by a sync on this thread. */
  anyLeased(): boolean;
  /** Called when a sync ends. On success the receiver must call `becameDurable`. */
  synced(error: Error | undefined, durableSeq: number, tookMs: number): void;
}

/** While more bytes than this wait for a sync, new enqueues are held in memory instead of being written. */
const UNDURABLE_BYTES_MAX = 32 * 1024 * 1024;

/** A turn that appends more than this is split into several frames. The records of one call are never split. */
const FRAME_BYTES_WANTED = 8 * 1024 * 1024;

/**
 * The most unsynced bytes that the engine thread syncs inline. A larger sync would take longer than the ones from which
 * the disk's latency was estimated.
 */
const INLINE_SYNC_BYTES_MAX = 256 * 1024;

/** A full segment normally waits for the next sync to rotate it. At this size it starts one. */
const OVERFULL_SEGMENTS = 1.125;

/** Allowance for the frame and record headers. */
const FRAME_BYTES_SPARE = 4096;

/** The most that one call may append. Only many long errors in decisions, or many large metas, can exceed it. */
const CALL_BYTES_MAX = LIMITS.frameBytesMax - FRAME_BYTES_SPARE;

invariant(LIMITS.enqueueBytesMax * 2 + LIMITS.commitBytesMax < CALL_BYTES_MAX, 'the largest call fits into one frame');

/** Returns the error for a call whose records do not fit into one frame. */
export function oversizedCallError(subject: string, bytes: number): HoldfastError | undefined {
  if (bytes <= CALL_BYTES_MAX) return undefined;
  return new InvalidArgumentError(`The total size in bytes of the ${subject}`, bytes, `at most ${CALL_BYTES_MAX}`);
}

/**
 * Group commit: collects the records of a turn into a frame, holds the calls that wait for it, and decides when to
 * sync. Log errors propagate, and the first one stops the engine.
 */
export class Commits {
  readonly #log: SegmentedLog;
  readonly #clock: Clock;
  readonly #options: CommitOptions;
  readonly #syncLatency = new SyncLatency();
  /** Calls to complete once everything appended so far is written. */
  #afterWrite: Call[] = [];
  /** Durable calls whose records are in the frame being built. */
  #framed: DurableCall[] = [];
  /** Calls that are written but not yet durable, in order. Entries before `#undurableFrom` are finished. */
  #undurable: DurableCall[] = [];
  #undurableFrom = 0;
  #undurableBytes = 0;
  #syncWanted = false;
  /** Monotonic time of the oldest write that no started sync covers. */
  #unsyncedSinceMs: number | undefined;
  #lastCommitMs = 0;
  /** True if an IDLE frame follows the last commit, or if nothing was committed since the open. */
  #proven = true;
  #isFrameHeld = false;

  constructor(options: CommitOptions) {
    this.#options = options;
    this.#log = options.log;
    this.#clock = options.clock;
  }

  /** Ensures that the next `bytes` of records land in one frame, by writing the pending frame first if it is full. */
  ensureFits(bytes: number): void {
    if (this.#isFrameHeld) return;
    if (this.#log.pendingRecords > 0 && this.#log.pendingBytes + bytes > FRAME_BYTES_WANTED) this.write();
  }

  /** Keeps the `bytes` of records that `append` adds in one frame, even if it calls `ensureFits` for some of them. */
  inOneFrame<Result>(bytes: number, append: () => Result): Result {
    this.ensureFits(bytes);
    this.#isFrameHeld = true;
    const result = append();
    this.#isFrameHeld = false;
    return result;
  }

  /** Appends a record to the frame being built. The caller must fill it immediately. */
  reserve(kind: number, bodyBytes: number, flags = 0): LogRecord {
    return this.#log.reserve(kind, bodyBytes, flags);
  }

  /** Completes the call once everything appended so far is written. */
  completeWhenWritten(call: Call): void {
    this.#afterWrite.push(call);
  }

  completeWhenDurable(call: DurableCall): void {
    this.#framed.push(call);
    this.#undurableBytes += call.bytes;
  }

  /** Completes the call once everything appended so far is durable, including frames that are already written. */
  completeWhenAllDurable(call: DurableCall): void {
    const log = this.#log;
    if (log.pendingRecords > 0) {
      this.completeWhenDurable(call);
    } else if (log.durableSeq === log.writtenSeq && !this.hasUndurableCalls) {
      this.completeWhenWritten(call);
    } else {
      // Also taken if a segment rotation has synced everything but earlier calls have not been completed yet.
      call.seq = log.writtenSeq;
      this.#undurable.push(call);
      this.#undurableBytes += call.bytes;
    }
  }

  /** Whether so much data waits for a sync that new enqueues must wait. */
  get isBacklogged(): boolean {
    return this.#undurableBytes > UNDURABLE_BYTES_MAX;
  }

  /** Whether enqueued jobs wait for a sync, which guarantees that one will complete. */
  get hasUndurableJobs(): boolean {
    return this.#undurableBytes > 0;
  }

  get hasUndurableCalls(): boolean {
    return this.#framed.length > 0 || this.#undurableFrom < this.#undurable.length;
  }

  get latestSyncMs(): number | undefined {
    return this.#syncLatency.latestMs;
  }

  /** Writes the pending records as one frame. */
  write(): void {
    const records = this.#log.pendingRecords;
    if (records === 0) return;
    const bytes = this.#log.pendingBytes;
    const seq = this.#log.write(this.#options.nextId(), this.#options.rankFloorMs());
    const nowMs = this.#clock.monotonicMs();
    this.#lastCommitMs = nowMs;
    this.#unsyncedSinceMs ??= nowMs;
    this.#proven = false;
    this.#options.metrics.committed(this.#clock.now(), records, bytes);
    for (const call of this.#framed) {
      call.seq = seq;
      this.#undurable.push(call);
    }
    this.#framed = [];
  }

  /** Writes and syncs synchronously. Used for the first commit after an open. */
  commitNow(): void {
    this.write();
    const startedMs = this.#clock.monotonicMs();
    const durableSeq = this.#log.syncNow();
    this.#unsyncedSinceMs = undefined;
    if (this.hasUndurableCalls) this.becameDurable(durableSeq, this.#clock.monotonicMs() - startedMs);
  }

  /**
   * Requests a sync even though no call waits for one. It starts at the end of this turn, or after the running sync.
   */
  syncSoon(): void {
    this.#syncWanted = true;
  }

  /**
   * Starts a sync if a call waits for one or the oldest unsynced write has reached `lazySyncMs`. On an idle log, writes
   * the IDLE frame that confirms the last commit.
   */
  syncIfDue(): void {
    if (this.#log.syncing) return;
    const nowMs = this.#clock.monotonicMs();
    if (this.#log.space.wantsSync || this.#isSegmentOverfull()) this.#syncWanted = true;
    if (this.#undurableFrom < this.#undurable.length || nowMs >= this.#lazySyncMs() || this.#syncWanted) {
      this.#sync(nowMs);
    } else if (nowMs >= this.#idleFrameMs()) {
      this.#proven = true;
      this.#log.writeIdle();
      this.#sync(nowMs);
    }
  }

  /** Monotonic time of the next lazy sync or IDLE frame; Infinity if neither is due. */
  nextMs(): number {
    if (this.#log.syncing) return Number.POSITIVE_INFINITY;
    return Math.min(this.#lazySyncMs(), this.#idleFrameMs());
  }

  /** Handles a successful sync. The calls that it covers complete at the end of this turn. */
  becameDurable(durableSeq: number, tookMs: number): void {
    this.#options.metrics.synced(this.#clock.now(), tookMs);
    const calls = this.#undurable;
    let index = this.#undurableFrom;
    for (; index < calls.length && calls[index]!.seq <= durableSeq; index++) {
      const call = calls[index]!;
      this.#undurableBytes -= call.bytes;
      call.durable();
      this.#afterWrite.push(call);
    }
    // Under steady load the list never empties, so trim it once half of it is finished.
    const isMostlyDone = 2 * index >= calls.length;
    if (isMostlyDone) this.#undurable = calls.slice(index);
    this.#undurableFrom = isMostlyDone ? 0 : index;
  }

  /** Removes and returns the calls that are ready to complete. */
  takeWritten(): Call[] {
    const calls = this.#afterWrite;
    if (calls.length > 0) this.#afterWrite = [];
    return calls;
  }

  /** Removes and returns all pending calls, after an engine failure. */
  takeAll(): Call[] {
    const calls = [...this.#afterWrite, ...this.#undurable.slice(this.#undurableFrom), ...this.#framed];
    this.#afterWrite = [];
    this.#framed = [];
    this.#undurable = [];
    this.#undurableFrom = 0;
    return calls;
  }

  #sync(startedMs: number): void {
    this.#syncWanted = false;
    this.#unsyncedSinceMs = undefined;
    const ended = (error: Error | undefined, durableSeq: number, diskMs?: number): void => {
      const tookMs = this.#clock.monotonicMs() - startedMs;
      this.#syncLatency.took(diskMs ?? tookMs);
      this.#options.synced(error, durableSeq, tookMs);
    };
    if (this.#canSyncInline()) ended(undefined, this.#log.syncNow());
    else this.#log.sync(ended);
  }

  /**
   * Whether to sync on the engine thread. For a small commit on a fast disk, the round trip to the sync thread takes
   * longer than the sync. With no job leased this delays nobody: no ack can arrive, and a claim waits no longer than it
   * would for the round trip.
   */
  #canSyncInline(): boolean {
    const bytes = this.#undurableBytes;
    if (bytes === 0 || bytes > INLINE_SYNC_BYTES_MAX) return false;
    return this.#syncLatency.isFast && !this.#options.anyLeased();
  }

  /** Only a sync rotates the segment. Writes that nobody waits for would otherwise grow it until the lazy sync. */
  #isSegmentOverfull(): boolean {
    const log = this.#log;
    if (this.#unsyncedSinceMs === undefined) return false;
    return log.bytes - log.sealed.bytes >= OVERFULL_SEGMENTS * log.space.segmentBytes;
  }

  #lazySyncMs(): number {
    return this.#unsyncedSinceMs === undefined ? Number.POSITIVE_INFINITY : this.#unsyncedSinceMs + LIMITS.lazySyncMs;
  }

  #idleFrameMs(): number {
    const idle = !this.#proven && this.#log.durableSeq === this.#log.writtenSeq && this.#log.pendingRecords === 0;
    return idle ? this.#lastCommitMs + LIMITS.idleFrameMs : Number.POSITIVE_INFINITY;
  }
}
