/** The size of the header that precedes every record's body. */
export const RECORD_HEADER_BYTES = 12;

/**
 * A record inside a larger buffer. Its body is the `bodyBytes` bytes at `offset` in `buffer`; `view` covers the same
 * memory. The log reuses one object to avoid allocations, so a record is valid only until the next call to the log or,
 * during replay, until the callback returns.
 */
export interface LogRecord {
  readonly kind: number;
  readonly flags: number;
  readonly buffer: Uint8Array;
  readonly view: DataView;
  readonly offset: number;
  readonly bodyBytes: number;
  /** Segment number × 2^32 + the file offset of the record's header. Never changes. */
  readonly location: number;
  /** The size of the header plus the body. */
  readonly recordBytes: number;
}

/** A cursor over the records of a valid frame. `next` advances it and returns `false` at the end. */
export interface FrameRecords extends LogRecord {
  next(): boolean;
  /**
   * Consumes the following records of the same kind, as many as fit in `offsets`. Stores the `offset` of the current
   * record, of each consumed record, and finally the offset that one more record would have.
   * @returns the number of records, including the current one
   */
  gather(offsets: Int32Array): number;
  /** Points the cursor at a gathered record. `next` still continues after the last gathered record. */
  revisit(offset: number): void;
}

/** Random access to records by location. */
export interface RecordSource {
  /** @throws LogCorruptError */
  readRecord(location: number, recordBytes?: number): LogRecord;
}

/** Record flag: a reader that does not know the kind may skip the record. */
export const SKIPPABLE = 1;

/**
 * A segment's `incompatibleFeatures` bits. Each is set on first use, so older releases can open a log until then.
 * Only `errorDetails` is set in advance.
 */
export const LOG_FEATURE = {
  entries: 1,
  groups: 2,
  debounce: 4,
  flows: 8,
  lastingKeys: 16,
  reschedule: 32,
  errorDetails: 64,
} as const;

/** Callbacks through which opening a log replays its contents. */
export interface LogReplay {
  /** Receives every record of every valid frame, in order. Throwing aborts the open before anything is written. */
  record(record: LogRecord): void;
  /** Can consume a frame's records in bulk. Any that it leaves are passed to `record`. */
  frameRecords?(frame: FrameRecords): void;
  /**
   * Called after each frame of a large log. Returns memory that replay will soon write, for prefaulting; each range is
   * returned only once.
   */
  memoryAhead?(): readonly ArrayBufferView[] | undefined;
  /** Called before each segment's records. The floors cover all earlier segments, including deleted ones. */
  segment?(floors: SegmentFloors): void;
  /** Called after the last record. If it returns a replay, that one takes over and receives the whole log again. */
  restart?(): LogReplay | undefined;
  /** Called once, after the last record. Returns a number greater than every ID issued so far. */
  nextId(): number;
  /** Called once, after the last record. See `SegmentFloors.rankFloor`. */
  rankFloor?(): number;
}

/** High-water marks that a segment's header carries over from earlier segments. */
export interface SegmentFloors {
  readonly segmentNumber: number;
  /** Greater than every ID issued before this segment. */
  readonly idFloor: number;
  /** The highest `rankFloor` passed to `write` before this segment. */
  readonly rankFloor: number;
}

/** What recovery found and did when the log was opened. */
export interface LogRecovery {
  /** `new`: the directory was empty. `clean`: the log was closed properly. `unclean`: it was not. */
  readonly kind: 'new' | 'clean' | 'unclean';
  readonly tookMs: number;
  readonly segments: number;
  readonly bytesRead: number;
  readonly records: number;
  readonly tornTail?: TornTail;
  /** Set if the truncated bytes may have contained records. */
  readonly ambiguousTail?: true;
}

/** The bytes after the last valid frame, which recovery truncated and saved in the file `keptAs`. */
export interface TornTail {
  readonly file: string;
  readonly offset: number;
  readonly bytes: number;
  readonly keptAs: string;
}
