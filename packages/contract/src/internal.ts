// Internal: only for Holdfast's own packages. Any release can change these names.

export { CANCELLING_ERRORS, cancellationByError, SCHEDULER_ACTOR, STEPS_ACTOR } from './cancellation.js';
export { describedValue, escapedText, inWords, receivedValue, typeOnly } from './described-value.js';
export { errorSummary } from './error-summary.js';
export { asTooLarge } from './errors.js';
export { didYouMean, hiddenDifference } from './filter/near-miss.js';
export { formatDuration } from './format-duration.js';
export { mustBe, oneOf, unknownOption } from './messages.js';
export type { RetryFindings } from './rest/steps.js';
export { endReasonText, retryLimitOf } from './retry-limits.js';
export { type BackgroundTask, BackgroundTasks, backgroundTasksOf } from './rules/background/background-tasks.js';
export {
  HEARTBEAT_NAMESPACES,
  HEARTBEATS,
  isAlive,
  isRenewed,
  lastPresenceMs,
  PRESENCES,
} from './rules/background/heartbeats.js';
export { publishedFailures, publishFailures } from './rules/background/published-failures.js';
export { backoffDetail } from './rules/backoff.js';
export { promiseApi, usesCallbacks } from './rules/callback-api.js';
export { LISTENED_EVENTS, type ListenedEvent, listenerEntry, listenerPrefix } from './rules/cancel-notices.js';
export { COMMON_CAPABILITIES, knownWorkers, knowsWorkers, logReport } from './rules/capabilities.js';
export { groupMatcher, groupPosition, groupText, largestCounts, pageOfGroups } from './rules/dead-groups.js';
export {
  AFTER_DEATH_COPIES,
  DEATH_COPIES_BYTES_MAX,
  type DeathCopy,
  deathCopyKeys,
  jobIdOfDeathCopy,
  readDeathCopy,
} from './rules/death-copies.js';
export {
  type CancelNotice,
  DEATH_NOTICE_KEPT_MS,
  type DeathEntry,
  type DeathNotice,
  deathValue,
  eventOfCancellation,
  eventOfNotice,
  type JobNotice,
  lastDeathKey,
  parseDeath,
} from './rules/death-notices.js';
export { metaHeaders, RESERVED_HEADERS, sourceHeaders } from './rules/earlier-releases/meta-headers.js';
export {
  readEarlierError,
  readEarlierLimit,
  readEarlierScheduledJob,
  readJobFacts,
} from './rules/earlier-releases/read-earlier.js';
export {
  backoffForPrevious,
  bulkActionForPrevious,
  errorForPrevious,
  headersForPrevious,
  scheduledJobForPrevious,
} from './rules/earlier-releases/write-for-previous.js';
export { completedEnd } from './rules/end-waiters.js';
export { codesSuffix, errorCodesOf, isErrorCode } from './rules/error-codes.js';
export { detailsOf } from './rules/error-details.js';
export {
  errorKindAs,
  fingerprintVersion,
  maskAddresses,
  OTHER_ERRORS,
  refinesFingerprint,
} from './rules/error-fingerprint.js';
export { ERROR_STEPS_MAX, generalStep, stepsOfError, stepsSuffix } from './rules/error-steps.js';
export { expireEntries, guardedDeletion } from './rules/expire-entries.js';
export { isRetryFingerprint, RETRY_FINGERPRINT_PREFIX } from './rules/filter-matching.js';
export { isGatewayClient, outlivesProcess } from './rules/gateway-workers.js';
export { HISTORY_NAMESPACE, RECENT_WORK_PREFIX } from './rules/history.js';
export { type IdMatch, type IdRange, idRanges } from './rules/id-ranges.js';
export {
  META_OPTION_NAMES,
  META_OPTIONS,
  metaOptionsOf,
  metaText,
  RETRY_FOR_MS_MIN,
  withoutMeta,
} from './rules/job-meta.js';
export { JOB_NAMES } from './rules/job-names.js';
export { matchesRelations, relationIn } from './rules/job-relations.js';
export {
  type DebounceExemptions,
  debounceExemptionsOf,
  isAllDead,
  isDuplicateInWindow,
  isSameWork,
  type KeyResolution,
  resolveKeyConflict,
} from './rules/key-conflicts.js';
export { filtersByDuration, matchesDuration, summarizeAttempt } from './rules/last-attempts.js';
export {
  type CostPlace,
  type CostRequest,
  hasLapsed,
  leaveCostLine,
  type RateState,
  waitInCostLine,
  yieldsToCostLine,
} from './rules/limiting/cost-line.js';
export { holdEndMs } from './rules/limiting/hold-times.js';
export { parseLimitKey } from './rules/limiting/limit-keys.js';
export { LINE_PATIENCE_MS, LINE_RENEWAL_MS } from './rules/limiting/limiter-line.js';
export { startedCost, startsEndMs } from './rules/limiting/rate-window.js';
export { memoizeRecent } from './rules/memoize.js';
export { checkNodeVersion } from './rules/node-version.js';
export { FLOW_ID_LENGTH, LOST_NOTICE_TAG, parseNotice } from './rules/notices.js';
export {
  isOwnLevel,
  levelOf,
  levelsOf,
  PACKED_OPTIONS,
  PRESET_OPTIONS,
  UNRECORDED_LEVELS,
  withLevel,
} from './rules/option-levels.js';
export { isUnderTestRunner, processEnvironment } from './rules/process-environment.js';
export { openingRulesOf, QUEUE_RULES_NAMESPACE, REDACTION_NAMESPACE, readOpeningRules } from './rules/queue-rules.js';
export { readKeys, readPrefix, storeTime } from './rules/read-entries.js';
export { readPages } from './rules/read-pages.js';
export { followFakeTimers, realTime } from './rules/real-time.js';
export { RecentEnds } from './rules/recent-ends.js';
export { checkQueueRetention, flowBoundsOf } from './rules/retention.js';
export { SerialQueue } from './rules/serial-queue.js';
export { bytesAsText, readSqlRows } from './rules/sql-rows.js';
export {
  DEAD_SPAWNS_NAMESPACE,
  hashOf,
  hasRecordedSteps,
  identityOf,
  SPAWNS_NAMESPACE,
  STEPS_NAMESPACE,
  sortable,
  stepKeys,
  WAKES_NAMESPACE,
  type WakeRequest,
  wakeWrite,
} from './rules/step-keys.js';
export {
  type Awaited,
  heldCallsOf,
  markUnderlyingStore,
  perStore,
  releaseHeldCalls,
  storeView,
  testControlOf,
  underlyingStore,
  waitingChunksOf,
} from './rules/store-views.js';
export { retentionKey, retentionText, withSavedRetention } from './rules/stored-retention.js';
export {
  type HeldLeases,
  type RenewalModule,
  type RenewLeases,
  type ThreadRenewal,
  threadRenewalOf,
} from './rules/thread-renewal.js';
export { cutBytes, cutText } from './rules/truncate.js';
export { CLAIM_REPLACED, checkBoolean, checkOneOf, checkText, isClaimAbandoned } from './rules/validation/calls.js';
export { callTooLarge, UNTIL_DELETED_MS, withJobLabel } from './rules/validation/jobs.js';
export { checkedNewJob, wholeMs } from './rules/validation/new-jobs.js';
export {
  checkObject,
  checkOptions,
  checkStoreOptions,
  type OptionKinds,
  type OptionRule,
  readFlag,
  readOptions,
  WARN_OF_OTHERS,
} from './rules/validation/options.js';
export { listsPayload } from './rules/validation/selections.js';
export { checkedStore } from './rules/validation/store.js';
export {
  invalidArgument,
  invalidValue,
  type NamedValue,
  optionOf,
  optionsFor,
  optionsOf,
  type Subject,
} from './rules/validation/subject.js';
export { nameProblem, payloadError, payloadProblem, textProblem, tooLarge } from './rules/validation/text.js';
export { builtInTypeOf, haveSameOpaqueParts, isOpaque, objectsIn } from './rules/value-parts.js';
export * from './rules.js';
