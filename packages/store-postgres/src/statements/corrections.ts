import { MOMENT, NOW, STILL_OPEN } from '../sql/fragments.js';

/** Deletes the corrections of the jobs in an array. A locked one is being deleted by an application's transaction. */
export function dropCorrections(numbers: string): string {
  return `dropped as (
  delete from hf.key_check where id = any(array(
    select id from hf.key_check where number = any(${numbers}) for update skip locked)))`;
}

/** $1 queues, $2 keys, $3 job numbers, $4 tokens, $5 corrections. */
export const ADD_CORRECTIONS = `
with ${MOMENT},
added as (
  insert into hf.key_check (queue_id, key, number, token, correction, called_at_ms)
  select g.*, ${NOW} from unnest($1::int4[], $2::text[], $3::int8[], $4::int8[], $5::text[]) g where ${STILL_OPEN}
  returning number),
${dropCorrections('array(select number from added)')}
select number from added`;

/** The corrections of jobs that are not leased. The subquery forces a lookup for each. */
export const DUE_CORRECTIONS = `hf.key_check c
  where c.number is not null and (select token from hf.lease where number = c.number) is null`;

/** $1 the limit. */
export const CORRECTED_JOBS = `
select distinct on (number) number, queue_id, key from ${DUE_CORRECTIONS} order by number limit $1::int8`;

/** $1 job number. */
export const LATEST_CORRECTION = `
select correction, called_at_ms, hf.now_ms() as at_ms,
  (select true from hf.attempt where number = c.number and token = c.token) is true as has_attempt
from (select * from hf.key_check where number = $1::int8 offset 0) c order by id desc limit 1`;

/** $1 job number. */
export const DELETE_CORRECTIONS = 'delete from hf.key_check where number = $1::int8';

/** The condition of a statement that ends the leases of the jobs $1. It is evaluated once, before any row is locked. */
export function unlessCorrected(parameter: string): string {
  const corrected = 'select true from hf.key_check where number = any($1::int8[]) limit 1';
  return `not (${parameter}::boolean and (${corrected}) is true)`;
}
