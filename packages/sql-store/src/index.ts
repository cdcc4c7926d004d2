export {
  callFailure,
  connectionFailure,
  type DriverErrors,
  type Phase,
  withRetries,
} from './connection/call-failure.js';
export { ConnectionHealth } from './connection/connection-health.js';
export { IdleConnections } from './connection/idle-connections.js';
export { PoolSockets } from './connection/pool-sockets.js';
export {
  type SessionConnection,
  type SessionLink,
  type SessionListener,
  sessionTimeoutMs,
} from './connection/session-link.js';
export { withTimeout } from './connection/timeouts.js';
export type { TlsParameters } from './connection/tls/tls-parameters.js';
export { TlsRequest } from './connection/tls/tls-request.js';
export { serializeInTransaction } from './connection/transaction-calls.js';
export type { DecidedRow, DecisionRow } from './decisions/decision-statements.js';
export type { CallerTransactions } from './enqueue/caller-transactions.js';
export type { CommitCheck } from './enqueue/commit-watch.js';
export { withFakeTicksRunning } from './jest/with-fake-ticks.js';
export { inClaimOrder } from './leases/queue-heads.js';
export type { BatchRow, DueWorkRow, OldestEndedRow, OverdueRow } from './maintenance/maintenance-statements.js';
export type {
  ExportRow,
  NumberedRow,
  RequestRow,
  TableName,
  TableReader,
  TableRow,
  TableWriter,
  WindowRow,
} from './moving/movable-rows.js';
export { MovableSqlStore, storeInUseError } from './moving/movable-sql-store.js';
export { MoveFailures } from './moving/move-failures.js';
export type {
  HeartbeatRow,
  LockedSource,
  LockedStore,
  LockedTarget,
  MoveChecks,
  MovingDatabase,
  StoreCounters,
} from './moving/moving-database.js';
export type { DeadGroupRow, JobScope, SearchRow } from './queries/query-statements.js';
export { resultIn } from './rows/columns.js';
export { BATCH_ROWS, COUNTS, type Count, DELETE_BATCH_ROWS, THROUGHPUT_STEP_MS } from './rows/counts.js';
export type { EnqueuedRow, KeyHolderRow, KeyRow, NewJobRow } from './rows/enqueue-rows.js';
export {
  type EntryKeyRow,
  type EntryPageRow,
  type EntryRow,
  type KeyRange,
  type NewEntryRow,
  newVersion,
  type StripeRow,
} from './rows/entry-rows.js';
export { MISSING_STORE_ID } from './rows/job-ids.js';
export type {
  ActionRow,
  AttemptRow,
  EndRow,
  ExpiryRow,
  JobDetailRow,
  StoredJobRow,
  StoredLeaseRow,
} from './rows/job-rows.js';
export type {
  CompletedLease,
  ExtendedLease,
  FailedLease,
  LeaseKey,
  LeaseLockRow,
  ReleasedLease,
  SettledRow,
} from './rows/lease-rows.js';
export {
  type GroupCountRow,
  type GroupFactsRow,
  type GroupHeadRow,
  type GroupRequest,
  LANE_DUE,
  LANE_OPEN,
  type LaneJobRow,
  type LaneJobsRequest,
  type LaneKey,
  type LanePageRequest,
  type LaneQueueRow,
  type LaneRow,
  type LeaseCountRow,
  type LeasesRequest,
  type NamedGroup,
  type ScopeRow,
  type TurnsRow,
  type WokenRow,
} from './rows/limit-rows.js';
export type { AttemptNoteRow, NoteRow } from './rows/note-rows.js';
export type { PauseRow, QueueHeadRow, QueueRow } from './rows/queue-rows.js';
export { isSuspended, NEVER_MS, NO_ATTEMPT, runAtOf, type SuspensionColumns, startColumns } from './rows/suspension.js';
export { DEFAULT_SCHEMA, foreignTablesError, isSystemSchema } from './schema-name.js';
export { SqlStore } from './sql-store.js';
export type { StatementSignature } from './statement-signature.js';
export type {
  ActionValues,
  AffectedRow,
  BusyWorkerRow,
  ClaimRow,
  DeferredRow,
  EventRow,
  LocatedRow,
  MetaRow,
  NameKind,
  Queries,
  SqlDatabase,
  StatementName,
  Statements,
  TransactionOptions,
} from './statements.js';
export {
  type CheckedSqlOptions,
  checkedSqlConnection,
  checkedSqlOptions,
  POLL_INTERVAL_MS_MIN,
  type SqlConnectionOptions,
  type SqlStoreOptions,
  URL_HINT,
} from './store-options.js';
export type { SqlStoreParts } from './store-parts.js';
