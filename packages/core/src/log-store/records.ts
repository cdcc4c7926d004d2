// Internal and frozen: do not add exports to this entry point. See docs/reference/api.md.

/** Record codecs and the in-memory job table, for tools that read a log without running an engine. */

export { FlowInventory } from '../flows/storage/flow-inventory.js';
export { FLOWS_NAMESPACE } from '../flows/storage/flow-keys.js';
export { LIMITS } from './bounds.js';
export { featuresOfJob } from './engine/commit/log-features.js';
export { highestNoticeNumber } from './engine/entries/notices.js';
export { exportedJobReader } from './engine/history/exported-job-reader.js';
export { HistoryWalk } from './engine/history/history.js';
export { requireSkippable } from './engine/recovery/corrupt-record.js';
export { Replay } from './engine/recovery/replay.js';
export { formatId, formatToken, parseId, storeTag } from './identity.js';
export * from './records-deprecated.js';
export { JobColumns, NONE } from './state/jobs/job-columns.js';
export { EVENT, rejectsEvent, STATE, stateName, stateNumber } from './state/jobs/job-state.js';
export { JobTable } from './state/jobs/job-table.js';
export type { LeaseStart } from './state/jobs/lease-table.js';
export { decodeTemplate, type Shape } from './state/jobs/shape.js';
export {
  ACTION_PARTS,
  type ActionHead,
  type ActionItem,
  type ActionParts,
  actionBodyBytes,
  actionBytes,
  decodeAction,
  encodeActionHead,
  encodeActionItem,
  queueBytes,
} from './state/records/action-records.js';
export {
  type DecidedOutcome,
  type DecideFields,
  decideBodyBytes,
  decodeDecide,
  encodeDecide,
} from './state/records/decide-record.js';
export { encodeCloneOrigin, type RecordOptions } from './state/records/enqueue-options.js';
export {
  decodeCloneOrigin,
  decodeDedupe,
  decodeEnqueue,
  decodeExtras,
  decodePayload,
  ENCODING_AT,
  type EnqueueFields,
  encodeEnqueue,
  enqueueBodyBytes,
  namesEnd,
  PAYLOAD_TEXT,
  payloadLength,
  readEnqueue,
  SHAPE_AT,
  templateOf,
} from './state/records/enqueue-record.js';
export { type EnqueueResult, OUTCOMES } from './state/records/enqueue-result.js';
export {
  DELETED,
  decodeEntry,
  decodeEntryHead,
  type EntryFields,
  type EntryHead,
  encodeEntry,
  entryBodyBytes,
} from './state/records/entry-record.js';
export {
  decodeForgotten,
  decodeForgottenDead,
  encodeForgotten,
  encodeForgottenDead,
  type Forgotten,
  forgottenBodyBytes,
  forgottenDeadBodyBytes,
} from './state/records/forgotten-record.js';
export {
  ACK_HEAD_BYTES,
  type AckItem,
  ATTEMPT_ITEM_BYTES,
  type AttemptHead,
  type AttemptItem,
  ackedResult,
  ackItemBytes,
  ackItems,
  ackTimeMs,
  attemptBodyBytes,
  attemptItems,
  attemptWorker,
  decodeAck,
  decodeAckItem,
  decodeAttemptHead,
  decodeAttemptItem,
  encodeAckHead,
  encodeAckItem,
  encodeAttemptHead,
  encodeAttemptItem,
  isResultLost,
} from './state/records/lease-records.js';
export {
  type DecodedMove,
  decodeMove,
  encodeMove,
  HISTORY_BYTES_MAX,
  HISTORY_ENTRIES_MAX,
  type HistoryEntry,
  type MoveContents,
  type MoveFields,
  moveBodyBytes,
  moveHistory,
  setEndedOrder,
} from './state/records/move-record.js';
export { decodeNote, encodeNote, type NoteFields, noteBodyBytes } from './state/records/note-record.js';
export {
  decodePause,
  decodeResume,
  encodePause,
  encodeResume,
  pauseBodyBytes,
  resumeBodyBytes,
} from './state/records/pause-records.js';
export { BodyReader, bodyOf, bytesOf, newBody, type RecordBody, RecordError } from './state/records/record-body.js';
export {
  descriptorOf,
  historyEntry,
  RECORD_DESCRIPTORS,
  type RecordFields,
  recordName,
  relink,
} from './state/records/record-descriptors.js';
export type { RecordName } from './state/records/record-kinds.js';
export { CAUSE, RECORD } from './state/records/record-kinds.js';
export {
  decodeRemembered,
  encodeRequests,
  encodeWindows,
  type Remembered,
  type Request,
  requestsBodyBytes,
  windowsBodyBytes,
} from './state/records/remembered-record.js';
export {
  type DeadFields,
  deadBodyBytes,
  decodeDead,
  decodeRedrive,
  decodeRelease,
  decodeRetry,
  encodeDead,
  encodeRedrive,
  encodeRelease,
  encodeRetry,
  errorBytes,
  RELEASE_BODY_BYTES,
  type RedriveFields,
  type ReleaseFields,
  type RetryFields,
  redriveBodyBytes,
  retryBodyBytes,
} from './state/records/settle-records.js';
export { decodeUsage, encodeUsage, type UsageItem, usageBodyBytes } from './state/records/usage-record.js';
export { ScheduleHeap } from './state/scheduling/job-heaps.js';
export { ScheduleWheel } from './state/scheduling/schedule-wheel.js';
