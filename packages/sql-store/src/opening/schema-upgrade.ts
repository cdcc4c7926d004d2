import { StoreFailedError, StoreOpenError } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import { isOptional, type SchemaLocation, type SchemaMigration } from './schema-versions.js';
import type { StoreLogger } from './store-logger.js';

/** Replaces `callTimeoutMs` for a migration, and for the wait for another process's migration. */
export const MIGRATION_TIMEOUT_MS = 24 * 3_600_000;
const PROGRESS_INTERVAL_MS = 10_000;

interface SchemaUpgrade {
  readonly missing: readonly SchemaMigration[];
  /** The name of the function with which users run migrations. */
  readonly command: string;
  run(): Promise<unknown>;
}

/**
 * Runs the missing migrations of a store that is opening. If all are optional, it warns instead of failing.
 * @throws StoreOpenError if a required migration is missing and `migrate` is false; any error of `run`
 */
export async function upgradeOnOpen(
  { schema, location, migrate, logger }: SchemaLocation & { readonly migrate: boolean; readonly logger: StoreLogger },
  { missing, command, run }: SchemaUpgrade,
): Promise<void> {
  if (missing.length === 0) return;
  const lacks = `${schema} lacks migrations (${missing.map(({ version }) => version).join(', ')})`;
  if (!missing.every(isOptional)) {
    const advice = `Run ${command} first, or check the schema option.`;
    if (!migrate) throw new StoreOpenError(location, `schema ${lacks}, and the migrate option is false. ${advice}`);
    await run();
    return;
  }
  const effects = missing.map(({ ifSkipped }) => ifSkipped).join(' ');
  const warning = `Schema ${lacks}, but can be used. ${effects} Run ${command} as a user who can alter the tables.`;
  if (!migrate) return logger.warn(warning);
  await run().catch((error: unknown) => {
    if (!(error instanceof StoreFailedError)) throw error;
    logger.warn(`${warning} This process tried and failed: ${error.detail}`);
  });
}

/**
 * Logs the progress of `work`, which takes the migration lock and then calls `starting` before each migration. A slow
 * upgrade is reported as a warning, so that it is visible without a logger.
 */
export async function withProgress<Result>(
  schema: string,
  logger: StoreLogger,
  work: (starting: (migration: SchemaMigration) => void) => Promise<Result>,
): Promise<Result> {
  const startedAtMs = realTime.monotonicMs();
  const elapsed = () => `${((realTime.monotonicMs() - startedAtMs) / 1000).toFixed(1)} s`;
  let activity = `waiting for another process to migrate schema ${schema}`;
  let reached = 0;
  let isNew = false;
  const timer = realTime.setInterval(() => logger.warn(`Still ${activity} after ${elapsed()}.`), PROGRESS_INTERVAL_MS);
  try {
    const result = await work(({ version, what }) => {
      // After a lock conflict, `work` starts again from its first migration.
      if (version <= reached) return;
      reached = version;
      isNew ||= version === 1;
      const target = `schema ${schema} to version ${version} (${what})`;
      activity = `migrating ${target}`;
      if (!isNew) logger.log(`Migrating ${target}.`);
    });
    if (reached > 0) logger.log(`${isNew ? 'Created' : 'Migrated'} schema ${schema} in ${elapsed()}.`);
    return result;
  } finally {
    realTime.clearInterval(timer);
  }
}
