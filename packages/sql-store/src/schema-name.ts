import { StoreOpenError } from '@holdfast/contract';

export const DEFAULT_SCHEMA = 'holdfast';

/** These names need no escaping, so they can be interpolated into SQL. */
const SCHEMA = /^[a-z_][a-z0-9_]{0,40}$/;

/** System schemas are rejected: some of the store's errors advise dropping the schema. */
const SYSTEM_SCHEMA = /^(information_schema|mysql|performance_schema|sys|pg_.*)$/;

export function isSystemSchema(schema: string): boolean {
  return SYSTEM_SCHEMA.test(schema);
}

export function isSchemaName(schema: unknown): schema is string {
  return typeof schema === 'string' && SCHEMA.test(schema);
}

/** The error for a schema in which other objects use the store's table names. */
export function foreignTablesError(location: string, schema: string, names: readonly string[]): StoreOpenError {
  const problem = `schema ${schema} already contains objects with names that the store needs: ${names.join(', ')}.`;
  return new StoreOpenError(location, `${problem} Set the schema option to a dedicated schema. Nothing was changed.`);
}
