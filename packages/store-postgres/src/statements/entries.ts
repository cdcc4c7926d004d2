import { STORE_LIMITS } from '@holdfast/contract/internal';
import { MOMENT, NOW, STILL_OPEN } from '../sql/fragments.js';
import { NAMESPACE_BY_DUE_TIME } from '../sql/index-keys.js';

/** Joins the entry of each row of `g`. `offset 0` forces an index lookup for each, whatever the statistics. */
function entryOf(namespace: string): string {
  return `cross join lateral (
    select ctid, * from hf.entry where namespace = ${namespace} and entry_key = g.entry_key offset 0) e`;
}

/**
 * Returns a row for each match, or one row with a null key if there is none. Values beyond the page's size limit are
 * null, and are never read from TOAST storage.
 * @param summary expressions that every row repeats, by column name
 */
function page(matches: string, order: string, summary: Readonly<Record<string, string>> = {}): string {
  const columns = Object.entries({ at_ms: 'at_ms', ...summary });
  return `
with ${MOMENT}, summary as materialized (
  select ${columns.map(([name, value]) => `${value} as ${name}`).join(', ')} from moment)
select ${columns.map(([name]) => `s.${name}`).join(', ')}, x.entry_key, x.version, x.due_at_ms, x.job_numbers,
  case when sum(x.value_size) over (order by ${order} rows unbounded preceding) <= ${STORE_LIMITS.entryPageBytesMax}
    then x.value end as value
from summary s left join (${matches}) x on true order by ${order}`;
}

/** $1 namespace, $2 keys. */
export const ENTRIES_BY_KEY = page(
  `select e.*, g.ord from unnest($2::text[]) with ordinality as g(entry_key, ord) ${entryOf('$1')}`,
  'ord',
);

/** $1 namespace, $2 and $3 the range, $4 limit, $5 and $6 the range to count or nulls. */
function entriesInRange(order: string): string {
  const between = (from: string, before: string) =>
    `from hf.entry where namespace = $1 and entry_key >= ${from} and entry_key < ${before}`;
  return page(`select * ${between('$2', '$3')} order by ${order} limit $4`, order, {
    total: `case when $5::text is not null then (select count(*) ${between('$5', '$6')}) end`,
  });
}

export const ENTRIES_ASCENDING = entriesInRange('entry_key');
export const ENTRIES_DESCENDING = entriesInRange('entry_key desc');

const BY_DUE_TIME = `from hf.entry where ${NAMESPACE_BY_DUE_TIME} = $1`;

/** $1 namespace, $2 limit. */
export const DUE_ENTRIES = page(
  `select * ${BY_DUE_TIME} and due_at_ms <= ${NOW} order by due_at_ms, entry_key limit $2`,
  'due_at_ms, entry_key',
  { next_due_at_ms: `(select due_at_ms ${BY_DUE_TIME} and due_at_ms > ${NOW} order by due_at_ms limit 1)` },
);

/** $1 namespaces, $2 stripes. `where false` locks an existing row without writing a new version of it. */
export const LOCK_STRIPES = `
insert into hf.entry_stripe (namespace, stripe, commits) select *, 0 from unnest($1::text[], $2::int4[])
on conflict (namespace, stripe) do update set commits = 0 where false`;

/** $1 namespaces, $2 keys. */
export const ENTRY_VERSIONS = `
select g.ord - 1 as position, e.version
from unnest($1::text[], $2::text[]) with ordinality as g(namespace, entry_key, ord) ${entryOf('g.namespace')}`;

export const ENTRY_COLUMNS = [
  'namespace',
  'entry_key',
  'value',
  'value_size',
  'version',
  'due_at_ms',
  'job_numbers',
] as const;

const COLUMNS = ENTRY_COLUMNS.join(', ');
const ARRAYS = '$1::text[], $2::text[], $3::text[], $4::int4[], $5::text[], $6::int8[], $7::text[]';

/**
 * $1 to $7 the `ENTRY_COLUMNS` to write, $8 which of them must be new, $9 and $10 the entries to delete, $11 and $12
 * the stripes.
 */
export const WRITE_ENTRIES = `
with given as (select * from unnest(${ARRAYS}, $8::boolean[]) as g(${COLUMNS}, is_new)),
created as (
  insert into hf.entry (${COLUMNS}) select ${COLUMNS} from given where is_new on conflict do nothing returning 1),
put as (
  insert into hf.entry (${COLUMNS}) select ${COLUMNS} from given where not is_new
  on conflict (namespace, entry_key) do update set value = excluded.value, value_size = excluded.value_size,
    version = excluded.version, due_at_ms = excluded.due_at_ms, job_numbers = excluded.job_numbers),
gone as (
  delete from hf.entry where ctid = any(array(
    select e.ctid from unnest($9::text[], $10::text[]) as g(namespace, entry_key) ${entryOf('g.namespace')}))),
counted as (
  insert into hf.entry_stripe as s (namespace, stripe, commits) select *, 1 from unnest($11::text[], $12::int4[])
  on conflict (namespace, stripe) do update set commits = s.commits + 1)
select count(*) < (select count(*) from given where is_new) as is_conflict from created`;

/** $1 to $7 the `ENTRY_COLUMNS` of one entry. */
export const RESERVE_ENTRY = `
insert into hf.entry (${COLUMNS}) select * from unnest(${ARRAYS}) where ${STILL_OPEN}
on conflict do nothing returning entry_key`;

/** $1 to $7 the `ENTRY_COLUMNS`. It returns a row unless the transaction has ended. */
export const CREATE_ENTRIES = `
with given as (select * from unnest(${ARRAYS}) with ordinality as g(${COLUMNS}, ord) where ${STILL_OPEN}),
reserved as (
  update hf.entry set job_numbers = ($7::text[])[1]
  where namespace = ($1::text[])[1] and entry_key = ($2::text[])[1] and exists (select from given where ord = 1 and job_numbers <> '')),
created as (insert into hf.entry (${COLUMNS}) select ${COLUMNS} from given where ord > 1)
insert into hf.entry_ledger (namespace) select distinct namespace from given returning namespace`;

export const ENTRY_COMMITS = `
select namespace, sum(commits)::int8 as commits from (
  select namespace, commits from hf.entry_stripe union all select namespace, 1 from hf.entry_ledger) c
where namespace = any($1::text[]) group by 1`;
