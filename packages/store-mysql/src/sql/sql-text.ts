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
  const values: SqlValue[] = [];
  const text = parts.reduce((before, part, index) => before + bind(holes[index - 1]!, values) + part);
  return new SqlText(text, values);
}

/** Like `sql`, it binds the items that are values and inlines those that are fragments. */
export function joined(items: readonly (SqlValue | SqlText)[], between: string): SqlText {
  const values: SqlValue[] = [];
  return new SqlText(items.map((item) => bind(item, values)).join(between), values);
}

/** A `limit` clause, inlined because not every server accepts a bound limit. The value must be an integer. */
export function atMost(limit: number): SqlText {
  return new SqlText(`limit ${limit}`);
}

/** The approximate size of a statement, before its values are escaped. */
export function bytesOf({ text, values }: SqlText): number {
  return values.reduce<number>((sum, value) => sum + sizeOf(value), text.length);
}

export function sizeOf(value: SqlValue | SqlText): number {
  if (value instanceof SqlText) return bytesOf(value);
  return typeof value === 'string' || value instanceof Uint8Array ? value.length : 8;
}

/** Appends the values of `hole` to `values` and returns its text. Collecting them with `flatMap` is much slower. */
function bind(hole: SqlValue | SqlText | readonly SqlValue[], values: SqlValue[]): string {
  if (Array.isArray(hole)) return hole.map((value) => bind(value, values)).join(', ');
  if (hole instanceof SqlText) {
    for (const value of hole.values) values.push(value);
    return hole.text;
  }
  values.push(hole as SqlValue);
  return '?';
}
