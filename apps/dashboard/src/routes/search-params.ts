/** Returns a query string with some parameters changed. `undefined` or `''` removes a parameter. */
export function withParams(search: string, changes: Readonly<Record<string, string | undefined>>): string {
  const params = new URLSearchParams(search);
  for (const [name, value] of Object.entries(changes)) {
    if (value === undefined || value === '') params.delete(name);
    else params.set(name, value);
  }
  const text = params.toString();
  return text === '' ? '' : `?${text}`;
}

/** Returns a query parameter, or `undefined` if it is missing or empty. */
export function paramOf(search: string, name: string): string | undefined {
  return new URLSearchParams(search).get(name) || undefined;
}
