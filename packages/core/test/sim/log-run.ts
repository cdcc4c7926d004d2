import { LogCorruptError, LogVersionError, StoreFailedError, StoreOpenError } from '@holdfast/contract';
import type { SeededRandom } from '@holdfast/testing';
import type { LogRecovery, LogReplay } from '../../src/log-store/log/log-record.js';
import { SegmentedLog } from '../../src/log-store/log/segmented-log.js';
import type { SimDisk } from './sim-disk.js';
import { type FaultPlan, SimFileSystem } from './sim-file-system.js';

const KIND = 1;
const DIRECTORY = '/log';

/** The model's view of a record: its identifying value, its frame and its location. */
interface WrittenRecord {
  readonly value: number;
  readonly seq: number;
  readonly location: number;
  readonly recordBytes: number;
}

/** How a process ended. */
export type End = 'crash' | 'kill' | 'failure' | 'closed';

/**
 * Runs a log through many processes on one simulated disk and compares it with a model: the list of records, how many
 * were successfully written, and how many are durable. After each open, the log must contain a prefix of the list that
 * ends on a frame boundary and includes every guaranteed record.
 */
export class LogRun {
  readonly disk: SimDisk;
  readonly random: SeededRandom;
  readonly segmentBytes: number;
  /** The number of processes that attempted to open the log. */
  opens = 0;
  torn = 0;
  rotations = 0;
  #records: WrittenRecord[] = [];
  /** The number of records whose write returned. Later ones may or may not exist. */
  #written = 0;
  #durable = 0;
  #nextValue = 1;
  #lastEpoch = 0;
  #storeId: string | undefined;
  /**
   * The last background sync's error. It ends the process, because reads after a failed sync may return stale pages.
   */
  #failed: Error | undefined;

  constructor(disk: SimDisk, random: SeededRandom, segmentBytes: number) {
    this.disk = disk;
    this.random = random;
    this.segmentBytes = segmentBytes;
  }

