/** A schema name can be a reserved word. It was validated, so it needs no escaping. */
export function quoted(schema: string): string {
  return `"${schema}"`;
}

/** Replaces the `hf.` in table names such as `hf.job` with the schema. User values are always bound, never inlined. */
export function inSchema(text: string, schema: string): string {
  return text.replace(/\bhf\./g, `${quoted(schema)}.`);
}

/** An SQL statement and its name as a prepared statement. */
export interface Statement {
  readonly name: string;
  readonly text: string;
}

/**
 * Fills the schema into each text, and names the statements.
 * @param variant keeps the names of different texts apart, because stores can share a pool
 */
export function statementsIn<Name extends string>(
  texts: Readonly<Record<Name, string>>,
  schema: string,
  variant = '',
): Readonly<Record<Name, Statement>> {
  const entries = Object.entries<string>(texts).map(([name, text]) => [
    name,
    { name: `${schema}${variant}.${name}`, text: inSchema(text, schema) },
  ]);
  return Object.fromEntries(entries) as Record<Name, Statement>;
}
