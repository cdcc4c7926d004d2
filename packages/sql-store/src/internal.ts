// Internal: only for Holdfast's own packages. Any release can change these names.

export { HAS_EXPIRY_SQL, isSupersededSql, withSupersededSql } from './actions/stale-statements.js';
export { isRetried, isServerFull, LockTimeoutError } from './connection/call-failure.js';
export { CallProgress, idleTimeoutMs } from './connection/call-progress.js';
export { ConnectionGate, type GateOptions } from './connection/connection-gate.js';
export { knexResponse, withoutPlugins } from './connection/driver-results.js';
export { Pipeline, type PipelineDriver, together } from './connection/pipeline.js';
export { acquireFromPool, type PoolAccess, type PoolUse } from './connection/pool-exhaustion.js';
export { readTogether } from './connection/read-together.js';
export { checkSeal } from './connection/seal-watch.js';
export { withoutNewTraces } from './connection/tracing.js';
export type { EntrySwap } from './entries/entry-statements.js';
export type { EndedCountsRow, EndedState, MeasuredRow, SizedJobRow } from './maintenance/maintenance-statements.js';
export { SEAL_VERSION, SEALED_WORDS, type SealRow } from './moving/move-seal.js';
export { damagedStoreError } from './opening/damaged-store.js';
export { MIGRATION_TIMEOUT_MS, upgradeOnOpen, withProgress } from './opening/schema-upgrade.js';
export {
  isOptional,
  pendingMigrations,
  recordedVersion,
  type SchemaLocation,
  type SchemaMigration,
} from './opening/schema-versions.js';
export { loggerOf, type StoreLogger } from './opening/store-logger.js';
export { type SqlStoreSource, sqlStoreSource } from './opening/store-source.js';
export { waitForDatabase } from './opening/wait-for-database.js';
export {
  type BatchReads,
  type DueRow,
  type LastAttemptRow,
  type SizedRow,
  SMALL_PAYLOAD_BYTES_MAX,
} from './queries/batch-reads.js';
export type { DeathsPage, EndedJobRow, WholeGroupRow } from './queries/query-statements.js';
export { OLDEST_SEARCH, RARE_NAME_JOBS_MAX } from './queries/query-statements.js';
export type { Sieve, TextSieve } from './queries/sieve.js';
export { LOST_QUEUE } from './queue-registry.js';
export { readOnlyView } from './read-only-view.js';
export { byNumber } from './rows/by-number.js';
export { callerRows } from './rows/caller-rows.js';
export { ATTEMPTS_KEPT } from './rows/counts.js';
export { DEBOUNCED } from './rows/debounced.js';
export type { EndedHolderColumns, NewGroup } from './rows/enqueue-rows.js';
export { attemptLimitSql, attemptsSinceSql, entryBytesSql, factColumnsSql, factExpressions } from './rows/job-facts.js';
export type { ConcurrencyLimits, TurnLimits } from './rows/limit-rows.js';
export { markOf, withMark, withMarkSql, withoutMark, withoutMarkSql } from './rows/marks.js';
export type { IdlePollRow } from './statements.js';
export { readSqlOptions, SQL_OPTION_KINDS } from './store-options.js';