  /** Runs one process: opens the log, works and ends at random. Returns how it ended and what recovery found. */
  runProcess(turns: number, plan?: FaultPlan): { end: End; recovery: LogRecovery | undefined; steps: number } {
    const system = new SimFileSystem(this.disk, this.random, plan);
    system.shortWrites = this.random.chance(0.2);
    this.opens++;
    this.#failed = undefined;
    let log: SegmentedLog | undefined;
    try {
      log = this.#open(system);
      for (let turn = 0; turn < turns; turn++) this.#turn(log, system);
      return { end: this.#leave(log), recovery: log.recovery, steps: system.steps };
    } catch (error) {
      return { end: this.#endOf(error, system, log), recovery: log?.recovery, steps: system.steps };
    }
  }

  /** The records found by the last open, plus those written since. */
  get values(): readonly number[] {
    return this.#records.map(({ value }) => value);
  }

  /** Simulates a power failure, which may lose anything that is not durable. */
  powerLost(): void {
    this.disk.crash(this.random);
    this.#written = this.#durable;
  }

  #open(system: SimFileSystem): SegmentedLog {
    const found: WrittenRecord[] = [];
    const replay: LogReplay = {
      record: ({ kind, view, buffer, offset, bodyBytes, location, recordBytes }) => {
        const value = view.getUint32(offset, true);
        const body = buffer.subarray(offset, offset + bodyBytes);
        if (kind !== KIND || !sameBytes(body, bodyOf(value))) throw new Error(`record ${value} came back changed`);
        found.push({ value, seq: 0, location, recordBytes });
      },
      nextId: () => found.length + 1,
    };
    const log = SegmentedLog.open(this.#options(system), replay);
    this.#compare(found);
    this.#checkIdentity(log);
    if (log.recovery.tornTail !== undefined) this.torn++;
    return log;
  }

  #options(system: SimFileSystem) {
    const { random, segmentBytes } = this;
    return { directory: DIRECTORY, fileSystem: system, random, segmentBytes, now: () => 1, monotonicMs: () => 1 };
  }

  #compare(found: readonly WrittenRecord[]): void {
    const records = this.#records;
    found.forEach(({ value, location }, index) => {
      const expected = records[index];
      if (expected?.value !== value) throw new Error(`record ${index} is ${value}, but ${expected?.value} was written`);
      if (expected.location !== location)
        throw new Error(`record ${value} is at ${location}, not ${expected.location}`);
    });
    if (found.length < this.#written)
      throw new Error(`only ${found.length} of ${this.#written} guaranteed records remain`);
    const [last, next] = [records[found.length - 1], records[found.length]];
    if (last !== undefined && next !== undefined && last.seq === next.seq)
      throw new Error('only part of a frame was recovered');
    this.#records = records.slice(0, found.length);
    this.#written = found.length;
    this.#durable = found.length;
  }

  #checkIdentity(log: SegmentedLog): void {
    const storeId = Buffer.from(log.storeId).toString('hex');
    // If the first open never completed, the store may start again with a new ID.
    if (this.#lastEpoch > 0 && storeId !== this.#storeId) throw new Error('the store ID changed');
    if (log.epoch <= this.#lastEpoch) throw new Error(`epoch ${log.epoch} follows ${this.#lastEpoch}`);
    if (log.idFloor < this.#written) throw new Error('the ID floor decreased');
    this.#storeId = storeId;
    this.#lastEpoch = log.epoch;
  }

  #turn(log: SegmentedLog, system: SimFileSystem): void {
    const { random } = this;
    if (random.chance(0.75)) this.#writeFrame(log);
    if (random.chance(0.3) && !log.syncing) this.#sync(log);
    if (random.chance(0.4)) system.finishSyncs();
    if (this.#failed !== undefined) throw this.#failed;
    if (random.chance(0.1) && log.durableSeq === log.writtenSeq) log.writeIdle();
    if (random.chance(0.2) && this.#written > 0) this.#readOne(log, random.below(this.#written));
  }

  #writeFrame(log: SegmentedLog): void {
    const count = 1 + this.random.below(5);
    for (let index = 0; index < count; index++) {
      const value = this.#nextValue++;
      const body = bodyOf(value);
      const { buffer, offset, location, recordBytes } = log.reserve(KIND, body.length);
      buffer.set(body, offset);
      this.#records.push({ value, seq: log.writtenSeq + 1, location, recordBytes });
    }
    this.#readOne(log, this.#records.length - 1);
    log.write(this.#nextValue);
    this.#written = this.#records.length;
  }

  #sync(log: SegmentedLog): void {
    const before = log.segments().length;
    log.sync((error, durableSeq) => {
      this.#failed = error;
      if (error === undefined) this.#noteDurable(durableSeq);
    });
    this.rotations += log.segments().length - before;
    this.#noteDurable(log.durableSeq);
  }

  #noteDurable(durableSeq: number): void {
    const end = this.#records.findIndex(({ seq }) => seq > durableSeq);
    this.#durable = Math.max(this.#durable, end === -1 ? this.#records.length : end);
  }

  #readOne(log: SegmentedLog, index: number): void {
    const { value, location, recordBytes } = this.#records[index]!;
    if (!sameBytes(log.read(location, recordBytes), bodyOf(value)))
      throw new Error(`record ${value} reads differently`);
    const { buffer, offset, bodyBytes } = log.readRecord(location);
    if (!sameBytes(buffer.subarray(offset, offset + bodyBytes), bodyOf(value))) throw new Error('length was misread');
  }

  #leave(log: SegmentedLog): End {
    if (this.random.chance(0.5)) {
      log.close();
      this.#durable = this.#records.length;
      return 'closed';
    }
    if (this.random.chance(0.5)) {
      this.powerLost();
      return 'crash';
    }
    this.disk.kill();
    return 'kill';
  }

  #endOf(error: unknown, system: SimFileSystem, log: SegmentedLog | undefined): End {
    if (error instanceof LogCorruptError || error instanceof LogVersionError) throw error;
    if (system.ended) {
      if (this.random.chance(0.4)) {
        this.disk.kill();
        return 'kill';
      }
      this.powerLost();
      return 'crash';
    }
    if (!(error instanceof StoreFailedError || error instanceof StoreOpenError)) throw error;
    if (log !== undefined) this.#checkPoisoned(log);
    // A failed sync may drop written data, so only durable records are guaranteed.
    this.#written = this.#durable;
    if (this.random.chance(0.5)) this.powerLost();
    return 'failure';
  }

  #checkPoisoned(log: SegmentedLog): void {
    for (const call of [() => log.write(1), () => log.writeIdle(), () => log.syncNow(), () => log.sync(() => {})]) {
      if (!throwsStoreFailed(call)) throw new Error('a poisoned log accepted a call');
    }
    log.abandon();
  }
}

function throwsStoreFailed(call: () => unknown): boolean {
  try {
    call();
    return false;
  } catch (error) {
    return error instanceof StoreFailedError;
  }
}

/** Derives a body of 4 to 300 bytes from the value; every 37th has 3000. */
function bodyOf(value: number): Uint8Array {
  const length = value % 37 === 0 ? 3000 : 4 + ((value * 7919) % 297);
  const body = new Uint8Array(length);
  for (let index = 4; index < length; index++) body[index] = value + index;
  new DataView(body.buffer).setUint32(0, value, true);
  return body;
}

function sameBytes(one: Uint8Array, other: Uint8Array): boolean {
  return Buffer.compare(one, other) === 0;
}
