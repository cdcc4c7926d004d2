import mysql from 'mysql2/promise';
import { expect, onTestFinished } from 'vitest';
import { REAL_ENVIRONMENT } from '../../src/open-mysql-store.js';
import { Schema } from '../../src/sql/schema.js';
import { type SqlText, sql } from '../../src/sql/sql-text.js';
import { boundValues } from '../../src/sql/values.js';
import { STATEMENTS } from '../../src/statements/index.js';
import { databaseTests, type MysqlHarness } from '../harness/test-database.js';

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
    STATEMENTS.claim.prepare?.({ ...REAL_ENVIRONMENT, rows }, [[queue?.id ?? 0], null, 10, 60_000, 'one']),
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
      for (const below of [null, 50])
        await STATEMENTS.page.run({ ...REAL_ENVIRONMENT, rows }, [scope, below, 20, false]);
    }
  });
  expect(explained.filter(({ type }) => type === 'ALL')).toEqual([]);
  // MySQL sorts the attempts of a single job to find its last error, and its actions to find its last redrive.
  const ofJobs = explained.filter(({ table, type }) => !(['a', 'act'].includes(table) && type === 'ref'));
  expect(ofJobs.filter(({ Extra }) => /filesort|temporary|join buffer/.test(Extra))).toEqual([]);
  expect(explained.length).toBeGreaterThan(0);
});

databaseTest('statements on entries read a bounded number of rows', async (harness) => {
  const store = await harness.open();
  const namespace = 'things';
  for (let from = 0; from < 4000; from += 1000) {
    const indexes = Array.from({ length: 1000 }, (_, index) => from + index);
    const dueAtMs = (index: number) => (index % 2 === 0 ? index : 2 ** 42 + index);
    await store.commit({
      writes: indexes.map((index) => ({ namespace, key: `key ${index}`, value: '', dueAtMs: dueAtMs(index) })),
    });
  }
  const connection = await mysql.createConnection({ uri: harness.url });
  onTestFinished(() => connection.end());
  const rows = async <Row>(query: SqlText) =>
    (await connection.query(Schema.dedicated(harness.schema).qualify(query.text), boundValues(query)))[0] as Row[];
  const rowsRead = async () => {
    const counters = await rows<{ Value: string }>(sql`show session status like 'Handler_read%'`);
    return counters.reduce((sum, { Value }) => sum + Number(Value), 0);
  };
  const db = { ...REAL_ENVIRONMENT, rows };
  const keys = ['key 1', 'key 2'].map((entry_key) => ({ namespace, entry_key }));
  const startingWith = (from: string) => ({ from, before: from + '\u{10FFFF}'.repeat(251) });
  for (const run of [
    () => STATEMENTS.entriesByKey.run(db, [namespace, ['key 1', 'key 2']]),
    () => STATEMENTS.entriesInRange.run(db, [namespace, startingWith('key 3'), false, 20, startingWith('key 99')]),
    () => STATEMENTS.entriesInRange.run(db, [namespace, startingWith('key 1'), true, 20, null]),
    () => STATEMENTS.dueEntries.run(db, [namespace, 20]),
    () => STATEMENTS.entryVersions.run(db, [keys]),
    () => STATEMENTS.writeEntries.run(db, [[], keys, []]),
    () => STATEMENTS.entryCommits.run(db, [[namespace]]),
  ]) {
    const before = await rowsRead();
    await run();
    expect((await rowsRead()) - before, String(run)).toBeLessThan(200);
  }
});
