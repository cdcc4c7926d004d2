/** Turns event writing on for $1 ms. The row is only updated once half of that time has passed. */
export const LISTEN_ON = `
update hf.listening set until_ms = greatest(until_ms, hf.now_ms() + $1::int8)
where until_ms < hf.now_ms() + $1::int8 / 2 returning 1`;

export const LAST_EVENT = 'select coalesce(max(id), 0) as id from hf.event';

/**
 * Up to $3 events after $1, except the ids in $2. `<> all` would scan the list for every event. The inner `select`
 * hides the list's length from the planner, which only hashes lists that it expects to be short.
 */
export const EVENTS = `
select e.*, q.name as queue from hf.event e join hf.queue q on q.id = e.queue_id
where e.id > $1 and e.id not in (select unnest((select $2::int8[]))) order by e.id limit $3`;
