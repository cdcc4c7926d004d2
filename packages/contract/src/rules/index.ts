// Internal and frozen: do not add exports to this entry point. See docs/reference/api.md.

/** For store authors: the validation, limits and calculations that all stores share. No I/O. */

export { describedValue } from '../described-value.js';
export { backoffMs } from './backoff.js';
export { STORE_LIMITS } from './bounds.js';
export * from './deprecated.js';
export { droppedIdsWarner, emitDroppedIdsWarning } from './dropped-request-ids.js';
export { checkEndWait, completedEnd, EndWaiters, endOfJob, type JobOutcome, MISSING } from './end-waiters.js';
export { compareKeys, matchesVersion, takeEntryPage } from './entries.js';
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
export { leaseExpiredError, processEndedError } from './lease-errors.js';
export { LIMITS_NAMESPACE, limitKey, parseLimitKey } from './limiting/limit-keys.js';
export {
  askLimiters,
  dropLapsedPlaces,
  holdsPlace,
  LINE_PATIENCE_MS,
  LINE_RENEWAL_MS,
  type LimiterState,
  type LimiterWait,
  type LinePlace,
  leaveLine,
  namesKeyOf,
  takePlaces,
} from './limiting/limiter-line.js';
export {
  DEFAULT_COST,
  DEFAULT_WEIGHT,
  deadJobsHold,
  holdScope,
  limiterScope,
  limitsInForce,
  limitsOfGroup,
  pauseEndMs,
} from './limiting/limits-in-force.js';
export { addStart, nextStartMs, pruneStarts, startedCost, startsEndMs } from './limiting/rate-window.js';
export { Listeners } from './listeners.js';
export {
  LOST_NOTICE_TAG,
  NOTICES_NAMESPACE,
  type Notice,
  noticeKey,
  noticeValue,
  parseNotice,
} from './notices.js';
export {
  boundsOf,
  checkedRetention,
  DEFAULT_RETENTION,
  keptUntilMs,
  requestIdBoundsOf,
  retentionOf,
} from './retention.js';
export { SCHEDULE_HEADER, scheduleHeaderValue, scheduleOfHeaders } from './schedule-header.js';
export { type SearchedJob, TextSearch } from './text-search.js';
export { cutBytes, cutText } from './truncate.js';
export {
  type CheckedClone,
  type CheckedPause,
  checkedClone,
  checkedPause,
  checkedPriority,
  checkedTarget,
} from './validation/actions.js';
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
} from './validation/calls.js';
export {
  checkCommitInTransaction,
  checkCommitJob,
  checkedCommit,
  checkedEntryQuery,
  checkedJobIds,
  checkNamespace,
  jobsOfCommit,
} from './validation/entries.js';
export {
  type CheckedDedupe,
  checkEnqueue,
  checkExpiry,
  checkedDedupe,
  checkedExtras,
  checkedShape,
  checkGroupAndCost,
  checkJobObject,
  checkPayload,
  checkStart,
  DEFAULT_BACKOFF,
  DEFAULT_MAX_ATTEMPTS,
  DEFAULT_PRIORITY,
  type JobExtras,
  type JobShape,
} from './validation/jobs.js';
export {
  checkedGroupsRequest,
  checkedHold,
  checkedLimitScope,
  checkedLimitScopes,
  checkedLimits,
  checkedLimitTarget,
  checkedOverride,
  parseLimitEntry,
} from './validation/limit-settings.js';
export { checkNewJobs, shapeOfJob } from './validation/new-jobs.js';
export { type CheckedNote, checkedNote, LineAllowance } from './validation/notes.js';
export { checkedRequestId, rejectTransaction, requestFingerprint } from './validation/requests.js';
export {
  checkedDeadGroupFilter,
  checkedFilter,
  checkedPage,
  checkedPlanned,
  checkedSelection,
} from './validation/selections.js';
export { checkAck, checkedThen, checkLease, checkResult, shortened } from './validation/settling.js';
export { isDetached, payloadBytes, payloadProblem, textProblem } from './validation/text.js';
