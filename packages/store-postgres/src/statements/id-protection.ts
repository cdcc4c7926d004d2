import { LOST_QUEUE } from '@holdfast/sql-store/internal';

/** Advances the counters if the database is a new incarnation, or if $1 is true. */
export const PROTECT_IDS = 'select hf.protect_ids(forced) as incarnation from (select $1::boolean as forced) given';

export const SINCE_SKIP = `
select (extract(epoch from clock_timestamp()) * 1000)::int8 - pg_sequence_last_value('hf.last_skip_ms') as elapsed_ms`;

/** Always true. As a subquery, it is evaluated at most once in a statement. */
export const IDS_ARE_PROTECTED = '(select coalesce(hf.protect_ids(false), 0) >= 0)';

/** Draws a number that no earlier incarnation of the database has issued. */
export function nextNumber(sequence: 'job_number' | 'token'): string {
  return `case when ${IDS_ARE_PROTECTED} then nextval('hf.${sequence}') end`;
}

/** Draws a job number. The statement fails if one of the queues in the array `queueIds` does not exist. */
export function nextJobNumberIn(queueIds: string): string {
  return `case when ${IDS_ARE_PROTECTED} then
    case when (select hf.require_queues(${queueIds}, '${LOST_QUEUE}')) then nextval('hf.job_number') end end`;
}

export const HAS_ID_PROTECTION = "select 1 where to_regproc('hf.protect_ids') is not null";

/** Rewrites a statement for a schema that lacks the migration with these functions. */
export function withoutIdProtection(text: string): string {
  return text
    .replace("'hf.last_skip_ms'", 'null')
    .replace(/hf\.protect_ids\(\w+\)/g, 'null::int8')
    .replace(/hf\.require_queues\([^)]+\)/g, 'true');
}
