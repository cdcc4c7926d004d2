/** For store authors: the validation, limits and calculations that all stores share. No I/O. */
export {
  type CheckedClone,
  type CheckedPause,
  checkedClone,
  checkedPause,
  checkedPriority,
  checkedTarget,
} from './act-checks.js';
export { backoffMs } from './backoff.js';
export {
  type CheckedClaim,
  checkedActor,
  checkedClaim,
  checkedMs,
  checkedQueueNames,
  checkInteger,
  checkItems,
  checkKeys,
  checkText,
} from './call-checks.js';
export * from './deprecated.js';
export { checkEndWait, completedEnd, EndWaiters, endOfJob, type JobOutcome, MISSING } from './end-waiters.js';
export { codesLine, codesOfStack, codesSuffix, type ErrorCode, isErrorCode } from './error-codes.js';
export { type ErrorKind, errorKind, OTHER_ERRORS, refinesFingerprint } from './error-fingerprint.js';
export { type CheckedEvents, checkedEvents, EventBuffer, type EventsPage } from './event-buffer.js';
export { Listening } from './event-subscription.js';
export { containsText, isInternalQueue, isSearch, payloadHas } from './filter-matching.js';
export {
  checkedHistograms,
  HISTOGRAM_BUCKETS,
  HISTOGRAM_NAMES,
  histogramBucket,
  histogramBucketRange,
  histogramPercentile,
  mergedHistogram,
} from './histogram-buckets.js';
export { type IdMatch, type IdRange, idRanges } from './id-ranges.js';
export { formatId, formatToken, makeToken, parseId, parseToken, storeTag } from './identity.js';
export {
  type CheckedDedupe,
  checkEnqueue,
  checkExpiry,
  checkedDedupe,
  checkedExtras,
  checkedShape,
  checkPayload,
  checkStart,
  DEFAULT_BACKOFF,
  DEFAULT_MAX_ATTEMPTS,
  DEFAULT_PRIORITY,
  type JobExtras,
  type JobShape,
} from './job-checks.js';
export { leaseExpiredError, processEndedError } from './lease-errors.js';
export { STORE_LIMITS } from './limits.js';
export { Listeners } from './listeners.js';
export { type CheckedNote, checkedNote, LineAllowance } from './note-rules.js';
export { checkedRequestId, rejectTransaction, requestFingerprint } from './request-rules.js';
export { boundsOf, checkedRetention, DEFAULT_RETENTION, keptUntilMs, retentionOf } from './retention.js';
export {
  checkedDeadGroupFilter,
  checkedFilter,
  checkedPage,
  checkedPlanned,
  checkedSelection,
} from './selection-checks.js';
export { checkAck, checkedThen, checkLease, checkResult, shortened } from './settle-checks.js';
export { isDetached, payloadBytes, payloadProblem, textProblem } from './text-problem.js';
export { type SearchedJob, TextSearch } from './text-search.js';
export { cutBytes, cutText } from './truncate.js';
