import pg from 'pg';
import { expect, onTestFinished } from 'vitest';
import { Calls } from '../../src/execution/calls.js';
import { PLANNER } from '../../src/options.js';
import { databaseTests } from '../harness/test-database.js';
import { mostRows } from './plan-rows.js';

const it = databaseTests({ sweepMs: 60_000 });

it('acks and retention read few rows of tables that were empty at their last vacuum', async (harness) => {
  const { schema } = harness;
  const store = await harness.open();
  const client = new pg.Client({ connectionString: harness.url });
  await client.connect();
  onTestFinished(() => client.end());
  async function fill() {
    await store.enqueue(Array(1000).fill({ queue: 'mail', name: 'send', payload: '{}' }));
    await store.claim({ queues: ['mail'], limit: 1000, leaseMs: 60_000, worker: 'one' });
  }
  await fill();
  await client.query(`${PLANNER}; delete from ${schema}.job; delete from ${schema}.lease`);
  await client.query(`vacuum (analyze, truncate false) ${schema}.job, ${schema}.lease, ${schema}.ended`);
  await fill();

  const { rows: leases } = await client.query(`select number, token from ${schema}.lease limit 20`);
  const [numbers, tokens] = ['number', 'token'].map((column) => `'{${leases.map((lease) => lease[column])}}'`);
  for (const [name, values] of Object.entries({ ack: [numbers, tokens], forget: [numbers, "'completed'", 'null'] })) {
    await client.query(`prepare ${name} as ${new Calls(schema).statements[name].text}`);
    const { rows } = await client.query(`explain (analyze, format json) execute ${name}(${values})`);
    expect(mostRows(rows[0]['QUERY PLAN'][0].Plan), name).toBe(20);
  }
});
