import type { JobsResponse, PayloadValue } from '@holdfast/contract';

type Row = JobsResponse['rows'][number];

/** A UUID, or a long run of letters and digits such as a ULID or a hash. A prefix such as `cus_` may precede it. */
const LONG_ID = /^([a-z]{1,12}[_-])*([\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|(?=[a-z]*\d)[a-z\d]{14,})…?$/i;
/** A number too long to take in, which is usually an id or an epoch time, or a timestamp. */
const LONG_NUMBER = /^(\d{10,}(\.\d+)?|\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-][\d:]+)?)$/;
const UNINFORMATIVE = /^(|null|true|false|\[redacted\])$/;
const ID_CHARACTERS_SHOWN = 8;

/**
 * Orders each row's payload values for a line that has space for only a few: the match of the search, then those that
 * a person can read and that tell the listed jobs apart, and long ids last.
 */
export function withReadableValuesFirst(rows: readonly Row[]): Row[] {
  const all = rows.flatMap(({ payloadValues = [] }) => payloadValues);
  const lastTexts = new Map(all.map(({ path, text }) => [path, text]));
  const varying = new Set(all.filter(({ path, text }) => lastTexts.get(path) !== text).map(({ path }) => path));
  const rank = ({ path, text, isMatch }: PayloadValue) => {
    if (isMatch) return 0;
    if (LONG_ID.test(text)) return 5;
    if (LONG_NUMBER.test(text)) return 4;
    if (UNINFORMATIVE.test(text)) return 3;
    return varying.has(path) ? 1 : 2;
  };
  return rows.map((row) => ({ ...row, payloadValues: row.payloadValues?.toSorted((a, b) => rank(a) - rank(b)) ?? [] }));
}

/** Cuts a long id after its prefix and first characters. Any other value is returned whole. */
export function shortened(text: string): string {
  const id = LONG_ID.exec(text)?.[2];
  return id === undefined ? text : `${text.slice(0, text.lastIndexOf(id) + ID_CHARACTERS_SHOWN)}…`;
}

/** The last name of a value's path. `id` also gets the name before it, or it would read as the job's own. */
export function labelOf(path: string): string {
  const names = path.split('.').filter((part) => /\D/.test(part));
  return names.slice(names.at(-1) === 'id' ? -2 : -1).join('.');
}
