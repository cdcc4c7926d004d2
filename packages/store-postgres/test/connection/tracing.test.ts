import { exerciseTracing } from '@holdfast/store-tests/suites';
import pg from 'pg';
import { expect, onTestFinished } from 'vitest';
import { Database } from '../../src/connection/database.js';
import { databaseTests } from '../harness/test-database.js';

const databaseTest = databaseTests();

exerciseTracing(databaseTest, pg.Client.prototype);

databaseTest("batches work when queries are copied, as by OpenTelemetry's SQL commenter", async ({ url }) => {
  const pool = new pg.Pool({ connectionString: url }).on('connect', (client) => {
    const send = client.query.bind(client);
    Object.assign(client, { query: (query: pg.QueryConfig) => send({ ...query, text: `${query.text} /* traced */` }) });
  });
  onTestFinished(() => pool.end());
  const database = new Database({ pool, location: 'test', prepare: true, callTimeoutMs: 30_000, reached() {} });
  const divideBy = (divisor: number | null) =>
    database.transaction((queries) => queries.run({ text: 'select 6 / $1::int8 as quotient' }, [divisor]));

  expect(await divideBy(2)).toEqual([{ quotient: 3 }]);
  await expect(divideBy(0)).rejects.toThrow('division by zero');
  expect(await divideBy(null)).toEqual([{ quotient: null }]);
  await expect(
    database.withCallTimeout(50).transaction((queries) => queries.run({ text: 'select pg_sleep($1)' }, [3])),
  ).rejects.toThrow('timed out after 50 ms');
});
