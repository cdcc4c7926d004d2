// Re-exported so that an application needs to install only this package.
export {
  type Alert,
  type AlertMessage,
  type Backoff,
  BatchSealedError,
  CancelJob,
  type DependencyOutcome,
  type Enqueued,
  type FlowCounts,
  type FlowDetail,
  type FlowId,
  type FlowMember,
  FlowNotFoundError,
  type FlowPage,
  type FlowRow,
  FlowRunningError,
  type FlowState,
  type FlowsRequest,
  type GroupDefaults,
  type GroupLimits,
  type GroupPage,
  type GroupStatus,
  HoldfastError,
  type IfFailed,
  InvalidArgumentError,
  InvalidDefaultsError,
  InvalidJobError,
  InvalidPayloadError,
  JobAbortedError,
  type JobDetail,
  type JobFilter,
  type JobId,
  JobNotCompletedError,
  type JobSchedule,
  type JobState,
  type JobStore,
  JobTimeoutError,
  type LimitBounds,
  type LimiterLimits,
  PayloadNotJsonError,
  PayloadUnsupportedError,
  type QueueLimitStatus,
  type QueueLimits,
  type Rate,
  RateLimited,
  type RateLimitedOptions,
  RequestMismatchError,
  ResultLostError,
  type RetentionOptions,
  RetryAfter,
  type Schedule,
  ScheduleDeclaredError,
  type ScheduleDefined,
  type ScheduleDetail,
  ScheduleNotFoundError,
  type SchedulePage,
  type ScheduleStatus,
  type SchedulesRequest,
  type ScheduleWarning,
  Snooze,
  StoreClosedError,
  type StoreEvent,
  StoreFailedError,
  StoreFullError,
  StoreLockedError,
  StoreOpenError,
  type TickOutcome,
  UnrecoverableError,
} from '@holdfast/contract';
export {
  type BackfillOptions,
  type Batch,
  type BatchAddOptions,
  type BatchOptions,
  type DraftOptions,
  defaultCodec,
  type EnqueuedFlow,
  type FlowContext,
  type FlowOptions,
  Flows,
  type FlowUpdate,
  type GroupsOptions,
  type InputsOf,
  type Job,
  type JobDefaults,
  type JobDraft,
  type JobOptions,
  type JobUpdate,
  jsonCodec,
  Limits,
  type LogStore,
  mysqlOutbox,
  mysqlOutboxTable,
  type OpenedBatch,
  type Outbox,
  OutboxFailedError,
  type OutboxRelay,
  /** @deprecated Use `OutboxRowRejectedError`. */
  OutboxRowRefusedError,
  OutboxRowRejectedError,
  type OutputsOf,
  type PayloadCodec,
  pgOutbox,
  pgOutboxTable,
  Queue,
  richCodec,
  type ScheduleOptions,
  type StoredJob,
  startOutboxRelay,
  type TableOutbox,
  type WorkerEvents,
} from '@holdfast/core';
export { HoldfastAdminModule } from './admin/admin.module.js';
export type {
  AdminContext,
  AdminEnvironment,
  AdminIdentity,
  HoldfastAdminAsyncOptions,
  HoldfastAdminOptions,
  HoldfastAdminSettings,
} from './admin/admin-options.js';
export type { AdminUser } from './admin/auth/admin-users.js';
export { logStore } from './connection/log-store.js';
export type { OpenOptions, StoreSource } from './connection/store-source.js';
export { InjectFlows, InjectJob, InjectQueue, InjectStore } from './decorators/inject.decorators.js';
export { OnJobEvent } from './decorators/on-job-event.decorator.js';
export { CurrentJob, JobContext, Payload } from './decorators/parameter.decorators.js';
export { Process } from './decorators/process.decorator.js';
export { Processor } from './decorators/processor.decorator.js';
export { Scheduled } from './decorators/scheduled.decorator.js';
export {
  type HealthIndicator,
  type HealthLimits,
  type HealthReport,
  HoldfastHealth,
} from './health/holdfast-health.js';
export {
  ConnectionNotFoundError,
  DuplicateHandlerError,
  NoHandlerError,
  NoProcessorError,
  ProcessorOptionError,
  QueueConflictError,
  QueueNotRegisteredError,
  ScheduledOptionError,
  SeveralRootsError,
  StoreTakenOverError,
} from './holdfast.errors.js';
export { HoldfastModule } from './holdfast.module.js';
export {
  type FlowsToken,
  getFlowsToken,
  getQueueToken,
  getStoreToken,
  HOLDFAST_JOB,
  HOLDFAST_OPTIONS,
  HOLDFAST_STORE,
  type QueueToken,
} from './holdfast.tokens.js';
export type {
  AlertOptions,
  HoldfastAsyncOptions,
  HoldfastOptions,
  HoldfastOptionsFactory,
  NamedQueue,
  OnConnection,
  QueueSettings,
  QueueSettingsFactory,
  RegisterQueueAsyncOptions,
  RegisterQueueOptions,
} from './holdfast-options.js';
export { HOLDFAST_CONTEXT, type JobArguments, jobArguments } from './processor/job-arguments.js';
export { JobRequest } from './processor/job-scope.js';
export type {
  JobEvents,
  ProcessorFactory,
  ProcessorOptions,
  ProcessorSettings,
  ScheduledOptions,
  UnhandledName,
} from './processor/processor-metadata.js';
export { WorkerHost } from './processor/worker-host.js';
export { defineQueue, type QueueDefinition, typed } from './queue/define-queue.js';
export type { ContextOf, JobOf, QueueOf } from './queue/defined-types.js';
export { type ClassSchemaOptions, classSchema } from './schema/class-schema.js';
export { HoldfastMetrics, type MetricsOptions, type MetricsRegistry } from './telemetry/holdfast-metrics.js';
export { HoldfastWorkers } from './worker/holdfast-workers.js';
export type { QueueWorkerReport, RunawayHandler } from './worker/queue-worker.js';
