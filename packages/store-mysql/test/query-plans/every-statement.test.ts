import {
  addUnrelatedRows,
  expectRetainedJobsNotRead,
  makeEveryCall,
  UNRELATED_ROWS,
  WORKLOAD_RETENTION,
} from '@holdfast/store-tests/suites';
import mysql from 'mysql2/promise';
import { expect, onTestFinished } from 'vitest';
import { databaseTests } from '../harness/test-database.js';

/** The statements that may read more than their own rows. */
const READS_MORE = [
  // Deadlines have no index, so that an extension touches none. There are only as many leases as running handlers.
  /min\(deadline_ms\)|order by (l\.)?deadline_ms|as busy/,
  // These summarize up to 10,000 jobs, or the dead jobs that retention allows.
  /'holdfast\.%'\)\s+limit 10001|select run_at_ms from/,
  /group by kind\b/,
  // Every 30 seconds, cleanup passes the 4,096 permanent rows of this table.
  /key_lock where digest > 0/,
];

/** These are not measured. If one did read rows, they would count towards the next statement. */
const CONTROLS_SESSION = /^(commit|start transaction|set )/;

/** A pool that reports how many rows each statement has read. */
function countingPool(uri, report) {
  const pool = mysql.createPool({ uri });
  onTestFinished(() => pool.end());
  // Reading the counter costs more than most statements, so each reading also starts the next measurement.
  const readings = new Map();
  return {
    async getConnection() {
      const connection = await pool.getConnection();
      const send = connection.query.bind(connection);
      connection.query = async (query) => {
        const result = await send(query);
        if (CONTROLS_SESSION.test(query.sql)) return result;
        const [counters] = await send("show session status like 'Handler_read%'");
        const total = counters.reduce((sum, { Value }) => sum + Number(Value), 0);
        report(query.sql, total - (readings.get(connection.threadId) ?? 0));
        readings.set(connection.threadId, total);
        return result;
      };
      return connection;
    },
  };
}

/** Runs the workload, and returns its statements that read the unrelated rows. */
async function excessiveStatements(harness) {
  const excessive = new Set();
  const pool = countingPool(harness.url, (text, rows) => {
    if (rows >= UNRELATED_ROWS && !READS_MORE.some((pattern) => pattern.test(text))) excessive.add(text);
  });
  const open = () => harness.open({ connectionString: undefined, connectionsMax: undefined, pool });
  const store = await open();
  await makeEveryCall(store, harness);
  await store.close();
  // Cleanup runs in a store's first sweep, and after that only if the workload happens to be slow.
  const next = await open();
  await next.sweepNow();
  await next.close();
  return [...excessive];
}

const it = databaseTests({ retention: WORKLOAD_RETENTION });

it('no statement reads unrelated rows, with the statistics of empty or full tables', async (harness) => {
  const filler = await harness.open();
  const tables = (await harness.query(`show tables from ${harness.schema}`)).map(
    (row) => `${harness.schema}.${Object.values(row)[0]}`,
  );
  for (const table of tables) await harness.query(`alter table ${table} stats_auto_recalc = 0`);
  // The migrations fill this table, so the server may already have analyzed it.
  const locks = `${harness.schema}.name_lock`;
  const slots = await harness.query(`select slot from ${locks}`);
  await harness.query(`truncate table ${locks}`);
  await harness.query(`insert into ${locks} values ${slots.map(({ slot }) => `(${slot})`)}`);
  await addUnrelatedRows(filler);
  await filler.close();
  // Cleanup would delete the locks of the unrelated rows during the workload.
  await harness.control('delete from hf.key_lock where digest > 0');
  // Reopening a table loads the statistics that were stored when it was empty.
  await harness.query(`flush table ${tables}`);
  expect.soft(await excessiveStatements(harness), 'with the statistics of empty tables').toEqual([]);
  await harness.query(`analyze table ${tables}`);
  expect(await excessiveStatements(harness), 'with the statistics of full tables').toEqual([]);
}, 300_000);

it('a sweep reads no retained jobs, and a list none of other queues', async (harness) => {
  let total = 0;
  const pool = countingPool(harness.url, (text, rows) => {
    // Reading the counter adds to it, so small figures mean little.
    if (/\.ended\b/.test(text) && rows >= 1000) total += rows;
  });
  const open = (options) => harness.open({ ...options, connectionString: undefined, connectionsMax: undefined, pool });
  await expectRetainedJobsNotRead(open, () => total);
}, 120_000);
