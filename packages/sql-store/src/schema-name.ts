export const DEFAULT_SCHEMA = 'holdfast';

/** These names need no escaping, so they can be interpolated into SQL. */
const SCHEMA = /^[a-z_][a-z0-9_]{0,40}$/;

/** System schemas are rejected: some of the store's errors advise dropping the schema. */
const OF_DATABASE = /^(information_schema|mysql|performance_schema|sys|pg_.*)$/;

export function isOfDatabase(schema: string): boolean {
  return OF_DATABASE.test(schema);
}

export function isSchemaName(schema: unknown): schema is string {
  return typeof schema === 'string' && SCHEMA.test(schema);
}
