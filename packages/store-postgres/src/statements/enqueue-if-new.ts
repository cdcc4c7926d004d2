import { NOW } from '../sql/fragments.js';
import { ENQUEUE_COLUMNS, enqueueText } from './enqueue.js';
import { OVERWRITE_REQUEST } from './keys-and-requests.js';

/**
 * Tries to lock names, and leaves the result for `ENQUEUE_IF_NEW`. That statement cannot take the locks itself, because
 * its snapshot would be older than they are. $1 and $3 namespaces, $2 and $4 their names.
 */
export const TRY_LOCK_ALL = `
select set_config('holdfast.locked', bool_and(pg_try_advisory_xact_lock(h))::text, true) from (
  select hashtextextended(unnest($2::text[]), $1::int8) as h
  union all select hashtextextended(unnest($4::text[]), $3::int8)) x`;

/** The parameters that follow the columns of the jobs. */
const [IDS, FINGERPRINTS, FIRSTS, COUNTS, QUEUES, KEYS, KEPT_MS, ID_PREFIX] = [
  'text[]',
  'text[]',
  'int4[]',
  'int4[]',
  'int4[]',
  'text[]',
  'int8',
  'text',
].map((type, index) => `$${ENQUEUE_COLUMNS.length + index + 1}::${type}`);

/** Returns a row for each holder and each open window of the dedupe keys in these two arrays. */
export function keysInUse(queueIds: string, keys: string): string {
  return `select from unnest(${queueIds}, ${keys}) as u(queue_id, key) cross join lateral (
    select null::int8 as until_ms from hf.key_holder where queue_id = u.queue_id and key = u.key
    union all select until_ms from hf.key_window where queue_id = u.queue_id and key = u.key offset 0) k
  where k.until_ms is null or k.until_ms > (select at_ms from moment)`;
}

/** `offset 0` forces a lookup for each id and key. */
const ARE_NEW = `current_setting('holdfast.locked')::boolean and not exists (
  select from unnest(${IDS}) as u(id) cross join lateral (select at_ms from hf.request where id = u.id offset 0) r
  where r.at_ms > (select at_ms from moment) - ${KEPT_MS}
  union all ${keysInUse(QUEUES!, KEYS!)})`;

/** Eleven digits in base 36 hold every safe integer. */
const DIGITS = Array.from(
  { length: 11 },
  (_, index) =>
    `substr('0123456789abcdefghijklmnopqrstuvwxyz', (n.number / ${36n ** BigInt(10 - index)} % 36)::int4 + 1, 1)`,
);

/** The result of the new job `n`, as JSON. */
export function resultText(idPrefix: string): string {
  return `format('{"id":"%s%s","state":"%s","outcome":"created"}', ${idPrefix}, ltrim(concat(${DIGITS}), '0'),
  case when n.run_at_ms > n.at_ms then 'scheduled' else 'ready' end)`;
}

/** Each request takes a slice of one array, because a join would compare every request with every job. */
const KEEP_REQUESTS = `
kept as (
  insert into hf.request (id, fingerprint, at_ms, jobs, answer)
  select r.id, r.fingerprint, ${NOW}, r.jobs, '[' || array_to_string(a.results[r.first + 1 : r.first + r.jobs], ',') || ']'
  from (select array_agg(${resultText(ID_PREFIX!)} order by n.ord) as results from numbered n having count(*) > 0) a
  cross join unnest(${IDS}, ${FINGERPRINTS}, ${FIRSTS}, ${COUNTS}) as r(id, fingerprint, first, jobs)
  ${OVERWRITE_REQUEST}),`;

/** Stores jobs and records their requests, unless a lock was taken or a request id or dedupe key is in use. */
export const ENQUEUE_IF_NEW = enqueueText(true, { condition: ARE_NEW, moreWrites: KEEP_REQUESTS });
