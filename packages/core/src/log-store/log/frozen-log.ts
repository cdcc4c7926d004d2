import { join } from 'node:path';
import { type RecoveryReport, type SegmentReport, StoreOpenError } from '@holdfast/contract';
import type { FileSystem } from './disk/file-system.js';
import type { SegmentHeader } from './format/segment-header.js';
import { locationOffset, locationSegment, makeLocation, segmentName } from './format/segment-name.js';
import { successorHeader } from './log-backup.js';
import type { LogRecord, LogReplay, RecordSource } from './log-record.js';
import { ReadAhead } from './reading/read-ahead.js';
import { RecordReader, readRecord } from './reading/record-reader.js';
import { examineAndReplay, type LogExamination } from './recovery/log-examination.js';

export interface FrozenLogOptions {
  readonly directory: string;
  /** Must present files that no longer change, as a LogSnapshot does. */
  readonly fileSystem: FileSystem;
  monotonicMs(): number;
}

/** A read-only, point-in-time view of a log that another process may own. Takes no lock and writes nothing. */
export class FrozenLog implements RecordSource {
  /**
   * Replays the whole log. An incomplete last frame is ignored, since the owner may still be writing it.
   * @throws LogCorruptError, LogVersionError, StoreOpenError
   */
  static read(options: FrozenLogOptions, replay: LogReplay): FrozenLog {
    const startedMs = options.monotonicMs();
    const { found } = examineAndReplay(options.fileSystem, options.directory, replay);
    const last = (found.unused ?? found.segments.at(-1))?.header;
    if (last === undefined)
      throw new StoreOpenError(
        options.directory,
        'it holds no log. Check that the path is the directory of a log store.',
      );
    return new FrozenLog(options, found, last, options.monotonicMs() - startedMs);
  }

  readonly storeId: Uint8Array;
  /** A lower bound for the next ID. */
  readonly idFloor: number;
  /** The location just past the last valid frame. */
  readonly nextLocation: number;
  readonly #options: FrozenLogOptions;
  readonly #found: LogExamination;
  readonly #epoch: number;
  readonly #tookMs: number;
  readonly #reader: RecordReader;
  readonly #ahead = new ReadAhead();

  private constructor(options: FrozenLogOptions, found: LogExamination, last: SegmentHeader, tookMs: number) {
    this.#options = options;
    this.#found = found;
    this.#reader = new RecordReader(options.fileSystem);
    this.storeId = last.storeId.slice();
    this.idFloor = last.idFloor;
    this.#epoch = last.epoch;
    this.#tookMs = tookMs;
    this.nextLocation = makeLocation(last.segmentNumber, found.unused?.size ?? found.segments.at(-1)?.end ?? 0);
  }

  /** @throws LogCorruptError */
  readRecord(location: number, recordBytes?: number): LogRecord {
    const path = join(this.#options.directory, segmentName(locationSegment(location)));
    const place = { path, offset: locationOffset(location), location };
    return readRecord(this.#reader.file(path), place, recordBytes, this.#ahead);
  }

  segments(): readonly SegmentReport[] {
    const { segments, unused } = this.#found;
    const used = segments.map(({ file, header, end, lastSeq }) => ({ file, header, bytes: end, lastSeq }));
    const all =
      unused === undefined
        ? used
        : [
            ...used,
            { file: unused.file, header: unused.header, bytes: unused.size, lastSeq: unused.header.firstSeq - 1 },
          ];
    return all.map(({ file, header, bytes, lastSeq }, index) => ({
      number: header.segmentNumber,
      file,
      bytes,
      firstSeq: String(header.firstSeq),
      lastSeq: String(lastSeq),
      state: index === all.length - 1 ? 'active' : 'sealed',
    }));
  }

  /** The header of the log's unused last segment, or else of an empty segment that could follow the log. */
  nextHeader(
    floors: Pick<SegmentHeader, 'idFloor' | 'tokenFloor' | 'rankFloor' | 'createdAtMs' | 'salt'>,
  ): SegmentHeader {
    return this.#found.unused?.header ?? { ...successorHeader(this.#found), ...floors };
  }

  /** The last commit that the log's own frame headers prove durable. */
  get durableSeq(): number {
    return this.#found.segments.at(-1)?.last?.durableUpTo ?? 0;
  }

  /** Describes this read as a recovery report. The owner's own recovery report is not stored in the log. */
  reading(atMs: number): RecoveryReport {
    const { segments, unused, bytesRead, records } = this.#found;
    return {
      kind: 'read',
      atMs,
      tookMs: this.#tookMs,
      segments: segments.length + (unused === undefined ? 0 : 1),
      bytesRead,
      recordsReplayed: records,
      leasesEnded: { retried: 0, dead: 0 },
      epoch: this.#epoch,
    };
  }
}
