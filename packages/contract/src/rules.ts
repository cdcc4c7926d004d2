/** For store authors: the validation, defaults and calculations that all stores share. No I/O. */

export { type Cancellation, cancellationByAction, cancellationOf } from './cancellation.js';
export { attemptLimitOf } from './rules/attempt-limit.js';
export { backoffMs } from './rules/backoff.js';
export { STORE_LIMITS } from './rules/bounds.js';
export {
  cancelEntry,
  expiryCountEntry,
  expiryCountKey,
  listenedUntilMs,
  listenerKeys,
} from './rules/cancel-notices.js';
export { deathCopyEntries, needsDeathCopies } from './rules/death-copies.js';
export { DEATHS_NAMESPACE, deathEntry } from './rules/death-notices.js';
export { droppedIdsWarner, emitDroppedIdsWarning } from './rules/dropped-request-ids.js';
export { checkEndWait, EndWaiters, endOfJob, type JobOutcome, MISSING } from './rules/end-waiters.js';
export { compareKeys, matchesVersion, takeEntryPage } from './rules/entries.js';
export { detailsText, ofLastAttempt, readStoredError } from './rules/error-details.js';
export { type ErrorKind, errorKind } from './rules/error-fingerprint.js';
export { type CheckedEvents, checkedEvents, EventBuffer, type EventsPage } from './rules/event-buffer.js';
export { Listening } from './rules/event-subscription.js';
export { containsText, isInternalQueue, isSearch, payloadHas } from './rules/filter-matching.js';
export {
  checkedHistograms,
  HISTOGRAM_BUCKETS,
  HISTOGRAM_NAMES,
  histogramBucket,
  histogramBucketRange,
  histogramPercentile,
  mergedHistogram,
} from './rules/histogram-buckets.js';
export { compareIds, formatId, formatToken, makeToken, parseId, parseToken, storeTag } from './rules/identity.js';
export { metaOfClone } from './rules/job-meta.js';
export { leaseExpiredError, processEndedError } from './rules/lease-errors.js';
export { type HoldTimes, moveHoldBack } from './rules/limiting/hold-times.js';
export { LIMITS_NAMESPACE, limitKey } from './rules/limiting/limit-keys.js';
export {
  askLimiters,
  dropLapsedPlaces,
  holdsPlace,
  type LimiterState,
  type LimiterWait,
  type LinePlace,
  leaveLine,
  namesKeyOf,
  takePlaces,
} from './rules/limiting/limiter-line.js';
export {
  DEFAULT_COST,
  DEFAULT_WEIGHT,
  deadJobsHold,
  holdScope,
  limiterScope,
  limitsInForce,
  limitsOfGroup,
  pauseEndMs,
} from './rules/limiting/limits-in-force.js';
export { addStart, nextStartMs, pruneStarts, removeStart } from './rules/limiting/rate-window.js';
export { Listeners } from './rules/listeners.js';
export { isFlowMemberTag, NOTICES_NAMESPACE, type Notice, noticeKey, noticeValue } from './rules/notices.js';
export { BUILT_IN_LEVELS, levelsField, levelsToStore } from './rules/option-levels.js';
export {
  boundsOf,
  checkedRetention,
  DEFAULT_RETENTION,
  entryBytesOf,
  exceedsBounds,
  keptUntilMs,
  requestIdBoundsOf,
  retentionOf,
} from './rules/retention.js';
export { RETENTION_NAMESPACE, RetentionSettings } from './rules/stored-retention.js';
export { type SearchedJob, TextSearch } from './rules/text-search.js';
export {
  type CheckedClone,
  type CheckedPause,
  checkedClone,
  checkedPause,
  checkedPriority,
  checkedRunAt,
  checkedTarget,
} from './rules/validation/actions.js';
export {
  type CheckedClaim,
  checkedActor,
  checkedClaim,
  checkedMs,
  checkedQueueNames,
  checkInteger,
  checkItems,
} from './rules/validation/calls.js';
export { checkedEnding } from './rules/validation/endings.js';
export {
  checkCommitInTransaction,
  checkCommitJob,
  checkedCommit,
  checkedEntryQuery,
  checkedJobIds,
  checkNamespace,
  jobsOfCommit,
} from './rules/validation/entries.js';
export {
  type CheckedDedupe,
  checkEnqueue,
  checkExpiry,
  checkedDedupe,
  checkedExtras,
  checkedLevels,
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
} from './rules/validation/jobs.js';
export {
  checkedGroupsRequest,
  checkedHold,
  checkedLimitScope,
  checkedLimitScopes,
  checkedLimits,
  checkedLimitTarget,
  checkedOverride,
  parseLimitEntry,
} from './rules/validation/limit-settings.js';
export { checkNewJobs, shapeOfJob } from './rules/validation/new-jobs.js';
export { type CheckedNote, checkedNote, LineAllowance } from './rules/validation/notes.js';
export { checkedRequestId, rejectTransaction, requestFingerprint } from './rules/validation/requests.js';
export {
  checkedDeadGroupFilter,
  checkedDeadGroupQuery,
  checkedFilter,
  checkedKeyLookup,
  checkedPage,
  checkedPlanned,
  checkedSelection,
} from './rules/validation/selections.js';
export {
  checkAck,
  checkedThen,
  checkedUnstarted,
  checkLease,
  checkResult,
  shortened,
} from './rules/validation/settling.js';
export { payloadBytes } from './rules/validation/text.js';
