import { join } from 'node:path';
import type { SegmentReport, StoreFailedError } from '@holdfast/contract';
import { invariant } from '../../runtime/invariant.js';
import type { DiskSpace } from './disk/disk-space.js';
import type { FileLock } from './disk/file-system.js';
import { encodeFrameHeader, FRAME_HEADER_BYTES, FRAME_TYPE } from './format/frame-codec.js';
import { locationOffset, locationSegment, makeLocation, OFFSETS_END, segmentName } from './format/segment-name.js';
import { backupOfSealed, type LogBackup } from './log-backup.js';
import type { LogOptions } from './log-options.js';
import type { LogRecord, LogRecovery, LogReplay } from './log-record.js';
import { FileBlock, ReadAhead } from './reading/read-ahead.js';
import { checkedRecord, RecordReader, readRecord } from './reading/record-reader.js';
import { type OpenedLog, openLog } from './recovery/open-log.js';
import { missingSegment } from './recovery/segment-chain.js';
import { FileIdentityCheck } from './writing/file-identity-check.js';
import { finishRemovals } from './writing/finish-removals.js';
import { FrameBuffer } from './writing/frame-buffer.js';
import { Poison } from './writing/poison.js';
import { SealedSegments } from './writing/sealed-segments.js';
import { startNextSegment } from './writing/segment-rotation.js';
import type { SegmentWriter } from './writing/segment-writer.js';

/**
 * An append-only log in one directory. Callers reserve records and fill them in place; `write` then appends them as one
 * frame. Every method except `sync` is synchronous.
 *
 * A failed write or sync poisons the log: the state on disk is unknown until recovery, so `reserve`, `write` and `sync`
 * throw StoreFailedError from then on. Reads still work. The owner must call `abandon` and reopen.
 */
export class SegmentedLog {
  /** The number of records since the log was opened, including the pending ones. */
  appendedRecords = 0;
  /**
   * Takes the lock, replays the log and starts a new segment (see docs/reference/log-format.md).
   * @throws StoreLockedError, LogCorruptError, LogVersionError or StoreOpenError, after releasing the lock
   */
  static open(options: LogOptions, replay: LogReplay): SegmentedLog {
    return new SegmentedLog(options, openLog(options, replay));
  }

  readonly storeId: Uint8Array;
  readonly epoch: number;
  readonly recovery: LogRecovery;
  /** The highest `idFloor` of all segment headers. No new ID is lower. */
  readonly idFloor: number;
  /** Admission control. Consult it before any write that adds retained data. */
  readonly space: DiskSpace;
  readonly #options: LogOptions;
  readonly #lock: FileLock;
  readonly #identityCheck: FileIdentityCheck;
  readonly #poison: Poison;
  readonly #reader: RecordReader;
  readonly #ahead = new ReadAhead();
  /** The owner calls `sealed.letGo()` when it no longer needs the oldest segment. */
  readonly sealed: SealedSegments;
  readonly #frame = new FrameBuffer();
  #active: SegmentWriter;
  #lastPath = { segmentNumber: 0, path: '' };
  #nextId: number;
  #rankFloor: number;
  #rotationWanted = false;
  #writtenSeq: number;
  #durableSeq: number;
  #appendedBytes = 0;
  #lastFrameIsIdle = false;
  #syncing = false;
  #ended = false;

  private constructor(options: LogOptions, { lock, space, recovered, recovery }: OpenedLog) {
    const { header } = recovered.active;
    this.#options = options;
    this.space = space;
    this.#lock = lock;
    this.#identityCheck = new FileIdentityCheck(options.directory, lock, options.monotonicMs);
    this.#poison = new Poison(options.directory);
    this.#reader = new RecordReader(space.fileSystem);
    this.sealed = new SealedSegments(recovered.sealed);
    this.#active = recovered.active;
    this.storeId = header.storeId;
    this.epoch = header.epoch;
    this.idFloor = header.idFloor;
    this.recovery = recovery;
    this.#nextId = header.idFloor;
    this.#rankFloor = header.rankFloor;
    this.#writtenSeq = header.firstSeq - 1;
    this.#durableSeq = this.#writtenSeq;
  }

