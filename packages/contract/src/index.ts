export type { CancelledBy } from './cancellation.js';
export type { Clock, Random, TimerHandle } from './clock.js';
export type { DeadGroup, DeadGroupFilter, DeadGroupPage, DeadGroupQuery, ShownDeadGroup } from './dead-group.js';
export type {
  Commit,
  CommitJob,
  CommitOptions,
  CommitResult,
  Decision,
  EntriesByDueTime,
  EntriesByKey,
  EntriesByPrefix,
  Entry,
  EntryPage,
  EntryQuery,
  EntryReadOptions,
  EntryWrite,
  JobMark,
  WrittenEntry,
} from './entries.js';
export {
  type AbortReason,
  BackupError,
  type CallOutcome,
  CursorInvalidError,
  HoldfastError,
  type HoldfastErrorCode,
  InvalidArgumentError,
  InvalidDefaultsError,
  InvalidJobError,
  JobAbortedError,
  JobNotCompletedError,
  JobTimeoutError,
  LogCorruptError,
  LogVersionError,
  RequestMismatchError,
  ResultLostError,
  SnapshotFailedError,
  StoreClosedError,
  StoreFailedError,
  StoreFullError,
  StoreLockedError,
  StoreOpenError,
  StoreReadOnlyError,
  StoreSealedError,
  WorkerClosedError,
} from './errors.js';
export {
  type DependencyOutcome,
  FLOW_STATES,
  type FlowCounts,
  type FlowDetail,
  type FlowId,
  type FlowMember,
  type FlowPage,
  type FlowRow,
  type FlowState,
  type FlowsRequest,
  type IfFailed,
  type JobFlow,
} from './flow.js';
export { BatchCancelledError, BatchSealedError, FlowNotFoundError, FlowRunningError } from './flow-errors.js';
export {
  CancelJob,
  RateLimited,
  type RateLimitedOptions,
  RetryAfter,
  Snooze,
  UnrecoverableError,
} from './handler-errors.js';
export type {
  Histogram,
  HistogramName,
  HistogramPoint,
  HistogramSeries,
  HistogramsRequest,
} from './histograms.js';
export type { JobEnd, Total, WorkerName } from './job.js';
export {
  type Attempt,
  type AttemptOutcome,
  type Backoff,
  type BackoffOptions,
  type CancelCause,
  type Dedupe,
  type Enqueued,
  JOB_STATES,
  type JobDetail,
  type JobHeaders,
  type JobId,
  type JobRow,
  type JobState,
  type LastAttempt,
  type LeasedJob,
  type LeaseFacts,
  type LeaseToken,
  type LogLine,
  type NewJob,
  type OperatorAction,
  type Payload,
} from './job.js';
export type { EndReason, ErrorDetails, ErrorOrigin, JobError } from './job-error.js';
export { JOB_EVENTS, type JobEvent, LIFECYCLE } from './job-lifecycle.js';
export type { JobMeta, MetaOptions, OptionLevel, OptionLevels, PresetOption, RunMeta } from './job-meta.js';
export type {
  ActionOrigin,
  ActionOutcome,
  BlockReason,
  EraseOutcome,
  JobEnding,
  JobFilter,
  JobsInState,
  NamedJobs,
  Page,
  PageRequest,
  PageScan,
  PayloadField,
  PlannedBatch,
  PlanRequest,
  Selection,
  SelectionPlan,
  StaleCounts,
  StaleReason,
} from './job-selection.js';
export type {
  AckItem,
  AckOptions,
  ClaimRequest,
  EndedLease,
  EnqueueOptions,
  ExtendItem,
  FailItem,
  Hold,
  JobStore,
  LeaseRef,
  NoteItem,
  PassedJob,
  PauseOptions,
  ReleaseItem,
  SettleResult,
  StoreEnqueueOptions,
} from './job-store.js';
export type {
  GroupHead,
  GroupPage,
  GroupRow,
  GroupsRequest,
  LimitScope,
  ScopeUsage,
  Starts,
  UsageReport,
} from './limit-store.js';
export type {
  GroupDefaults,
  GroupLimits,
  GroupStatus,
  LimitBounds,
  LimiterLimits,
  LimiterStatus,
  LimitOverride,
  LimitReason,
  LimitSettings,
  LimitsByKind,
  LimitsInForce,
  LimitTarget,
  LimitUse,
  QueueLimitStatus,
  QueueLimits,
  Rate,
} from './limits.js';
export {
  InvalidPayloadError,
  type PayloadIssue,
  PayloadNotJsonError,
  PayloadUnsupportedError,
  UndecodableJobsError,
} from './payload-errors.js';
export type {
  EvictedJobs,
  LeaseExpiry,
  LeaseRow,
  QueuePause,
  QueueSummary,
  QueueThroughput,
  WorkerSummary,
} from './queue-status.js';
export type {
  Alert,
  AlertMessage,
  AlertNotification,
  AlertSilence,
  AlertsResponse,
  SilenceAlertBody,
  SilenceAlertResponse,
  TestAlertResponse,
} from './rest/alerts.js';
export type {
  AlertThresholds,
  AttentionFact,
  AttentionItem,
  ProblemSummary,
  QueueThresholds,
  SchedulesAttention,
} from './rest/attention.js';
export type { BulkAction, BulkOperation, BulkTarget, SkipCounts, SkipReason } from './rest/bulk.js';
export type { CancelledRun, HandlerAfterCancel } from './rest/cancelled-run.js';
export type { EnqueueBody, EnqueueQueuesResponse, EnqueueResponse, EnqueueTarget } from './rest/enqueue.js';
export type { FacetsQuery, FacetsResponse } from './rest/facets.js';
export type { FlowActionBody, FlowActionResponse, FlowResponse, FlowsQuery, FlowsResponse } from './rest/flows.js';
export type {
  HistoryBacklog,
  HistoryCounts,
  HistoryDurations,
  HistoryPoint,
  HistoryQuery,
  HistoryResponse,
} from './rest/history.js';
export type { ImportReport, ImportResponse, ImportSkips } from './rest/import.js';
export type { HistoryEvent, HistoryEventsResponse, Incident } from './rest/incidents.js';
export type { IdleQueue, LeasesResponse, LostLease } from './rest/leases.js';
export type {
  ClearHoldBody,
  GroupPauseBody,
  GroupResumeBody,
  GroupsQuery,
  GroupsResponse,
  LimitActionResponse,
  LimitsResponse,
  SetLimitsBody,
} from './rest/limit-routes.js';
export type { ProcessesResponse, WorkerProcess } from './rest/processes.js';
export type {
  DurationPercentiles,
  JobNameStatistics,
  QueueStatisticsResponse,
  QueueTimings,
  QueueWaitingResponse,
  RecentError,
} from './rest/queue-statistics.js';
export type {
  QueueNamesResponse,
  QueueNameVerdict,
  QueueRow,
  QueuesQuery,
  QueuesResponse,
  QueueVerdictResponse,
} from './rest/queues.js';
export type { RetryGroup, RetryGroupsResponse } from './rest/retry-groups.js';
export type {
  ActivityEntry,
  ActivityResponse,
  AttentionResponse,
  BulkOperationBody,
  BulkOperationResponse,
  BulkOperationsResponse,
  BulkPlanBody,
  BulkPlanResponse,
  CloneBody,
  CloneResponse,
  DeadGroupsQuery,
  DeadGroupsResponse,
  ErasuresBody,
  ErasuresResponse,
  JobActionBody,
  JobActionResponse,
  JobChangeBody,
  JobResponse,
  JobsQuery,
  JobsResponse,
  LatencyQuery,
  LatencyResponse,
  MetaResponse,
  OverviewResponse,
  PayloadValue,
  QueuePauseBody,
  QueuePauseResponse,
  QueueRates,
  QueueResumeBody,
  QueueResumeResponse,
  RedrivesBody,
  RedrivesResponse,
  ReprioritiseBody,
  RescheduleBody,
  ServerSentEvent,
  ShownJob,
  StorageResponse,
  TransferBody,
  WorkersResponse,
} from './rest/routes.js';
export type {
  BackfillBody,
  BackfillResponse,
  ScheduleActionBody,
  ScheduleActionResponse,
  ScheduleQuery,
  ScheduleResponse,
  ScheduleRow,
  ScheduleRunResponse,
  SchedulesQuery,
  SchedulesResponse,
  ShownSchedule,
  ShownTickOutcome,
} from './rest/schedules.js';
export type { AdminRole, PayloadText, Problem, ServerTime } from './rest/shared.js';
export type {
  CurrentStep,
  FinalFailures,
  QueueStepsResponse,
  RedriveOptions,
  RedriveOutcome,
  RetryFromBody,
  RetryFromResponse,
  SendMessageBody,
  SendMessageResponse,
  ShownStep,
  StepsResponse,
} from './rest/steps.js';
export type { FailingJob, WhyReason } from './rest/why.js';
export type {
  FlowRetentionOptions,
  QueueRetention,
  QueueRetentionOptions,
  RequestIdBounds,
  ResolvedBounds,
  Retention,
  RetentionBounds,
  RetentionOptions,
  StoreRetentionOptions,
} from './retention.js';
export type { RetryForOption, RetryLimit } from './retry-limits.js';
export type {
  JobSchedule,
  Schedule,
  ScheduleAction,
  ScheduleDefined,
  ScheduleDefinition,
  ScheduleDetail,
  ScheduledJobOptions,
  SchedulePage,
  SchedulePolicy,
  ScheduleStatus,
  SchedulesRequest,
  ScheduleTiming,
  ScheduleWarning,
  TickOutcome,
} from './schedule.js';
export { ScheduleDeclaredError, ScheduleNotFoundError } from './schedule-errors.js';
export type { ProcessIdentity, SharingProcess, SharingReport, Takeover } from './sharing-report.js';
export {
  type JobStep,
  MailboxFullError,
  type SendResult,
  StepFailedError,
  StepTimeoutError,
  StepUsageError,
} from './step.js';
export type { StoreCapabilities, StoreReadOnly } from './store-capabilities.js';
export type { EventsRequest, StoreEvent, StoreEventData, StoreEventKind } from './store-event.js';
export type {
  BackupHealth,
  CommitPoint,
  CompactionReport,
  DiskReserveReport,
  DroppedRequestIds,
  FailingTask,
  LatencyPoint,
  RecoveryReport,
  SegmentReport,
  SnapshotReport,
  StorageReport,
  StoreHealth,
  StoreMetrics,
} from './store-report.js';
