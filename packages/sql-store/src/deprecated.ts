// Released names that have a plainer replacement.

export {
  /** @deprecated Use `SerialQueue`. */
  SerialQueue as Turns,
} from '@holdfast/contract/internal';
export {
  /** @deprecated Use `withRetries`. */
  withRetries as repeated,
} from './connection/call-failure.js';
export {
  /** @deprecated Use `ConnectionHealth`. */
  ConnectionHealth as StoreCondition,
} from './connection/connection-health.js';
export {
  /** @deprecated Use `sessionTimeoutMs`. */
  sessionTimeoutMs as silenceMsOf,
} from './connection/session-link.js';
export {
  /** @deprecated Use `acquireWithTimeout`. */
  acquireWithTimeout as takenIn,
  /** @deprecated Use `withTimeout`. */
  withTimeout as answeredIn,
} from './connection/timeouts.js';
export {
  /** @deprecated Use `serializeInTransaction`. */
  serializeInTransaction as inTurnOf,
} from './connection/transaction-calls.js';
export type {
  /** @deprecated Use `CommitCheck`. */
  CommitCheck as CommitLook,
} from './enqueue/commit-watch.js';
export type {
  /** @deprecated Use `BatchRow`. */
  BatchRow as PieceRow,
  /** @deprecated Use `DueWorkRow`. */
  DueWorkRow as LookRow,
  /** @deprecated Use `OldestEndedRow`. */
  OldestEndedRow as HeadRow,
} from './maintenance/maintenance-statements.js';
export type {
  /** @deprecated Use `ExportRow`. */
  ExportRow as RowOfWhole,
  /** @deprecated Use `TableReader`. */
  TableReader as WholeRows,
  /** @deprecated Use `TableWriter`. */
  TableWriter as WholeTables,
} from './moving/movable-rows.js';
export {
  /** @deprecated Use `storeInUseError`. */
  storeInUseError as inUse,
} from './moving/movable-sql-store.js';
export type {
  /** @deprecated Use `HeartbeatRow`. */
  HeartbeatRow as Teller,
  /** @deprecated Use `LockedStore`. */
  LockedStore as HeldStore,
  /** @deprecated Use `LockedTarget`. */
  LockedTarget as HeldTarget,
  /** @deprecated Use `MoveChecks`. */
  MoveChecks as StoreLooks,
  /** @deprecated Use `StoreCounters`. */
  StoreCounters as Reach,
} from './moving/moving-database.js';
export type {
  /** @deprecated Use `DeadGroupRow`. */
  DeadGroupRow as DeathRow,
  /** @deprecated Use `JobScope`. */
  JobScope as JobPlace,
  /** @deprecated Use `SearchRow`. */
  SearchRow as RowOfFound,
} from './queries/query-statements.js';
export {
  /** @deprecated Use `BATCH_ROWS`. */
  BATCH_ROWS as STEP_ROWS,
  /** @deprecated Use `DELETE_BATCH_ROWS`. */
  DELETE_BATCH_ROWS as FORGOTTEN_ROWS_MAX,
  /** @deprecated Use `THROUGHPUT_STEP_MS`. */
  THROUGHPUT_STEP_MS as STEP_MS,
  /** @deprecated Use `THROUGHPUT_STEPS`. */
  THROUGHPUT_STEPS as STEPS,
} from './rows/counts.js';
export type {
  /** @deprecated Use `EnqueuedRow`. */
  EnqueuedRow as PlacedRow,
  /** @deprecated Use `KeyHolderRow`. */
  KeyHolderRow as HolderRow,
} from './rows/enqueue-rows.js';
export {
  /** @deprecated Use `MISSING_STORE_ID`. */
  MISSING_STORE_ID as NO_STORE,
} from './rows/job-ids.js';
export type {
  /** @deprecated Use `ActionRow`. */
  ActionRow as ActRow,
  /** @deprecated Use `ExpiryRow`. */
  ExpiryRow as RowOfExpiry,
  /** @deprecated Use `JobDetailRow`. */
  JobDetailRow as RowOfDetail,
  /** @deprecated Use `StoredJobRow`. */
  StoredJobRow as RowOfJob,
  /** @deprecated Use `StoredLeaseRow`. */
  StoredLeaseRow as RowOfLease,
} from './rows/job-rows.js';
export type {
  /** @deprecated Use `LeaseLockRow`. */
  LeaseLockRow as TriedLease,
} from './rows/lease-rows.js';
export type {
  /** @deprecated Use `AttemptNoteRow`. */
  AttemptNoteRow as RowOfNote,
} from './rows/note-rows.js';
export {
  /** @deprecated Use `foreignTablesError`. */
  foreignTablesError as foreignTables,
} from './schema-name.js';
export type {
  /** @deprecated Use `StatementSignature`. */
  StatementSignature as Asked,
} from './statement-signature.js';
export type {
  /** @deprecated Use `ActionValues`. */
  ActionValues as ActValues,
  /** @deprecated Use `AffectedRow`. */
  AffectedRow as ActedRow,
  /** @deprecated Use `BusyWorkerRow`. */
  BusyWorkerRow as BusyRow,
} from './statements.js';
export {
  /** @deprecated Use `POLL_INTERVAL_MS_MIN`. */
  POLL_INTERVAL_MS_MIN as LOOK_MS_MIN,
} from './store-options.js';
