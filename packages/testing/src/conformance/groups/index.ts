import type { TestGroup } from '../fixture.js';
import { operatorActionRules } from './actions/operator-actions.js';
import { pausingRules } from './actions/pause.js';
import { planningRules } from './actions/plans.js';
import { redrivingRules } from './actions/redrive.js';
import { reschedulingRules } from './actions/reschedule.js';
import { transferringRules } from './actions/transfer.js';
import { correctionRules } from './enqueueing/corrections.js';
import { dedupeRules } from './enqueueing/dedupe.js';
import { enqueueRules } from './enqueueing/enqueue.js';
import { headerRules } from './enqueueing/headers.js';
import { jobExpiryRules } from './enqueueing/job-expiry.js';
import { lastingKeyRules } from './enqueueing/lasting-keys.js';
import { releasedKeyRules } from './enqueueing/released-keys.js';
import { requestRules } from './enqueueing/request-ids.js';
import { staleJobRules } from './enqueueing/stale-jobs.js';
import { waitForEndRules } from './enqueueing/wait-for-end.js';
import { entryLimitRules } from './entries/bounds.js';
import { commitJobRules } from './entries/commit-jobs.js';
import { commitRules } from './entries/commits.js';
import { deathNoticeRules } from './entries/death-notices.js';
import { entryNotificationRules } from './entries/notifications.js';
import { entryReadingRules } from './entries/reading.js';
import { entryReopeningRules } from './entries/reopen.js';
import { errorDetailRules } from './facts/error-details.js';
import { jobMetaRules } from './facts/job-meta.js';
import { runMetaRules } from './facts/run-meta.js';
import { decisionRules, failedJobRules } from './flows/decisions.js';
import { groupPositionRules } from './flows/group-positions.js';
import { noticeRules } from './flows/notices.js';
import { flowReopeningRules } from './flows/reopen.js';
import { suspendedJobRules } from './flows/suspended-jobs.js';
import { concurrencyLimitRules } from './limits/concurrency.js';
import { costlyJobRules } from './limits/costly-jobs.js';
import { debounceRules, followerRules } from './limits/debounce.js';
import { holdRules } from './limits/holds.js';
import { debouncedRetryRules, endJobsRules, sqsLeaseRules } from './limits/late-ends.js';
import { limiterRules } from './limits/limiters.js';
import { markedGroupRules, markedKeyRules, markedRetryRules, markRules } from './limits/marks.js';
import { orderedGroupRules } from './limits/ordered-groups.js';
import { groupFieldRules, groupListRules, limitUsageRules } from './limits/queries.js';
import { rateLimitRules } from './limits/rates.js';
import { limitReopeningRules } from './limits/reopen.js';
import { severalLimiterRules } from './limits/several-limiters.js';
import { turnRules } from './limits/turns.js';
import { limitValidationRules } from './limits/validation.js';
import { limitWakingRules } from './limits/waking.js';
import { claimRules } from './processing/claim.js';
import { orderRules } from './processing/claim-order.js';
import { failingRules } from './processing/failures.js';
import { expiryRules } from './processing/lease-expiry.js';
import { leaseRules } from './processing/leases.js';
import { noteRules } from './processing/notes.js';
import { releasingRules } from './processing/release.js';
import { settlingRules } from './processing/settling.js';
import { waitingRules } from './processing/waiting-claims.js';
import { browsingRules } from './queries/browse.js';
import { deadGroupRules } from './queries/dead-groups.js';
import { durationRules } from './queries/durations.js';
import { eventRules } from './queries/events.js';
import { optionalSearchRules } from './queries/optional-search.js';
import { relationRules } from './queries/relations.js';
import { searchingRules } from './queries/search.js';
import { statusRules } from './queries/status.js';
import { closingRules } from './store/close.js';
import { concurrencyRules } from './store/concurrency.js';
import { hostileValueRules } from './store/hostile-values.js';
import { reopeningRules } from './store/reopen.js';
import { retentionRules } from './store/retention.js';
import { validationRules } from './store/validation.js';

/** All test groups, in the order in which a store author is likely to implement them. */
export const groups: Readonly<Record<string, TestGroup>> = {
  enqueue: enqueueRules,
  dedupe: dedupeRules,
  'dedupe: a correction': correctionRules,
  'lasting keys': lastingKeyRules,
  'released keys': releasedKeyRules,
  'request ids': requestRules,
  validation: validationRules,
  claim: claimRules,
  'the order of jobs': orderRules,
  'a waiting claim': waitingRules,
  leases: leaseRules,
  'settling a lease': settlingRules,
  notes: noteRules,
  'a failed job': failingRules,
  release: releasingRules,
  'lease expiry': expiryRules,
  redrive: redrivingRules,
  'operator actions': operatorActionRules,
  transfer: transferringRules,
  reschedule: reschedulingRules,
  'a paused queue': pausingRules,
  'job expiry': jobExpiryRules,
  'headers and timeout': headerRules,
  retention: retentionRules,
  'stale jobs': staleJobRules,
  events: eventRules,
  waitForEnd: waitForEndRules,
  browse: browsingRules,
  search: searchingRules,
  find: optionalSearchRules,
  relations: relationRules,
  durations: durationRules,
  deadGroups: deadGroupRules,
  plan: planningRules,
  queries: statusRules,
  'hostile values': hostileValueRules,
  concurrency: concurrencyRules,
  close: closingRules,
  reopen: reopeningRules,
  entries: entryReadingRules,
  commit: commitRules,
  'the jobs of a commit': commitJobRules,
  'the limits of entries': entryLimitRules,
  onEntriesChanged: entryNotificationRules,
  'entries after close': entryReopeningRules,
  'limits: group and cost': groupFieldRules,
  'limits: concurrency': concurrencyLimitRules,
  'limits: a rate': rateLimitRules,
  'limits: a limiter': limiterRules,
  'limits: a queue with several limiters': severalLimiterRules,
  'limits: turns': turnRules,
  'limits: an ordered group': orderedGroupRules,
  'limits: a hold': holdRules,
  'limits: a waiting claim': limitWakingRules,
  'limits: a costly job': costlyJobRules,
  'limits: debounce': debounceRules,
  'limits: a follower': followerRules,
  'limits: limitUsage': limitUsageRules,
  'limits: groups': groupListRules,
  'limits: validation': limitValidationRules,
  'limits after close': limitReopeningRules,
  'flows: a suspended job': suspendedJobRules,
  'flows: a decision': decisionRules,
  'flows: a job that a decision failed': failedJobRules,
  'flows: a position in an ordered group': groupPositionRules,
  'flows: a notice': noticeRules,
  'flows after close': flowReopeningRules,
  'a death notice': deathNoticeRules,
  endJobs: endJobsRules,
  'levels and meta': jobMetaRules,
  runMeta: runMetaRules,
  'the details of an error': errorDetailRules,
  'the lease of an SQS client': sqsLeaseRules,
  'a retried debounced job': debouncedRetryRules,
  'marks: a mark': markRules,
  'marks: an ordered group': markedGroupRules,
  'marks: a dedupe key': markedKeyRules,
  'marks: a retried debounced job': markedRetryRules,
};
