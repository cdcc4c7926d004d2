import { deleteBatch, lookUp, MOMENT } from '../sql/fragments.js';

/** $1 job numbers, $2 process id, $3 duration in milliseconds. */
export const HOLD_AWAITED = `
with ${MOMENT}
insert into hf.awaited (number, process_id, until_ms)
select number, $2::int4, m.at_ms + $3::int8 from unnest($1::int8[]) number cross join moment m
on conflict (number, process_id) do update set until_ms = excluded.until_ms`;

export const RELEASE_AWAITED = 'delete from hf.awaited where number = any($1::int8[]) and process_id = $2::int4';

export const FORGET_AWAITED = deleteBatch('hf.awaited', 'until_ms < (select hf.now_ms())');

export const ENDS = `
select e.number, q.name as queue, e.state, e.result_text, e.result_bytes, e.result_size,
  a.error_class, a.error_message, a.error_stack, a.error_details
from hf.ended e ${lookUp('hf.queue', 'q', 'id = e.queue_id')} left join lateral (
  select * from hf.attempt where number = e.number and e.state <> 'completed' order by token desc limit 1) a on true
where e.number = any($1::int8[])`;
