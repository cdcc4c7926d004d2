export { callFailure, connectionFailure, type DriverErrors, type Phase, reasonOf } from './connection/call-failure.js';
export { StoreCondition } from './connection/connection-health.js';
export { IdleConnections } from './connection/idle-connections.js';
export { PoolSockets } from './connection/pool-sockets.js';
export { inTurnOf, Turns } from './connection/serial-queue.js';
export type { SessionConnection, SessionLink, SessionListener } from './connection/session-link.js';
export { silenceMsOf } from './connection/session-link.js';
export { answeredIn, takenIn } from './connection/timeouts.js';
export type { TlsParameters } from './connection/tls/tls-parameters.js';
export { TlsRequest } from './connection/tls/tls-request.js';
export type { EndRow } from './end-row.js';
export type { CallerTransactions } from './enqueue/caller-transactions.js';
export type { CommitLook } from './enqueue/commit-watch.js';
export { foreignTables } from './foreign-tables.js';
export type {
  NumberedRow,
  RequestRow,
  RowOfWhole,
  TableName,
  TableRow,
  WholeRows,
  WholeTables,
  WindowRow,
} from './moving/movable-rows.js';
export { inUse, MovableSqlStore } from './moving/movable-sql-store.js';
export { MoveFailures } from './moving/move-failures.js';
export type { HeldStore, HeldTarget, MovingDatabase, Reach, StoreLooks, Teller } from './moving/moving-database.js';
export { repeated } from './repeated.js';
export { COUNTS, type Count, DELETE_BATCH_ROWS, STEP_MS, STEP_ROWS, THROUGHPUT_STEPS } from './rows/counts.js';
export { NO_STORE } from './rows/job-ids.js';
export type { ActRow, AttemptRow, RowOfDetail, RowOfExpiry, RowOfJob, RowOfLease } from './rows/job-rows.js';
export type {
  CompletedLease,
  ExtendedLease,
  FailedLease,
  LeaseKey,
  ReleasedLease,
  SettledRow,
  TriedLease,
} from './rows/lease-rows.js';
export type { PauseRow, QueueRow } from './rows/queue-rows.js';
export { DEFAULT_SCHEMA, isOfDatabase } from './schema-name.js';
export { SqlStore } from './sql-store.js';
export type {
  ActedRow,
  ActValues,
  Asked,
  BusyRow,
  ClaimRow,
  DeathRow,
  EventRow,
  HeadRow,
  HolderRow,
  JobPlace,
  KeyRow,
  LocatedRow,
  LookRow,
  MetaRow,
  NameKind,
  NewJobRow,
  NoteRow,
  OverdueRow,
  PieceRow,
  PlacedRow,
  Queries,
  RowOfFound,
  RowOfNote,
  SqlDatabase,
  StatementName,
  Statements,
} from './statements.js';
export {
  type CheckedSqlOptions,
  checkedSqlConnection,
  checkedSqlOptions,
  LOOK_MS_MIN,
  type SqlConnectionOptions,
  type SqlStoreOptions,
  URL_HINT,
} from './store-options.js';
export type { SqlStoreParts } from './store-runtime.js';
