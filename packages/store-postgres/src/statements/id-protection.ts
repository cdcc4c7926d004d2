import { LOST_QUEUE } from '@holdfast/sql-store/internal';

/** Advances the counters if the database is a new incarnation, or if $1 is true. */
export const PROTECT_IDS = 'select hf.protect_ids(forced) as incarnation from (select $1::boolean as forced) given';

export const SINCE_SKIP = `
select (extract(epoch from clock_timestamp()) * 1000)::int8 - pg_sequence_last_value('hf.last_skip_ms') as elapsed_ms`;

/**
 * Whether an open store finds sequences that were never used, although it drew its process id from one. `protect_ids`
 * takes those for a new store's, and behind a pooler no call fails when the server is replaced. That function sets
 * `process_id` after the job numbers and tokens, so this stays true for concurrent calls until they are safe.
 */
export const SEQUENCES_WERE_RESET = `case when has_sequence_privilege('hf.process_id'::regclass, 'usage')
  then pg_sequence_last_value('hf.process_id') is null else false end`;

/** Always true. As a subquery, it is evaluated at most once in a statement. */
export const IDS_ARE_PROTECTED = `(select hf.protect_ids(${SEQUENCES_WERE_RESET}) >= 0)`;

/** The argument `lost_queue` of the enqueue functions. Evaluating it adds the check for reset sequences that they lack. */
export const LOST_QUEUE_ARGUMENT = `
  case when case when ${SEQUENCES_WERE_RESET} then hf.protect_ids(true) >= 0 else true end then '${LOST_QUEUE}' end`;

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
    .replaceAll(IDS_ARE_PROTECTED, 'true')
    .replace(/hf\.protect_ids\(\w+\)/g, 'null::int8')
    .replace(/hf\.require_queues\([^)]+\)/g, 'true');
}
