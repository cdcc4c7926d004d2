import { StoreOpenError } from '@holdfast/contract';
import type { SchemaLocation } from './schema-versions.js';

const CAUSES = {
  dropped: "A schema tool may have done this: make it ignore the store's tables.",
  truncated: "The cleanup of a test may have done this: make it skip the store's tables.",
} as const;

/**
 * The error for a store whose tables were changed from outside.
 * @param reset how to remove the rest of the store
 * @param names the affected tables, unless all are
 */
export function damagedStoreError(
  { schema, location }: SchemaLocation,
  damage: keyof typeof CAUSES,
  reset: string,
  names?: readonly string[],
): StoreOpenError {
  const tables = `the store's tables in schema ${schema}${names ? ` (${names.join(', ')})` : ''}`;
  return new StoreOpenError(
    location,
    `${tables} were ${damage}. ${CAUSES[damage]} To get the jobs back, restore a backup. ` +
      `To start afresh, set the schema option to a new name, or ${reset}. Nothing was changed.`,
  );
}
