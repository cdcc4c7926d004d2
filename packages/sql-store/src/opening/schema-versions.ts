import { StoreOpenError } from '@holdfast/contract';
import { SEAL_VERSION } from '../moving/move-seal.js';

/** What the migrations of all dialects have in common. */
export interface SchemaMigration {
  readonly version: number;
  readonly what: string;
  /** Every release that could use the schema before this migration can still use it afterwards. */
  readonly additive?: true;
  /** Makes the migration optional: a store that cannot run it opens anyway, and warns with this sentence. */
  readonly ifSkipped?: string;
}

/** Names a schema in messages. */
export interface SchemaLocation {
  readonly schema: string;
  readonly location: string;
}

/**
 * The `version` of a migration's row. Every release rejects a schema whose highest version it does not know, so an
 * additive migration is recorded with its version negated. The highest version is then the oldest that can use the
 * schema. A new column would be ignored by released code, and a new table would need new grants.
 */
export function recordedVersion({ version, additive }: SchemaMigration): number {
  return additive ? -version : version;
}

/**
 * Returns the known migrations that the rows of the `migration` table do not record.
 * @throws StoreOpenError if the schema has an unknown migration that is not additive
 */
export function pendingMigrations<Migration extends SchemaMigration>(
  known: readonly Migration[],
  rows: readonly { readonly version: number }[],
  { schema, location }: SchemaLocation,
): Migration[] {
  const required = Math.max(0, ...rows.map(({ version }) => version).filter((version) => version !== SEAL_VERSION));
  const supported = known.at(-1)?.version ?? 0;
  if (required > supported) {
    const problem = `schema ${schema} requires version ${required}, but this package only supports up to ${supported}.`;
    throw new StoreOpenError(
      location,
      `${problem} Upgrade the package, or use a different schema. Nothing was changed.`,
    );
  }
  return known.filter(({ version }) => !rows.some((row) => Math.abs(row.version) === version));
}

export function isOptional({ ifSkipped }: SchemaMigration): boolean {
  return ifSkipped !== undefined;
}
