// Internal: only for Holdfast's own packages. Any release can change these names.

export { withBareErrors } from './codecs/bare-errors.js';
export { checkRedactPaths } from './codecs/redact-paths.js';
export { isCausedByAbort } from './errors/handler-errors.js';
export { toJobError } from './errors/job-error.js';
export { flowMethods } from './flows/flow-context.js';
export { JobDependencies } from './flows/job-dependencies.js';
export { LossReporter } from './history/incidents/loss-reporter.js';
export { checkHistoryAge, startRecentWork } from './history/start-history.js';
export { jobWith } from './job-options/job-options.js';
export { holdsLog } from './log-store/directory-choice.js';
export { isOnContainerFileSystem } from './log-store/directory-risks.js';
export { openLogKeepingFormat } from './log-store/open-log-store.js';
export { checkQueue } from './producer/queue-options.js';
export { runJobsNow } from './producer/run-jobs-now.js';
export { REGISTER } from './queue-settings/declarations/declared-settings.js';
export { queuesInUse } from './queue-settings/declarations/queues-in-use.js';
export { SettingTable, settingsOfQueue } from './queue-settings/declarations/setting-table.js';
export { checkLimitDeclaration } from './queue-settings/limits/limit-declaration.js';
export { LimitTable } from './queue-settings/limits/limit-table.js';
export { completeJob, mergedDefaults } from './queue-settings/rules/job-defaults.js';
export { hasPublishedRules } from './queue-settings/rules/published-rules.js';
export { type DeclaredRules, QueueRules } from './queue-settings/rules/queue-rules.js';
export {
  cachedRules,
  declaredRules,
  declareRules,
  publishRules,
  type RuleReader,
  readRules,
} from './queue-settings/rules/rule-table.js';
export { followerTimeOf } from './queue-settings/rules/start-rule-follower.js';
export { listenForAbort } from './runtime/abort-listener.js';
export { runInFreshContext } from './runtime/async-context.js';
export { asCallingListener } from './runtime/awaited-listeners.js';
export { afterMicrotasks, endsWithin, pause, UNSUBSCRIBED_MS } from './runtime/delays.js';
export { logHealth } from './runtime/health-log.js';
export { signalOf } from './runtime/lazy-signal.js';
export { logLine, logStack } from './runtime/log-text.js';
export { LruMap } from './runtime/lru-map.js';
export { monitoringView } from './runtime/monitoring-view.js';
export { idleFor, PassLoop, type PassResult, periodicPass } from './runtime/pass-loop.js';
export { stoppableIterator } from './runtime/stoppable-iterator.js';
export { systemClock } from './runtime/system-clock.js';
export { unlessFailed } from './runtime/unless-failed.js';
export { warnOnce } from './runtime/warn-once.js';
export { watchedType } from './runtime/watched-objects.js';
export { withAwaitedDescendants } from './steps/awaited-children.js';
export type { AroundStep } from './steps/handler/step-backend.js';
export { JobRetry } from './steps/retry/job-retry.js';
export { StaleJobs } from './steps/retry/stale-jobs.js';
export { type StepWait, stepRuns } from './steps/step-runs.js';
export { repeatsEnd } from './streams/reading/stream-cursor.js';
export { FOR_RESPONSE, PROGRESS_RULE, type ReaderOptions } from './streams/reading/stream-update.js';
export { takeValuesAsJson } from './streams/reading/value-chunk.js';
export type { CallContext } from './worker/chunks/chunk-context.js';
export { awaitedJobs, readyGroupHead } from './worker/claiming/awaited-jobs.js';
export { handlerCallOf, runOf } from './worker/handlers/handler-context.js';
export { checkedChunk, checkedConcurrency, checkedNewConcurrency } from './worker/handlers/handler-plan.js';
export { JobLog } from './worker/logging/job-log.js';
export { RepeatLog } from './worker/logging/repeat-log.js';
export { isIdle, oldestDueAtMs, presentWorkers } from './worker/present-workers.js';
export { type Receipt, RemoteWorkers } from './worker/remote-workers.js';
export { GATEWAY_BACKOFF } from './worker/retries/named-backoff.js';
export { CLAIM_AFTER, RETIRE, SET_HOST } from './worker/worker.js';
export { checkedRun, discardsAbortedResults, ROOT_DEFAULTS } from './worker/worker-options.js';
