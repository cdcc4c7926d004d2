export type { JobState } from '@holdfast/contract';
export type { LogStore } from './client/log-store.js';
export type { HealthListener } from './client/supervisor/health-report.js';
export { connectToLogStore } from './connect-to-log-store.js';
export * from './deprecated.js';
export { IsolateEndedError } from './isolation/isolate-ended-error.js';
export type { IsolationOptions } from './isolation/isolated-handlers.js';
export { type LogStoreOptions, openLogStore } from './open-log-store.js';
export {
  type MysqlOutboxConnection,
  type MysqlOutboxPool,
  mysqlOutbox,
  mysqlOutboxTable,
} from './outbox/mysql-outbox.js';
export type { Outbox, OutboxRejections, OutboxRow } from './outbox/outbox.js';
export { OutboxFailedError, OutboxRowRejectedError } from './outbox/outbox-errors.js';
export type { OutboxQueue, OutboxRelay, OutboxRelayOptions } from './outbox/outbox-relay.js';
export { type PgOutboxClient, type PgOutboxPool, pgOutbox, pgOutboxTable } from './outbox/pg-outbox.js';
export type { OutboxStatement, TableOutbox, TableOutboxOptions } from './outbox/table-outbox.js';
export { defaultCodec } from './queue/codecs/default-codec.js';
export { jsonCodec } from './queue/codecs/json-codec.js';
export type { PayloadCodec } from './queue/codecs/payload-codec.js';
export { richCodec } from './queue/codecs/rich-codec.js';
export type { AnySchemas, InputSchemas, InputsOf, OutputSchemas, OutputsOf } from './queue/codecs/schemas.js';
export { checkPayload, schemaOf } from './queue/codecs/schemas.js';
export { innermostCause } from './queue/errors/error-cause.js';
export { toJobError } from './queue/errors/job-error.js';
export { Coordinator, type CoordinatorEvents, type CoordinatorOptions } from './queue/flows/coordinator/coordinator.js';
export type { BatchOptions, EnqueuedFlow, FlowDrafts, FlowOptions, FlowsOptions } from './queue/flows/flows.js';
export type { Batch, OpenedBatch } from './queue/flows/producer/batch.js';
export type { BatchAddOptions } from './queue/flows/producer/batch-writer.js';
export type { DraftOptions, JobDraft } from './queue/flows/producer/draft.js';
export { checkLimitDeclaration, type DeclaredQueue, type LimitDeclaration } from './queue/limits/limit-declaration.js';
export { Limits } from './queue/limits/limits.js';
export type { JobDefaults, JobMap, JobName, JobOptions, JobToEnqueue } from './queue/producer/job-options.js';
export { Queue } from './queue/producer/queue.js';
export type { GroupsOptions } from './queue/producer/queue-controls.js';
export { checkQueue, type QueueOptions } from './queue/producer/queue-options.js';
export type { StoredJob } from './queue/producer/stored-job.js';
export type { ScheduleDraft, ScheduleOptions, ScheduleSettings } from './queue/schedules/schedule-options.js';
export { Scheduler, type SchedulerEvents, type SchedulerOptions } from './queue/schedules/scheduler/scheduler.js';
export { type BackfillOptions, Schedules } from './queue/schedules/schedules.js';
export { cancelledRunsOf } from './queue/worker/cancelled-runs.js';
export type {
  FlowContext,
  FlowHandler,
  FlowHandlers,
  Handler,
  Handlers,
  Job,
  JobContext,
} from './queue/worker/handler.js';
export type { BackoffFunction, Backoffs } from './queue/worker/named-backoff.js';
export { isCausedByAbort } from './queue/worker/outcome.js';
export type { Runaway } from './queue/worker/runaways.js';
export { Worker } from './queue/worker/worker.js';
export type { JobFacts, WorkerEvents, WorkerStep } from './queue/worker/worker-events.js';
export { checkedRun, type WorkerOptions } from './queue/worker/worker-options.js';
export { createCoordinator, Flows, type StartCoordinatorOptions, startCoordinator } from './start-flows.js';
export { type StartOutboxRelayOptions, startOutboxRelay } from './start-outbox-relay.js';
export { createScheduler, type StartSchedulerOptions, startScheduler } from './start-scheduler.js';
export { createWorker, type StartWorkerOptions, startWorker } from './start-worker.js';
