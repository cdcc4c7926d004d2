// Internal and frozen: do not add exports to this entry point. See docs/reference/api.md.

export type { DirectoryEntry, FileLock, FileSystem, LockHolder, LogFile } from './disk/file-system.js';
export { isWithin } from './disk/is-within.js';
export { readUpTo } from './disk/read-up-to.js';
export { isDiskFull } from './disk/system-error.js';
export { crc32c } from './format/crc32c.js';
export {
  decodeFrameHeader,
  FRAME_HEADER_BYTES,
  FRAME_TYPE,
  type FrameHeader,
  type FrameType,
  frameBytes,
} from './format/frame-codec.js';
export { RECORD_HEADER_BYTES, RecordCursor, recordMatches, walkRecords } from './format/record-codec.js';
export {
  decodeSegmentHeader,
  LOG_FORMAT_VERSION,
  SEGMENT_HEADER_BYTES,
  type SegmentHeader,
} from './format/segment-header.js';
export { locationOffset, locationSegment, makeLocation, parseSegmentName, segmentName } from './format/segment-name.js';
export {
  areSegmentNumbersScarce,
  requireSegmentNumber,
  SEGMENT_NUMBER_MAX,
  SegmentNumbersError,
} from './format/segment-numbers.js';
export { LOCK_NAME, lockDirectory } from './locking/directory-lock.js';
// Released names that have a plainer replacement.
export {
  inspectLock,
  type LockState,
  lockDirectoryShared,
  /** @deprecated Use `lockDirectoryShared`. */
  lockDirectoryShared as keepOwnersOut,
} from './locking/lock-inspection.js';
export {
  type BackupPlan,
  forkSegmentHeader,
  /** @deprecated Use `forkSegmentHeader`. */
  forkSegmentHeader as headerApart,
  LogBackup,
} from './log-backup.js';
export type { LogOptions } from './log-options.js';
export {
  LOG_FEATURE,
  type LogRecord,
  type LogRecovery,
  type LogReplay,
  type SegmentFloors,
  SKIPPABLE,
  type TornTail,
} from './log-record.js';
export { NodeFileSystem } from './node-file-system.js';
export { type Frame, FrameReader, findEvidence } from './reading/frame-reader.js';
export { LogSnapshot } from './reading/log-snapshot.js';
export { ReadAhead } from './reading/read-ahead.js';
export { ReadWindow } from './reading/read-window.js';
export { readRecord } from './reading/record-reader.js';
export { examineLog, type LogExamination, type LogVisitor } from './recovery/log-examination.js';
export type { FoundSegment, ReadSegment } from './recovery/segment-chain.js';
export { SegmentedLog } from './segmented-log.js';
export { createSegment } from './writing/segment-writer.js';
