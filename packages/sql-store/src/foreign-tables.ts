import { StoreOpenError } from '@holdfast/contract';

/** The error for a schema in which other objects use the store's table names. */
export function foreignTablesError(location: string, schema: string, names: readonly string[]): StoreOpenError {
  const problem = `schema ${schema} already contains objects with names that the store needs: ${names.join(', ')}.`;
  return new StoreOpenError(location, `${problem} Set the schema option to a dedicated schema. Nothing was changed.`);
}
