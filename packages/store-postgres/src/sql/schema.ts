/** A schema name can be a reserved word. It was validated, so it needs no escaping. */
export function quoted(schema: string): string {
  return `"${schema}"`;
}

/** Replaces the `hf.` in table names such as `hf.job` with the schema. User values are always bound, never inlined. */
export function inSchema(text: string, schema: string): string {
  return text.replace(/\bhf\./g, `${quoted(schema)}.`);
}
