import { inSchema } from './sql/schema.js';

/** An SQL statement and its name as a prepared statement. */
export interface Statement {
  readonly name: string;
  readonly text: string;
}

/** Fills the schema into each text, and names the statements. */
export function statementsIn<Name extends string>(
  texts: Readonly<Record<Name, string>>,
  schema: string,
): Readonly<Record<Name, Statement>> {
  const entries = Object.entries<string>(texts).map(([name, text]) => [
    name,
    { name: `${schema}.${name}`, text: inSchema(text, schema) },
  ]);
  return Object.fromEntries(entries) as Record<Name, Statement>;
}
