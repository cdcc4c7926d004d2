import { UNTIL_DELETED_MS } from '@holdfast/contract/internal';
/** Totals for a queue's completed jobs, read directly from the tables. */
export interface StoreAccount {
  readonly completed: number;
  /** The sum of the jobs' attempt counters. */
  readonly attempts: number;
  /** Attempts recorded as `leaseExpired`. */
  readonly expired: number;
  /** Jobs whose attempt count is not their expired attempts plus one. */
  readonly unexplained: number;
}

/** A store whose tables can be read. */
export interface ReadableStore {
  readonly schema: string;
  query<Row>(text: string): Promise<readonly Row[]>;
}

export async function storeAccount({ schema, query }: ReadableStore, queue: string): Promise<StoreAccount> {
  const [row] = await query<Record<keyof StoreAccount, string>>(`
    with per_job as (
      select e.number, e.attempts, (
        select count(*) from ${schema}.attempt a where a.number = e.number and a.outcome = 'leaseExpired') as expired
      from ${schema}.ended e join ${schema}.queue q on q.id = e.queue_id
      where e.state = 'completed' and q.name = '${queue}')
    select count(*) as completed, sum(attempts) as attempts, sum(expired) as expired,
      sum(case when attempts <> expired + 1 then 1 else 0 end) as unexplained from per_job`);
  const of = (name: keyof StoreAccount) => Number(row?.[name] ?? 0);
  return {
    completed: of('completed'),
    attempts: of('attempts'),
    expired: of('expired'),
    unexplained: of('unexplained'),
  };
}

const STATES = ['scheduled', 'ready', 'leased', 'completed', 'dead', 'cancelled'] as const;
const IS_SUSPENDED = 's.suspended_run_at_ms is not null';

/** A subquery over all state tables, in SQL that both databases accept. */
function placesOf(schema: string): string {
  const of = (table: string, state: string, keyed: string) =>
    `select number, queue_id, name, attempts, ${state} as state, ${keyed} as keyed from ${schema}.${table}`;
  return `(${of('ready', "'ready'", 'keyed')} union all ${of('scheduled', "'scheduled'", 'keyed')}
    union all ${of('lease', "'leased'", 'keyed')} union all ${of('ended', 'state', 'false')})`;
}

/** The table has no row for the group of job `r`. */
function lacksGroup(table: string): string {
  return `not exists (select 1 from ${table} g where g.queue_id = r.queue_id and g.group_key = r.group_key)`;
}

/**
 * Checks the store's tables for consistency and returns the offending rows. Must be empty after any sequence of calls.
 */
export async function findInconsistencies(store: ReadableStore): Promise<string[]> {
  const { schema } = store;
  const places = placesOf(schema);
  const count = (column: string) =>
    `(select coalesce(sum(${column}), 0) from (select queue_id, ${column} from ${schema}.queue_count
      union all select queue_id, ${column} from ${schema}.ledger) c where c.queue_id = q.id)`;
  const counts = STATES.map(
    (state) => `select q.name as what, '${state}' as why, ${count(state)} as stored_count,
      (select count(*) from ${places} p where p.queue_id = q.id and p.state = '${state}') as actual_count from ${schema}.queue q`,
  );
  const partsOfScheduled = Object.entries({ retrying: 's.attempts > 0', suspended: IS_SUSPENDED }).map(
    ([column, condition]) => `select q.name as what, '${column}' as why, ${count(column)} as stored_count,
      (select count(*) from ${schema}.scheduled s where s.queue_id = q.id and ${condition}) as actual_count from ${schema}.queue q`,
  );
  const strays = ['attempt', 'note', 'act'].map(
    (table) => `select number as what, 'a deleted job has rows in ${table}' as why from ${schema}.${table} t
      where not exists (select 1 from ${schema}.job j where j.number = t.number)`,
  );
  const texts = [
    `select number as what, 'a job is not in exactly one state table' as why from ${schema}.job j
      where (select count(*) from ${places} p where p.number = j.number) <> 1`,
    `select p.number as what, 'a state row has no job with its queue and name' as why from ${places} p
      where not exists (select 1 from ${schema}.job j where j.number = p.number and j.queue_id = p.queue_id and j.name = p.name)`,
    `select number as what, 'a job is stored twice' as why from ${schema}.job group by number having count(*) > 1`,
    `select number as what, 'a key holder has no keyed job in its queue' as why from ${schema}.key_holder k
      where not exists (select 1 from ${places} p where p.number = k.number and p.queue_id = k.queue_id and p.keyed)`,
    `select number as what, 'a keyed job has no key holder' as why from ${places} p
      where p.keyed and not exists (select 1 from ${schema}.key_holder k where k.number = p.number)`,
    // An expired job keeps its row until the sweep. The call that took its key has moved its expiry back.
    `select min(k.number) as what, 'a key has two jobs' as why from ${schema}.key_holder k join ${schema}.job j on j.number = k.number
      left join ${schema}.ready r on r.number = k.number left join ${schema}.scheduled s on s.number = k.number
      where j.dedupe_key like 'once%'
        and coalesce(r.expires_at_ms <= r.updated_at_ms, s.expires_at_ms <= s.updated_at_ms) is not true
      group by k.queue_id, j.dedupe_key having count(*) > 1`,
    `select s.number as what, 'a follower has neither an earlier job nor a key check' as why
      from ${schema}.scheduled s join ${schema}.job j on j.queue_id = s.queue_id and j.number = s.number
      where s.keyed and ${IS_SUSPENDED} and not exists (select 1 from ${schema}.key_check c where c.queue_id = s.queue_id)
        and not exists (
          select 1 from ${schema}.key_holder k join ${schema}.job e on e.queue_id = k.queue_id and e.number = k.number
          where k.queue_id = s.queue_id and e.dedupe_key = j.dedupe_key and k.number < s.number)`,
    `select number as what, 'the group of a ready job has neither a lane nor a wake-up' as why from ${schema}.ready r
      where r.group_key is not null and ${['lane', 'wakeup'].map((table) => lacksGroup(`${schema}.${table}`)).join(' and ')}`,
    `select w.number as what, 'a key outlasts its deleted job' as why from ${schema}.key_window w
      where w.until_ms = ${UNTIL_DELETED_MS}
        and not exists (select 1 from ${schema}.job j where j.queue_id = w.queue_id and j.number = w.number)`,
    ...strays,
    ...[...counts, ...partsOfScheduled].map((text) => `select * from (${text}) c where stored_count <> actual_count`),
  ];
  const found: string[] = [];
  for (const text of texts) for (const row of await store.query(text)) found.push(JSON.stringify(row));
  return found;
}
