import pg from 'pg';
import { expect } from 'vitest';
import { databaseTests } from '../harness/test-database.js';

const it = databaseTests({ sweepMs: 60_000 });

// A claim takes its snapshot, reads the clock and then locks rows. A lock in `now_ms()` pauses it in between.
it("a job updated or deleted between a claim's snapshot and its lock ends up in at most one state table", async (harness) => {
  const store = await harness.open();
  const job = { queue: 'mail', name: 'send', payload: '{}', priority: 10 };
  await store.enqueue([job, job, job, job]);
  // Advisory locks are shared by all schemas, so the key must be unique to this one.
  const key = `'${harness.schema}'::regnamespace::oid::int8`;
  const gate = new pg.Client({ connectionString: harness.url });
  await gate.connect();
  try {
    await gate.query(`select pg_advisory_lock(${key})`);
    await gate.query(`
      create or replace function ${harness.schema}.now_ms() returns int8 language plpgsql volatile as $$
      begin
        perform pg_advisory_xact_lock_shared(${key});
        return floor(extract(epoch from clock_timestamp()) * 1000)::int8;
      end $$`);
    const claiming = store.claim({ queues: ['mail'], limit: 3, leaseMs: 60_000, worker: 'one' });
    // Other statements read the clock too, so match the claim by its text, of which the server keeps 1,024 bytes.
    const waits = `select 1 from pg_locks join pg_stat_activity using (pid)
      where locktype = 'advisory' and objid = ${key} and not granted and query like '%as is_limited%'`;
    await expect.poll(async () => (await gate.query(waits)).rows.length).toBe(1);
    const { rows } = await gate.query<{ number: string }>(`select number from ${harness.schema}.ready order by number`);
    const [later, gone] = rows;
    await gate.query(`update ${harness.schema}.ready set priority = 20 where number = $1`, [later?.number]);
    await gate.query(`delete from ${harness.schema}.ready where number = $1`, [gone?.number]);
    await gate.query(`select pg_advisory_unlock(${key})`);
    const claimed = await claiming;
    const places = await harness.query<{ number: string; place: string }>(`
      select number, 'ready' as place from ${harness.schema}.ready
      union all select number, 'lease' from ${harness.schema}.lease order by number`);
    expect(new Set(places.map(({ number }) => number)).size).toBe(places.length);
    expect(places.map(({ number }) => number)).not.toContain(gone?.number);
    expect(places).toHaveLength(3);
    expect(places.filter(({ place }) => place === 'lease')).toHaveLength(claimed.length);
    expect(claimed.length).toBeGreaterThanOrEqual(2);
  } finally {
    await gate.end();
  }
});
