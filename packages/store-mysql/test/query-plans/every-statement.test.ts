import { addUnrelatedRows, makeEveryCall, UNRELATED_ROWS, WORKLOAD_RETENTION } from '@holdfast/store-tests/suites';
import mysql from 'mysql2/promise';
import { expect, onTestFinished } from 'vitest';
import { databaseTests } from '../harness/test-database.js';

/** The statements that may read more than their own rows. */
const READS_MORE = [
  // Deadlines have no index, so that an extension touches none. There are only as many leases as running handlers.
  /min\(deadline_ms\)|order by (l\.)?deadline_ms|as busy/,
  // These summarize up to 10,000 jobs, or the dead jobs that retention allows.
  /'holdfast\.%'\)\s+limit 10001|select run_at_ms from/,
  /group by kind, queue_id, name/,
];

/** A pool that reports how many rows each statement has read. */
function countingPool(uri, report) {
  const pool = mysql.createPool({ uri });
  onTestFinished(() => pool.end());
  return {
    async getConnection() {
      const connection = await pool.getConnection();
      const send = connection.query.bind(connection);
      const rowsRead = async () =>
        (await send("show session status like 'Handler_read%'"))[0].reduce((sum, { Value }) => sum + Number(Value), 0);
      connection.query = async (query) => {
        const before = await rowsRead();
        const result = await send(query);
        report(query.sql, (await rowsRead()) - before);
        return result;
      };
      return connection;
    },
  };
}

for (const analyzed of ['full', 'empty']) {
  // Each test needs new tables, because emptied ones keep the statistics of the previous test.
  const it = databaseTests({ retention: WORKLOAD_RETENTION });
  it(`no statement reads unrelated rows, with the statistics of ${analyzed} tables`, async (harness) => {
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
    // Reopening a table loads the statistics that were stored when it was empty.
    await harness.query(`${analyzed === 'full' ? 'analyze' : 'flush'} table ${tables}`);
    const excessive = new Set();
    const pool = countingPool(harness.url, (text, rows) => {
      if (rows >= UNRELATED_ROWS && !READS_MORE.some((pattern) => pattern.test(text))) excessive.add(text);
    });
    const open = () => harness.open({ connectionString: undefined, connectionsMax: undefined, pool });
    const store = await open();
    await makeEveryCall(store, harness);
    await store.close();
    // Cleanup runs in a store's first sweep, and after that only if the workload happens to be slow.
    await (await open()).sweepNow();
    expect([...excessive]).toEqual([]);
  }, 120_000);
}
