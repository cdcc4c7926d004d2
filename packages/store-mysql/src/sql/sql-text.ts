/** A value that can be bound. Numbers must be safe integers. */
export type SqlValue = string | number | boolean | null | Uint8Array;

/** An SQL fragment with the values of its `?` placeholders. In table names, `hf.` stands for the store's schema. */
export class SqlText {
  readonly text: string;
  readonly values: readonly SqlValue[];

  constructor(text: string, values: readonly SqlValue[] = []) {
    this.text = text;
    this.values = values;
  }
}

/** Builds an `SqlText`. Interpolated values and lists are bound as parameters, and fragments are inlined. */
export function sql(
  parts: TemplateStringsArray,
  ...holes: readonly (SqlValue | SqlText | readonly SqlValue[])[]
): SqlText {
  const fragments = holes.map(fragmentOf);
  const text = parts.map((part, index) => part + (fragments[index]?.text ?? '')).join('');
  return new SqlText(
    text,
    fragments.flatMap(({ values }) => values),
  );
}

export function joined(fragments: readonly SqlText[], between: string): SqlText {
  return new SqlText(
    fragments.map(({ text }) => text).join(between),
    fragments.flatMap(({ values }) => values),
  );
}

/** A `limit` clause, inlined because not every server accepts a bound limit. The value must be an integer. */
export function atMost(limit: number): SqlText {
  return new SqlText(`limit ${limit}`);
}

/** The approximate size of a statement, before its values are escaped. */
export function bytesOf({ text, values }: SqlText): number {
  return values.reduce<number>((sum, value) => sum + sizeOf(value), text.length);
}

export function sizeOf(value: SqlValue): number {
  return typeof value === 'string' || value instanceof Uint8Array ? value.length : 8;
}

function fragmentOf(hole: SqlValue | SqlText | readonly SqlValue[]): SqlText {
  if (hole instanceof SqlText) return hole;
  if (Array.isArray(hole)) return new SqlText(hole.map(() => '?').join(', '), hole);
  return new SqlText('?', [hole as SqlValue]);
}
