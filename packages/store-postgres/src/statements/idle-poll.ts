import { MOMENT } from '../sql/fragments.js';
import { HAS_READY, IS_UNPAUSED } from './claim.js';
import { ENTRY_COMMITS } from './entries.js';
import { LEADER_LOCK } from './session.js';
import { DUE_WORK } from './sweep.js';

/**
 * $1 namespaces, $2 queue names, $3 whether to read the due work, $4 whether to check for a leader. That check can make
 * another process fail to take the free lock, so it is only for processes that then try to take it themselves.
 */
export const POLL_IDLE = `
with ${MOMENT}
select
  (select coalesce(json_agg(q.name), '[]') from moment m cross join hf.queue q
    where q.name = any($2::text[]) and ${IS_UNPAUSED} and ${HAS_READY}) as queues,
  (select coalesce(json_agg(c), '[]') from (${ENTRY_COMMITS}) c where cardinality($1) > 0) as commits,
  case when $3::boolean then (select to_json(d) from (${DUE_WORK}) d) end as due,
  case when $4::boolean then not pg_try_advisory_xact_lock_shared(${LEADER_LOCK}) end as has_leader`;
