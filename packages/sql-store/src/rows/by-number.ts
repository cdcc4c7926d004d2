/** Groups rows by their job, and keeps their order. */
export function byNumber<Row extends { readonly number: number }>(rows: readonly Row[]): ReadonlyMap<number, Row[]> {
  const found = new Map<number, Row[]>();
  for (const row of rows) {
    const known = found.get(row.number);
    if (known === undefined) found.set(row.number, [row]);
    else known.push(row);
  }
  return found;
}