  /** Adds a record to the pending frame at its final location. Fill the whole body before calling the log again. */
  reserve(kind: number, bodyBytes: number, flags = 0): LogRecord {
    this.#requireUsable();
    this.appendedRecords++;
    return this.#frame.reserve(kind, flags, bodyBytes, this.#endLocation());
  }

  /** Every existing record is before this location, and every future one is at or after it. */
  get nextLocation(): number {
    return this.#endLocation() + this.#frame.length;
  }

  get pendingRecords(): number {
    return this.#frame.records;
  }

  /** The pending frame's size. The caller must `write` before it exceeds LIMITS.frameBytesMax. */
  get pendingBytes(): number {
    return this.#frame.length;
  }

  /**
   * Writes any pending records as one frame, without syncing.
   * @param nextId a number greater than every ID issued so far
   * @param rankFloor stored in later segment headers; see LogReplay.segment
   * @returns the sequence number of the last frame written
   */
  write(nextId: number, rankFloor = 0): number {
    this.#requireUsable();
    this.#rankFloor = Math.max(this.#rankFloor, rankFloor);
    this.#nextId = Math.max(this.#nextId, nextId);
    if (this.#frame.records === 0) return this.#writtenSeq;
    this.requireSameFiles();
    this.#append(this.#frame.finish(this.#nextPlace()));
    this.#frame.clear();
    this.#lastFrameIsIdle = false;
    return this.#writtenSeq;
  }

  /**
   * Writes an empty frame whose header proves that all earlier commits were durable, unless the last frame is already
   * one. Call it when everything is synced. Returns the last sequence number.
   */
  writeIdle(): number {
    this.#requireUsable();
    if (!this.#lastFrameIsIdle) this.#appendEmpty(FRAME_TYPE.idle);
    this.#lastFrameIsIdle = true;
    return this.#writtenSeq;
  }

  get writtenSeq(): number {
    return this.#writtenSeq;
  }

  get durableSeq(): number {
    return this.#durableSeq;
  }

  /** Bytes written since the log was opened, including the pending frame. */
  get appendedBytes(): number {
    return this.#appendedBytes + this.#frame.length;
  }

  get syncing(): boolean {
    return this.#syncing;
  }

  /**
   * Syncs all written frames on a background thread; only one sync may run at a time. `done` is called in a later event
   * loop turn or from `tellSyncs`. If the segment is full and no records are pending, rotates first, synchronously.
   */
  sync(done: (error: StoreFailedError | undefined, durableSeq: number, diskMs: number | undefined) => void): void {
    this.#requireUsable();
    invariant(!this.#syncing, 'only one sync may run at a time');
    this.#requireSameSegment();
    this.#rotateWhenFull();
    const { file } = this.#active;
    const upTo = this.#writtenSeq;
    this.#syncing = true;
    this.#poison.guard('start a sync', () => {
      file.syncDataInBackground((error, tookMs) => {
        this.#syncing = false;
        if (error !== undefined) this.#poison.failed('sync', error);
        if (!this.failed) this.#durableSeq = Math.max(this.#durableSeq, upTo);
        // After a clean close everything is durable, whatever this sync of a closed file returns.
        done(this.#poison.failure, this.#durableSeq, tookMs);
      });
    });
  }

  /** Syncs on the calling thread and returns `durableSeq`. That avoids two thread switches, but blocks the thread. */
  syncNow(): number {
    this.#requireUsable();
    this.#requireSameSegment();
    if (!this.#syncing) this.#rotateWhenFull();
    this.#syncActive();
    return this.#durableSeq;
  }

  /** Returns the body of a pending or written record, after checking its length and CRC. @throws LogCorruptError */
  read(location: number, recordBytes: number): Uint8Array {
    const { buffer, offset, bodyBytes } = this.#find(location, recordBytes);
    return buffer.subarray(offset, offset + bodyBytes);
  }

  /** Reads a record whose length may be unknown. The result stays valid after later calls. @throws LogCorruptError */
  readRecord(location: number, recordBytes?: number): LogRecord {
    return this.#find(location, recordBytes);
  }

  /** Whether all these bits of `LOG_FEATURE` are set. */
  hasFeature(feature: number): boolean {
    return (this.#active.header.incompatibleFeatures & feature) === feature;
  }

  /** Durably sets bits of `LOG_FEATURE` by starting a segment, unless they are set. Later segments inherit them. */
  enableFeature(feature: number): void {
    if (this.hasFeature(feature)) return;
    this.#requireUsable();
    invariant(this.#frame.records === 0 && !this.#syncing, 'a rotation needs no pending records and no running sync');
    this.requireSameFiles();
    this.#poison.guard('start the next segment', () => this.#rotate(feature));
    this.space.noteTail(this.#active.end);
  }

  /** Poisons the log if its files were removed or replaced. It checks them at most ten times per second. */
  requireSameFiles(): void {
    this.#poison.guard('continue', () => this.#identityCheck.check(this.#active, this.#path(this.activeSegment)));
  }

  /** Makes the next sync rotate even if the segment is not full, which retires the waiting segments. */
  rotateSoon(): void {
    this.#rotationWanted = true;
  }

  /**
   * Starts a backup of the sealed segments, which hold everything written before the last rotation. No file is removed
   * until `endBackup`.
   * @throws Error if the target is unsuitable
   */
  beginBackup(target: string): LogBackup {
    const backup = backupOfSealed(this.sealed.kept, this.#active.header, target, this.#options);
    this.sealed.isHeld = true;
    return backup;
  }

  endBackup(): void {
    this.sealed.isHeld = false;
  }

  /** Whether the log is poisoned. */
  get failed(): boolean {
    return this.#poison.failure !== undefined;
  }

  get directory(): string {
    return this.#options.directory;
  }

  get activeSegment(): number {
    return this.#active.header.segmentNumber;
  }

  get rotationWanted(): boolean {
    return this.#rotationWanted;
  }

  /**
   * Removes the oldest retired file. An error propagates but does not poison the log. No sync is needed: a file that
   * reappears after a power failure is below `minSegment` and is ignored.
   */
  removeRetired(): void {
    this.#requireUsable();
    const path = this.sealed.oldestRetired?.file;
    if (path === undefined) return;
    this.#reader.forget(path);
    this.sealed.removeOldest(this.space.fileSystem);
  }

  /** Makes `removeRetired` durable, and returns the other files that may hold records. Never poisons the log. */
  finishRemovals(): string[] {
    const first = this.sealed.oldestRetired ?? this.sealed.kept[0];
    return finishRemovals(this.space.fileSystem, this.directory, first?.segmentNumber ?? this.activeSegment);
  }

  segments(): readonly SegmentReport[] {
    const { segmentNumber, firstSeq } = this.#active.header;
    const file = this.#path(segmentNumber);
    return this.sealed.report({ segmentNumber, file, bytes: this.#active.end, firstSeq, lastSeq: this.#writtenSeq });
  }

  /** The total size of all segments. */
  get bytes(): number {
    return this.sealed.bytes + this.#active.end;
  }

  /**
   * Syncs, marks the log as cleanly closed and releases the lock. Pending records must be written first.
   * @throws StoreFailedError, after releasing the files and the lock
   */
  close(): void {
    if (this.#ended) return;
    try {
      this.#requireUsable();
      this.requireSameFiles();
      if (this.#durableSeq < this.#writtenSeq) this.#syncActive();
      this.#appendEmpty(FRAME_TYPE.close);
      this.#syncActive();
    } finally {
      this.#release();
    }
  }

  /** Releases the files and the lock without writing anything. Use it after a failure. Idempotent. */
  abandon(): void {
    if (this.#ended) return;
    this.#poison.giveUp();
    this.#release();
  }

  #find(location: number, recordBytes: number | undefined): LogRecord {
    const segmentNumber = locationSegment(location);
    const offset = locationOffset(location);
    const path = this.#path(segmentNumber);
    if (segmentNumber !== this.#active.header.segmentNumber) {
      if (!this.sealed.has(segmentNumber)) throw missingSegment(path);
      return readRecord(this.#reader.file(path), { path, offset, location }, recordBytes, this.#ahead);
    }
    const { file, end: writtenEnd } = this.#active;
    const place = { path, offset, location, writtenEnd };
    if (offset < writtenEnd) return readRecord(file, place, recordBytes, this.#ahead);
    const at = offset - writtenEnd;
    const pending = this.#frame.pending().slice(at, recordBytes === undefined ? undefined : at + recordBytes);
    return checkedRecord(new FileBlock(offset, pending), recordBytes, place);
  }

  #append(frame: Uint8Array, isLast = false): void {
    this.#poison.guard('write', () => {
      if (this.#active.end + frame.length > OFFSETS_END)
        throw new Error('the segment reached 4 GiB while waiting for a sync to finish');
      if (isLast) this.#active.appendLast(frame);
      else this.#active.append(frame);
    });
    this.#writtenSeq++;
    this.#appendedBytes += frame.length;
  }

  #appendEmpty(type: typeof FRAME_TYPE.close | typeof FRAME_TYPE.idle): void {
    // The empty frame would occupy the locations already assigned to pending records.
    invariant(this.#frame.records === 0, 'pending records must be written first');
    const bytes = new Uint8Array(FRAME_HEADER_BYTES);
    const header = { ...this.#nextPlace(), type, recordsBytes: 0, recordCount: 0, recordsCrc: 0 };
    encodeFrameHeader(bytes, new DataView(bytes.buffer), 0, header);
    this.#append(bytes, type === FRAME_TYPE.close);
  }

  #syncActive(): void {
    const upTo = this.#writtenSeq;
    this.#poison.guard('sync', () => this.#active.file.syncData());
    this.#durableSeq = upTo;
  }

  #rotateWhenFull(): void {
    if (this.#frame.records > 0) return;
    const isFull = this.#active.end >= this.space.segmentBytes;
    if (isFull || this.#rotationWanted) this.#poison.guard('start the next segment', () => this.#rotate());
    this.space.noteTail(this.#active.end);
  }

  #rotate(newFeature = 0): void {
    const { directory, random, now } = this.#options;
    const { active, sealed } = startNextSegment(this.#active, {
      fileSystem: this.space.fileSystem,
      directory,
      random,
      nowMs: now(),
      place: this.#nextPlace(),
      incompatibleFeatures: this.#active.header.incompatibleFeatures | newFeature,
      idFloor: this.#nextId,
      rankFloor: this.#rankFloor,
      minSegment: this.sealed.oldestNeeded?.segmentNumber ?? this.activeSegment,
      segmentBytes: this.#options.segmentBytes,
    });
    this.sealed.add(sealed);
    this.sealed.retireWaiting();
    this.#rotationWanted = false;
    this.#active = active;
    this.#writtenSeq = sealed.lastSeq;
    this.#durableSeq = sealed.lastSeq;
  }

  #nextPlace() {
    const { end: offset, header } = this.#active;
    return { salt: header.salt, seq: this.#writtenSeq + 1, durableUpTo: this.#durableSeq, offset };
  }

  #endLocation(): number {
    return makeLocation(this.#active.header.segmentNumber, this.#active.end);
  }

  /** Caches the last path, because consecutive reads usually hit the same segment. */
  #path(segmentNumber: number): string {
    if (segmentNumber === this.#lastPath.segmentNumber) return this.#lastPath.path;
    const path = join(this.#options.directory, segmentName(segmentNumber));
    this.#lastPath = { segmentNumber, path };
    return path;
  }

  #requireUsable(): void {
    invariant(!this.#ended || this.failed, 'a closed log must not be used');
    if (this.#poison.failure !== undefined) throw this.#poison.failure;
  }

  /** A sync confirms commits, so each one checks the segment, however recently that was done. */
  #requireSameSegment(): void {
    this.requireSameFiles();
    this.#poison.guard('continue', () =>
      this.#identityCheck.checkSegment(this.#active, this.#path(this.activeSegment)),
    );
  }

  #release(): void {
    this.#ended = true;
    this.#reader.close();
    this.#active.file.close();
    this.space.close();
    this.#lock.unlock();
  }
}
