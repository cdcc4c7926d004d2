import pg from 'pg';
import { expect, it } from 'vitest';
import { PLANNER } from '../../src/options.js';
import { inSchema } from '../../src/sql/schema.js';
import { pageText } from '../../src/statements/job-queries.js';
import { findTestDatabase, NO_DATABASE, PostgresHarness } from '../harness/test-database.js';
import { mostRows, type PlanNode } from './plan-rows.js';

const database = await findTestDatabase();
const JOBS = 20_000;
const LIMIT = 20;
const FIRST = { from: 2, below: 3 };
/** The page query counts up to this many jobs of a queue and state. */
const COUNTED = 2001;

for (const [name, statistics] of [
  ['stale', 'before'],
  ['fresh', 'after'],
] as const) {
  it(`a page reads a bounded number of rows with ${name} statistics`, async (context) => {
    if (database === undefined) return context.skip(NO_DATABASE);
    const harness = new PostgresHarness(database.url, { sweepMs: 60_000 });
    const client = new pg.Client({ connectionString: harness.url });
    try {
      const store = await harness.open();
      await client.connect();
      await client.query(PLANNER);
      const tables = ['ready', 'scheduled', 'lease', 'ended', 'job', 'queue'].map(
        (table) => `${harness.schema}.${table}`,
      );
      const analyze = () => client.query(`analyze ${tables.join(', ')}`);
      const job = { queue: 'mail', name: 'send', payload: '{}' };
      await store.enqueue([{ ...job, queue: 'other' }, job]);
      if (statistics === 'before') await analyze();
      for (let left = JOBS; left > 0; left -= 5000) await store.enqueue(Array.from({ length: 5000 }, () => job));
      if (statistics === 'after') await analyze();
      const [queue] = await harness.query<{ id: number }>(`select id from ${harness.schema}.queue where name = 'mail'`);
      for (const scope of [
        {},
        { state: 'ready' as const },
        { queueId: queue?.id ?? 0 },
        { state: 'ready' as const, queueId: queue?.id ?? 0 },
        { state: 'ready' as const, name: 'send' },
        { numbers: FIRST },
        { numbers: FIRST, queueId: queue?.id ?? 0 },
        { numbers: FIRST, state: 'ready' as const, queueId: queue?.id ?? 0 },
      ]) {
        for (const below of [null, JOBS / 2]) {
          const { text, values } = pageText(scope, { below, limit: LIMIT, withPayload: false });
          const { rows } = await client.query<{ 'QUERY PLAN': { Plan: PlanNode }[] }>(
            `explain (analyze, format json) ${inSchema(text, harness.schema)}`,
            values,
          );
          const plan = rows[0]?.['QUERY PLAN'][0]?.Plan;
          expect(plan && mostRows(plan), JSON.stringify([scope, below, plan])).toBeLessThanOrEqual(COUNTED);
        }
      }
    } finally {
      await client.end();
      await harness.close();
    }
  });
}

it('pages through both a small and a large queue', async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const harness = new PostgresHarness(database.url, { sweepMs: 60_000 });
  try {
    const store = await harness.open();
    const job = { queue: 'mail', name: 'send', payload: '{}' };
    const small = await store.enqueue(Array.from({ length: 30 }, () => ({ ...job, queue: 'small' })));
    for (let left = JOBS; left > 0; left -= 5000) await store.enqueue(Array.from({ length: 5000 }, () => job));
    const filter = { state: 'ready', queue: 'small' } as const;
    const first = await store.browse(filter, { limit: LIMIT });
    const second = await store.browse(filter, { limit: LIMIT, cursor: first.next ?? '' });
    expect([...first.rows, ...second.rows].map(({ id }) => id)).toEqual(small.map(({ id }) => id).reverse());
    const pages = { state: 'ready', queue: 'mail' } as const;
    const [one] = (await store.browse(pages, { limit: 1 })).rows;
    const next = await store.browse(pages, { limit: 2, cursor: one?.id ?? '' });
    expect(next.rows).toHaveLength(2);
    expect(next.rows.every(({ queue, id }) => queue === 'mail' && id !== one?.id)).toBe(true);
  } finally {
    await harness.close();
  }
});
