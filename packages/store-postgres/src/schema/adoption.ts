import { StoreOpenError } from '@holdfast/contract';
import type { StoreLogger } from '@holdfast/sql-store/internal';
import type { Database } from '../connection/database.js';
import { inSchema } from '../sql/schema.js';
import { PROTECT_IDS } from '../statements/id-protection.js';
import { ADOPT } from '../statements/plans.js';
import { ADVANCE_SEQUENCES, COPY_FACTS, LAGGING_SEQUENCES, LOCK_SEQUENCES } from '../statements/sequences.js';
import { longTransaction } from './migrator.js';

export interface Adoption {
  readonly schema: string;
  readonly logger: StoreLogger;
  readonly hasIdProtection: boolean;
  readonly systemId: string | null;
  /** Whether this process already has the store open. */
  readonly isOpen: boolean;
}

interface CopyFacts {
  readonly is_moved: boolean;
  readonly is_reset: boolean;
}

interface LaggingSequence {
  readonly name: string;
  readonly may_set: boolean;
}

/**
 * Makes a store usable whose rows may have been copied from another server, even without its sequences, as logical
 * replication does. It changes nothing in any other store.
 * @throws StoreOpenError if this role cannot advance a sequence that is behind its rows; a plain error if `isOpen`
 */
export async function adoptStore(database: Database, adoption: Adoption): Promise<void> {
  const { schema, logger, hasIdProtection, systemId, isOpen } = adoption;
  const [facts] = hasIdProtection
    ? await database.run<CopyFacts>({ text: inSchema(COPY_FACTS, schema) }, [systemId, isOpen])
    : [];
  // This comes first, because the following statements erase the evidence of a copy.
  const isCopy = facts !== undefined && (facts.is_moved || facts.is_reset);
  if (isCopy) await skipToClock(database, schema);
  await database.run({ text: inSchema(ADOPT, schema) }, [systemId]);

  const lagging = await laggingSequences(database, schema);
  if (lagging.length === 0 && !facts?.is_reset) return;
  if (facts === undefined || lagging.some(({ may_set }) => !may_set)) {
    const problem = problemOf(lagging);
    throw isOpen ? new Error(`The database was replaced: ${problem}`) : new StoreOpenError(database.location, problem);
  }
  if (!isCopy) await skipToClock(database, schema);
  await skipPastRows(database, schema);
  logger.warn(`The tables of schema ${schema} were copied without their sequences, so the store has skipped ids.`);
}

/**
 * Advances the counters as after a failover, and every sequence that is still behind its rows.
 * @throws StoreOpenError if this role cannot advance one of those
 */
export async function skipIds(database: Database, schema: string): Promise<void> {
  await skipToClock(database, schema);
  await skipPastRows(database, schema);
  await requireCurrentSequences(database, schema);
}

/** @throws StoreOpenError if a sequence is behind its rows */
export async function requireCurrentSequences(database: Database, schema: string): Promise<void> {
  const lagging = await laggingSequences(database, schema);
  if (lagging.length > 0) throw new StoreOpenError(database.location, problemOf(lagging));
}

/** Covers the ids and tokens of deleted jobs too, and needs no privilege beyond those of an enqueue. */
function skipToClock(database: Database, schema: string): Promise<unknown> {
  return database.run({ text: inSchema(PROTECT_IDS, schema) }, [true]);
}

function skipPastRows(database: Database, schema: string): Promise<void> {
  return longTransaction(database, async (queries) => {
    await queries.run({ text: inSchema(LOCK_SEQUENCES, schema) });
    await queries.run({ text: inSchema(ADVANCE_SEQUENCES, schema) });
  });
}

function laggingSequences(database: Database, schema: string): Promise<LaggingSequence[]> {
  return database.run({ text: inSchema(LAGGING_SEQUENCES, schema) });
}

function problemOf(lagging: readonly LaggingSequence[]): string {
  return (
    `the store's sequences (${lagging.map(({ name }) => name).join(', ')}) are behind its rows, as after logical ` +
    "replication. To advance them, run `holdfast skip-ids` with the URL of a role that owns the store's tables."
  );
}
