import { checkThreadCanRenew, exerciseThreadRenewal } from '@holdfast/store-tests/leases';
import pg from 'pg';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { checkedConnection } from '../src/options.js';
import { databaseTests } from './harness/test-database.js';
import { workerOpening } from './harness/worker-opening.js';

const databaseTest = databaseTests();

describe.concurrent('while the event loop is blocked', () => {
  exerciseThreadRenewal({
    databaseTest,
    opening: ({ schema }, connectionString) => workerOpening({ connectionString, schema }),
    usualPort: 5432,
  });
});

describe("with the application's pool or options", () => {
  const ADDRESS = { host: 'db.invalid', database: 'app' };
  const renewalOf = (pool: object) => checkedConnection({ pool }).threadRenewal();

  databaseTest('a thread ignores functions that it does not need to connect', async (harness) => {
    const connection = { connectionString: harness.url, types: pg.types, log() {} };
    const pool = new pg.Pool(connection);
    onTestFinished(() => pool.end());
    const wrapper = { options: pool.options, connect: () => pool.connect(), on: pool.on.bind(pool) };
    for (const options of [{ pool }, { pool: wrapper }, { connection }]) {
      await checkThreadCanRenew(await harness.open({ ...options, connectionString: undefined }));
    }
  });

  databaseTest('a thread follows the environment and pg.defaults', async (harness) => {
    const { host, port, user, password, database } = new pg.Client(harness.url);
    const variables = { PGHOST: host, PGPORT: `${port}`, PGUSER: user, PGPASSWORD: password ?? '', PGDATABASE: '' };
    for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
    pg.defaults.database = database;
    const pool = new pg.Pool();
    onTestFinished(() => {
      vi.unstubAllEnvs();
      pg.defaults.database = undefined;
      return pool.end();
    });
    await checkThreadCanRenew(await harness.open({ pool, connectionString: undefined }));
    expect(renewalOf(pool)).toMatchObject({ data: { config: { host, database } } });
  });

  it('a thread gets the secrets that pg hides', () => {
    const pool = new pg.Pool({ ...ADDRESS, password: 'secret', ssl: { key: 'pem' } });
    const config = { password: 'secret', ssl: { key: 'pem' } };
    expect(structuredClone(renewalOf(pool))).toMatchObject({ data: { config } });
  });

  it('a thread never connects without a function that authenticates either side', () => {
    for (const options of [{ password: () => 'secret' }, { ssl: { checkServerIdentity() {} } }]) {
      expect(() => structuredClone(renewalOf(new pg.Pool({ ...ADDRESS, ...options })))).toThrow('could not be cloned');
    }
  });

  it.each([
    ['a wrapper without options', { connect() {}, on() {} }],
    ['a wrapper without an address', { options: { max: 5 }, totalCount: 1, connect() {}, on() {} }],
    ['a pool that takes its connections from another', Object.assign(new pg.Pool(), { connect() {} })],
    ['a custom stream', new pg.Pool({ ...ADDRESS, stream() {} })],
    ['a custom client', new pg.Pool({ ...ADDRESS, Client: class extends pg.Client {} })],
  ])('no thread connects for %s', (_, pool) => {
    expect(renewalOf(pool)).toBeUndefined();
  });
});
