// Released names that have a plainer replacement.

export type {
  /** @deprecated Use `OperatorAction`. */
  OperatorAction as OperatorAct,
} from './job.js';
export type {
  /** @deprecated Use `ActionOrigin`. */
  ActionOrigin as ActedBy,
  /** @deprecated Use `ActionOutcome`. */
  ActionOutcome as ActOutcome,
  /** @deprecated Use `PlannedBatch`. */
  PlannedBatch as PlannedPiece,
} from './job-selection.js';
export type {
  /** @deprecated Use `SettleResult`. */
  SettleResult as SettleAnswer,
} from './job-store.js';
export type {
  /** @deprecated Use `BulkAction`. */
  BulkAction as BulkAct,
} from './rest/bulk.js';
export type {
  /** @deprecated Use `ActivityResponse`. */
  ActivityResponse as ActivityAnswer,
  /** @deprecated Use `AttentionResponse`. */
  AttentionResponse as AttentionAnswer,
  /** @deprecated Use `BulkOperationResponse`. */
  BulkOperationResponse as BulkOperationAnswer,
  /** @deprecated Use `BulkOperationsResponse`. */
  BulkOperationsResponse as BulkOperationsAnswer,
  /** @deprecated Use `BulkPlanResponse`. */
  BulkPlanResponse as BulkPlanAnswer,
  /** @deprecated Use `CloneResponse`. */
  CloneResponse as CloneAnswer,
  /** @deprecated Use `DeadGroupsResponse`. */
  DeadGroupsResponse as DeadGroupsAnswer,
  /** @deprecated Use `JobActionBody`. */
  JobActionBody as JobActBody,
  /** @deprecated Use `JobActionResponse`. */
  JobActionResponse as JobActAnswer,
  /** @deprecated Use `JobResponse`. */
  JobResponse as JobAnswer,
  /** @deprecated Use `JobsResponse`. */
  JobsResponse as JobsAnswer,
  /** @deprecated Use `LatencyResponse`. */
  LatencyResponse as LatencyAnswer,
  /** @deprecated Use `LeasesResponse`. */
  LeasesResponse as LeasesAnswer,
  /** @deprecated Use `MetaResponse`. */
  MetaResponse as MetaAnswer,
  /** @deprecated Use `OverviewResponse`. */
  OverviewResponse as OverviewAnswer,
  /** @deprecated Use `QueuePauseResponse`. */
  QueuePauseResponse as QueuePauseAnswer,
  /** @deprecated Use `QueueResumeResponse`. */
  QueueResumeResponse as QueueResumeAnswer,
  /** @deprecated Use `RedrivesResponse`. */
  RedrivesResponse as RedrivesAnswer,
  /** @deprecated Use `StorageResponse`. */
  StorageResponse as StorageAnswer,
  /** @deprecated Use `WorkersResponse`. */
  WorkersResponse as WorkersAnswer,
} from './rest/routes.js';
export type {
  /** @deprecated Use `StoreEventData`. */
  StoreEventData as StoreHappening,
} from './store-event.js';
