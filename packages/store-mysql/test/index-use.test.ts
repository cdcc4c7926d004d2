import mysql from 'mysql2/promise';
import { expect } from 'vitest';
import { REAL_ENVIRONMENT } from '../src/open-mysql-store.js';
import { Schema } from '../src/schema/schema.js';
import type { SqlText } from '../src/sql/sql-text.js';
import { boundValues } from '../src/sql/values.js';
import { STEPS } from '../src/statements.js';
import { databaseTests, type MysqlHarness } from './harness/test-database.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };

const databaseTest = databaseTests();

interface PlanRow {
  readonly select_type: string;
  readonly table: string;
  readonly type: string;
  readonly Extra: string;
}

/** Returns the query plans of the statements, without running them. */
async function planOf(
  harness: MysqlHarness,
  runSql: (rows: <Row>(query: SqlText) => Promise<Row[]>) => Promise<unknown>,
): Promise<PlanRow[]> {
  const connection = await mysql.createConnection({ uri: harness.url });
  const explained: PlanRow[] = [];
  try {
    await runSql(async (query) => {
      // By default, MySQL 9.6 returns the plan as a text tree.
      const text = `explain format = traditional ${Schema.dedicated(harness.schema).qualify(query.text)}`;
      const [plan] = await connection.query(text, boundValues(query));
      explained.push(...(plan as PlanRow[]));
      return [];
    });
  } finally {
    await connection.end();
  }
  return explained;
}

databaseTest('the check for claimable jobs does not materialize the queue', async (harness) => {
  const store = await harness.open();
  await store.enqueue(Array.from({ length: 5000 }, () => JOB));
  const [queue] = await harness.query<{ id: number }>(`select id from ${harness.schema}.queue`);
  const explained = await planOf(harness, async (rows) =>
    STEPS.claim.hasWork?.({ ...REAL_ENVIRONMENT, rows }, [[queue?.id ?? 0], null, 10, 60_000, 'one']),
  );
  expect(explained.map(({ select_type }) => select_type)).not.toContain('MATERIALIZED');
  expect(explained.length).toBeGreaterThan(1);
});

databaseTest('a page reads jobs through an index without sorting, even if some tables are empty', async (harness) => {
  const store = await harness.open();
  await store.enqueue(Array.from({ length: 100 }, () => JOB));
  const [queue] = await harness.query<{ id: number }>(`select id from ${harness.schema}.queue`);
  const explained = await planOf(harness, async (rows) => {
    for (const scope of [{}, { queueId: queue?.id ?? 0 }, { name: 'send' }]) {
      for (const below of [null, 50]) await STEPS.page.run({ ...REAL_ENVIRONMENT, rows }, [scope, below, 20, false]);
    }
  });
  expect(explained.filter(({ type }) => type === 'ALL')).toEqual([]);
  // MySQL sorts the attempts of a single job to find its last error, which is fine.
  const ofJobs = explained.filter(({ table, type }) => !(table === 'a' && type === 'ref'));
  expect(ofJobs.filter(({ Extra }) => /filesort|temporary|join buffer/.test(Extra))).toEqual([]);
  expect(explained.length).toBeGreaterThan(0);
});
