import { checkThreadCanRenew, exerciseThreadRenewal } from '@holdfast/store-tests/leases';
import mysql from 'mysql2/promise';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { checkedConnection } from '../src/options.js';
import { databaseTests } from './harness/test-database.js';
import { workerOpening } from './harness/worker-opening.js';

const databaseTest = databaseTests();

describe.concurrent('while the event loop is blocked', () => {
  exerciseThreadRenewal({
    databaseTest,
    opening: ({ schema }, connectionString) => workerOpening({ connectionString, schema }),
    usualPort: 3306,
  });
});

describe("with the application's pool or options", () => {
  const renewalOf = (pool: object) => checkedConnection({ pool }).threadRenewal('lease', 'now');

  databaseTest('a thread ignores the options that it does not need to connect', async (harness) => {
    const warnings = vi.spyOn(console, 'error');
    onTestFinished(() => warnings.mockRestore());
    const connection = { uri: harness.url, typeCast: () => 'cast', queryFormat: mysql.format, nestTables: true };
    const pool = mysql.createPool({ ...connection });
    onTestFinished(() => pool.end());
    for (const options of [{ pool }, { connection, connectionString: undefined }]) {
      await checkThreadCanRenew(await harness.open(options));
    }
    expect(warnings).not.toHaveBeenCalled();
  });

  it('a thread gets the socket, the credentials and the TLS options', () => {
    const options = { socketPath: 'db.sock', user: 'app', password: 'secret', ssl: { key: 'pem' } };
    expect(structuredClone(renewalOf(mysql.createPool(options)))).toMatchObject({ data: { options } });
  });

  it("a thread never connects without the pool's authentication plugin", () => {
    const pool = mysql.createPool({ authPlugins: { mysql_clear_password: () => () => 'secret' } });
    expect(() => structuredClone(renewalOf(pool))).toThrow('could not be cloned');
  });

  it.each([
    ['a wrapper without options', { getConnection() {} }],
    ['a wrapper without an address', { pool: { config: { connectionLimit: 5 } }, getConnection() {} }],
    ['a custom stream', mysql.createPool({ stream() {} })],
  ])('no thread connects for %s', (_, pool) => {
    expect(renewalOf(pool)).toBeUndefined();
  });
});
