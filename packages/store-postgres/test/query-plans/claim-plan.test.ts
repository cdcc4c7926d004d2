import { BATCH_ROWS } from '@holdfast/sql-store';
import pg from 'pg';
import { expect, it } from 'vitest';
import { PLANNER } from '../../src/options.js';
import { inSchema } from '../../src/sql/schema.js';
import { EXPIRE_JOBS } from '../../src/statements/actions.js';
import { CLAIM } from '../../src/statements/claim.js';
import { PROMOTE } from '../../src/statements/sweep.js';
import { findTestDatabase, NO_DATABASE, PostgresHarness } from '../harness/test-database.js';

const database = await findTestDatabase();
const JOBS = 5000;
const LIMIT = 10;

interface PlanNode {
  readonly 'Relation Name'?: string;
  readonly 'Index Name'?: string;
  readonly 'Actual Rows': number;
  readonly 'Actual Loops': number;
  readonly 'Shared Hit Blocks'?: number;
  readonly Plans?: readonly PlanNode[];
}

/** The largest number of rows that any plan node handled. */
function mostRows({ Plans = [], ...node }: PlanNode): number {
  return Math.max(node['Actual Rows'] * node['Actual Loops'], ...Plans.map(mostRows));
}

/** The blocks that the scans of an index touched, including table blocks. */
function blocksOf(node: PlanNode | undefined, index: string): number {
  if (node === undefined) return 0;
  const own = node['Index Name'] === index ? (node['Shared Hit Blocks'] ?? 0) : 0;
  return (node.Plans ?? []).reduce((sum, plan) => sum + blocksOf(plan, index), own);
}

for (const mode of ['force_custom_plan', 'force_generic_plan'] as const) {
  it(`a claim reads only the rows it takes, even with stale statistics (${mode})`, async (context) => {
    if (database === undefined) return context.skip(NO_DATABASE);
    const harness = new PostgresHarness(database.url, { sweepMs: 60_000 });
    const client = new pg.Client({ connectionString: harness.url });
    try {
      const store = await harness.open();
      await client.connect();
      await client.query(`${PLANNER}; set plan_cache_mode = ${mode}`);
      const text = inSchema(CLAIM, harness.schema);
      await client.query(`prepare claim(int4[], text[], int8, int8, text, int8, int8, int8) as ${text}`);
      const job = { queue: 'mail', name: 'send', payload: '{}' };
      await store.enqueue([{ ...job, queue: 'other' }]);
      await client.query(`analyze ${harness.schema}.ready, ${harness.schema}.job, ${harness.schema}.queue`);
      await store.enqueue(Array.from({ length: JOBS }, () => job));
      const [queue] = await harness.query<{ id: number }>(`select id from ${harness.schema}.queue where name = 'mail'`);
      const { rows } = await client.query<{ 'QUERY PLAN': { Plan: PlanNode }[] }>(
        `explain (analyze, format json) execute claim('{${queue?.id}}', '{send}', ${LIMIT}, 1000, 'worker', -1, 0, 0)`,
      );
      const plan = rows[0]?.['QUERY PLAN'][0]?.Plan;
      expect(plan && mostRows(plan), JSON.stringify(plan)).toBeLessThanOrEqual(2 * LIMIT);
    } finally {
      await client.end();
      await harness.close();
    }
  });
}

it('promotion and expiry use indexes', async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const harness = new PostgresHarness(database.url, { sweepMs: 60_000 });
  const client = new pg.Client({ connectionString: harness.url });
  try {
    const store = await harness.open();
    await store.enqueue(
      Array.from({ length: JOBS }, () => ({
        queue: 'mail',
        name: 'send',
        payload: '{}',
        delayMs: 60_000,
        expiresInMs: 120_000,
      })),
    );
    await client.connect();
    await client.query(`${PLANNER}; analyze ${harness.schema}.scheduled, ${harness.schema}.ready`);
    for (const [name, text, due] of [
      ['promote', PROMOTE, 'run_at_ms = 1'],
      ['expire', EXPIRE_JOBS, 'expires_at_ms = number'],
    ]) {
      await client.query(`begin; update ${harness.schema}.scheduled set ${due}`);
      await client.query(`prepare ${name} as ${inSchema(text ?? '', harness.schema)}`);
      const { rows } = await client.query<{ 'QUERY PLAN': { Plan: PlanNode }[] }>(
        `explain (analyze, format json) execute ${name}`,
      );
      await client.query('rollback');
      const plan = rows[0]?.['QUERY PLAN'][0]?.Plan;
      expect(plan && mostRows(plan), JSON.stringify(plan)).toBeLessThanOrEqual(2 * BATCH_ROWS);
    }
  } finally {
    await client.end();
    await harness.close();
  }
});

it('a claim that starts at a cursor skips the dead tuples that vacuum cannot remove', async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const harness = new PostgresHarness(database.url, { sweepMs: 60_000 });
  const [client, reader] = [
    new pg.Client({ connectionString: harness.url }),
    new pg.Client({ connectionString: harness.url }),
  ];
  try {
    const store = await harness.open();
    await client.connect();
    await reader.connect();
    await reader.query('begin isolation level repeatable read');
    await reader.query('select 1 from pg_class limit 1');
    await store.enqueue(Array.from({ length: JOBS + LIMIT }, () => ({ queue: 'mail', name: 'send', payload: '{}' })));
    for (let left = JOBS; left > 0; left -= 1000) {
      await store.claim({ queues: ['mail'], limit: 1000, leaseMs: 60_000, worker: 'one' });
    }
    await client.query(PLANNER);
    await client.query(
      `prepare claim(int4[], text[], int8, int8, text, int8, int8, int8) as ${inSchema(CLAIM, harness.schema)}`,
    );
    const [position] = await harness.query<{ queue_id: number; priority: string; rank_ms: string; number: string }>(
      `select * from ${harness.schema}.ready order by priority, rank_ms, number limit 1`,
    );
    const blocks = async (...from: readonly unknown[]) => {
      await client.query('begin');
      const { rows } = await client.query<{ 'QUERY PLAN': { Plan: PlanNode }[] }>(
        `explain (analyze, buffers, format json) execute claim('{${position?.queue_id}}', null, ${LIMIT}, 1000, 'worker', ${from})`,
      );
      await client.query('rollback');
      return blocksOf(rows[0]?.['QUERY PLAN'][0]?.Plan, 'ready_order');
    };
    const on = await blocks(position?.priority, position?.rank_ms, position?.number);
    expect(on).toBeGreaterThan(0);
    expect(on * 5).toBeLessThan(await blocks(-1, 0, 0));
  } finally {
    await reader.end();
    await client.end();
    await harness.close();
  }
});
