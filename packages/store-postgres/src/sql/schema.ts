/** It may be a reserved word. The name was checked, so there is nothing to escape. */
export function quoted(schema: string): string {
  return `"${schema}"`;
}

/** Tables are written as `hf.job`. Nothing else is ever put into a text: all values are bound. */
export function inSchema(text: string, schema: string): string {
  return text.replace(/\bhf\./g, `${quoted(schema)}.`);
}
