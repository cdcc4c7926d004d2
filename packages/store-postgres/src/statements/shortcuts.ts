import { STILL_OPEN } from '../sql/fragments.js';
import { UNIFORM } from './enqueue.js';
import { DROP_IF_WORKING, markText, NEEDS_MARK } from './group-positions.js';
import { LOST_QUEUE_ARGUMENT } from './id-protection.js';

/** Calls of the functions of migrations 11 and 14, which a role may be unable to execute. See `readFeatures`. */

/** The parameters are text, because not every library of an application passes numbers and booleans correctly. */
const JOB = ['text', ...UNIFORM.map(([, type]) => type), 'int4'].map((type, index) => `$${index + 1}::text::${type}`);

function enqueueOne(...more: string[]): string {
  return `select hf.enqueue_one_v2(${[...JOB, LOST_QUEUE_ARGUMENT, ...more].join(', ')}) as number, ${JOB[1]} as queue_id, 0 as waits_ms`;
}

/** $1 the payload, then the `UNIFORM_COLUMNS` and the payload's size. */
export const ENQUEUE_ONE = `${enqueueOne()} where ${STILL_OPEN}`;

/** Also takes the request's id, lock name and fingerprint, and the prefix of job ids. */
export const ENQUEUE_ONE_IF_NEW = enqueueOne(...[1, 2, 3, 4].map((index) => `$${JOB.length + index}`));

/** $1 to $7 the `ENTRY_COLUMNS`, $8 the expected version, $9 the stripe, $10 the lock timeout, $11 to $13 a mark. */
export const SWAP_ENTRY = `
with swap as materialized (select hf.swap_entry($1, $2, $3, $4, $5, $6, $7, $8, $9, $10) as is_written),
marked as (
  update hf.lease l set ${markText('$13::int4')}
  where (select is_written from swap) and number = $11::int8 and token = $12::int8 and ${NEEDS_MARK}
  returning number, keyed, $13::int4 as is_waiting),
${DROP_IF_WORKING}
select is_written from swap`;
