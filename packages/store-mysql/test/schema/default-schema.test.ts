import { afterAll, afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { type MysqlStore, type MysqlStoreOptions, migrateMysqlStore, openMysqlStore } from '../../src/index.js';
import { OBJECT_NAMES } from '../../src/migrations/index.js';
import { movableMysqlStore } from '../../src/moving.js';
import { openMysqlView } from '../../src/open-mysql-store.js';
import { NO_SERVER, PrivateServer } from '../harness/private-server.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
/** Needs quoting, and is not a valid value of the `schema` option. */
const ODD = "My-app's.db";

/** The default schema is the database `holdfast`, which tests must not touch on a shared server. */
const server = await PrivateServer.create();
const query = async <Row>(text: string) => (await server?.query<Row>(text)) ?? [];
let stores: MysqlStore[] = [];

beforeAll(async () => {
  await server?.start();
  // The privileges that the official Docker images give to MYSQL_USER.
  await query(`create user app@localhost; grant all on shop.* to app@localhost;
    grant all on \`${ODD}\`.* to app@localhost`);
});
beforeEach(async (context) => {
  context.skip(server === undefined, NO_SERVER);
  const databases = ['holdfast', 'shop', 'shop_staging', ODD];
  await query(`${databases.map((name) => `drop database if exists \`${name}\`;`).join('')} create database shop`);
});
afterEach(async () => {
  await Promise.all(stores.map((store) => store.close()));
  stores = [];
  vi.unstubAllEnvs();
});
afterAll(() => server?.close());

const url = (user: string, database = 'shop') => `mysql://${user}@127.0.0.1:${server?.port}/${database}`;

async function open(connectionString: string, options: MysqlStoreOptions = {}): Promise<MysqlStore> {
  const store = await openMysqlStore({ connectionString, ...options });
  stores.push(store);
  return store;
}

const idOf = async (store: MysqlStore) => (await store.storage()).storeId;
const tablesOf = async (database: string) =>
  (
    await query<{ name: string }>(
      `select table_name as name from information_schema.tables where table_schema = '${database}'`,
    )
  ).map(({ name }) => name);

it("keeps the jobs of a user with one database beside the application's tables", async () => {
  await query('create table shop.job (id int); create table shop.migration (id int); insert into shop.job values (7)');
  const store = await open(url('app'));
  await store.enqueue([JOB]);
  const claimed = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' });
  expect(await store.ack(claimed.map(({ id, token }) => ({ id, token })))).toEqual(['ok']);

  expect((await tablesOf('shop')).filter((name) => !name.startsWith('holdfast_')).sort()).toEqual(['job', 'migration']);
  expect(await query('select id from shop.job')).toEqual([{ id: 7 }]);
  const report = await store.storage();
  expect(report).toMatchObject({ location: expect.stringContaining('shop.holdfast_*'), unknown: ['durableSeq'] });
  expect(report.bytes).toBeGreaterThan(0);

  expect(await idOf(await open(url('root')))).toBe(report.storeId);
  expect(await idOf(await open(url('root', ''), { schema: 'shop' }))).toBe(report.storeId);
  expect(await tablesOf('holdfast')).toEqual([]);
  const movable = movableMysqlStore({ connectionString: url('root') });
  expect(await movable.storeId().finally(() => movable.close())).toBe(report.storeId);
});

it('keeps the stores of two applications apart, whatever their databases are named', async () => {
  await query(`create database \`${ODD}\``);
  const [shop, other] = [await open(url('app')), await open(url('app', ODD))];
  await other.enqueue([JOB]);
  expect(await shop.queues()).toEqual([]);
  expect(await other.queues()).toMatchObject([{ counts: { ready: 1 } }]);
  expect((await other.storage()).bytes).toBeGreaterThan(0);
});

it('finds an existing holdfast database, and stops a user who cannot see it from starting a second store', async () => {
  const storeId = await idOf(await open(url('root'), { schema: 'holdfast' }));
  expect(await tablesOf('shop')).toEqual([]);
  expect(await idOf(await open(url('root')))).toBe(storeId);
  await expect(open(url('app'))).rejects.toThrow(/GRANT .* ON `holdfast`/);
  expect(await tablesOf('shop')).toEqual(['holdfast_uses_own_database']);
});

it('opens the holdfast database for a user who cannot create tables', async () => {
  await migrateMysqlStore({ connectionString: url('root'), schema: 'holdfast' });
  await query(`create user worker@localhost; grant select on shop.* to worker@localhost;
    grant select, insert, update, delete on holdfast.* to worker@localhost`);
  expect((await (await open(url('worker'))).storage()).location).toMatch(/schema holdfast$/);
});

it('creates one store when users with different privileges start together', async () => {
  const results = await Promise.allSettled(['app', 'root', 'app', 'root'].map((user) => open(url(user))));
  for (const result of results) if (result.status === 'rejected') expect(String(result.reason)).toContain('GRANT');
  expect(new Set(await Promise.all(stores.map(idOf))).size).toBe(1);
});

it('does not guess between two stores', async () => {
  await migrateMysqlStore({ connectionString: url('app') });
  await migrateMysqlStore({ connectionString: url('root'), schema: 'holdfast' });
  await expect(open(url('root'))).rejects.toThrow(/two stores.*'holdfast' or 'shop'/);
});

it('writes nothing in a dry run, with migrate: false, or beside foreign tables with its prefix', async () => {
  const planned = await migrateMysqlStore({ connectionString: url('app'), dryRun: true });
  expect(planned).toContain('`shop`.holdfast_job');
  expect(planned).not.toContain('create database');
  for (const user of ['app', 'root'])
    await expect(open(url(user), { migrate: false })).rejects.toThrow(/lacks migrations/);
  await query('create table shop.holdfast_job (id int)');
  await expect(open(url('app'))).rejects.toThrow(/holdfast_job.*Nothing was changed/);
  expect([await tablesOf('shop'), await tablesOf('holdfast')]).toEqual([['holdfast_job'], []]);
});

it('rejects a server with innodb_read_only, and an open store reconnects once it is writable again', async () => {
  const store = await open(url('app'));
  await server?.start('--innodb-read-only');
  await expect(open(url('app'))).rejects.toThrow(/read-only \(innodb_read_only\)/);
  await expect(store.enqueue([JOB])).rejects.toMatchObject({ code: 'STORE_FAILED' });
  await expect(store.enqueue([JOB])).rejects.toThrow(/read.only/);
  expect(store.health().status).toBe('failed');
  await server?.start();
  await expect.poll(() => store.enqueue([JOB]), { timeout: 20_000 }).toHaveLength(1);
});

it('rejects the application of another database, unless it names the schema', async () => {
  await query('create database shop_staging');
  await (await open(url('root'), { schema: 'holdfast' })).enqueue([JOB]);
  const staging = { connectionString: url('root', 'shop_staging') };
  const movable = movableMysqlStore(staging);
  for (const use of [
    () => open(staging.connectionString),
    () => open(staging.connectionString, { migrate: false }),
    () => migrateMysqlStore(staging),
    () => openMysqlView(staging, { because: 'A test.' }),
    () => movable.storeId().finally(() => movable.close()),
  ]) {
    await expect(use()).rejects.toThrow(/database shop_staging,.*database shop,.*new name.*schema: 'holdfast'/);
  }
  expect(await tablesOf('shop_staging')).toEqual([]);

  expect(await (await open(staging.connectionString, { schema: 'staging_jobs' })).queues()).toEqual([]);
  const sharing = [open(staging.connectionString, { schema: 'holdfast' }), open(url('root', '')), open(url('root'))];
  for (const store of await Promise.all(sharing))
    expect(await store.queues()).toMatchObject([{ counts: { ready: 1 } }]);
  expect(await migrateMysqlStore({ connectionString: url('root') })).toBe('');
});

it('admits only one of two applications that start together', async () => {
  await query('create database shop_staging');
  await Promise.allSettled(['shop', 'shop_staging'].map((database) => open(url('root', database))));
  expect(stores).toHaveLength(1);
});

it('takes over the store of a database that the server reports as dropped, but not of a hidden one', async () => {
  await query(`create database \`${ODD}\`; create database shop_staging;
    create user staging@localhost; grant all on shop_staging.* to staging@localhost;
    grant all on holdfast.* to staging@localhost`);
  await (await open(url('root', ODD))).close();
  await expect(open(url('staging', 'shop_staging'))).rejects.toThrow(`database ${ODD},`);
  await expect(open(url('root'))).rejects.toThrow(`database ${ODD},`);
  await query(`drop database \`${ODD}\``);
  await open(url('root'));
  await expect(open(url('root', 'shop_staging'))).rejects.toThrow('database shop,');
});

it.each(['create, alter, drop, references', 'select'])(
  'boots a user who also has %s on all databases',
  async (rights) => {
    await query(`drop user if exists wide@localhost; create user wide@localhost; grant all on shop.* to wide@localhost;
    grant ${rights} on *.* to wide@localhost`);
    await (await open(url('wide'))).enqueue([JOB]);
    expect(await tablesOf('holdfast')).toEqual([]);
    if (rights !== 'select') await migrateMysqlStore({ connectionString: url('root', '') });
    expect(await (await open(url('wide'))).queues()).toMatchObject([{ counts: { ready: 1 } }]);
  },
);

it.each([
  ['root', 'holdfast.', 'DROP DATABASE `holdfast`'],
  ['app', 'shop.holdfast_', 'drop the remaining tables shop.holdfast_*'],
])('tells %s what happened to its tables, and how to start afresh', async (user, prefix, reset) => {
  const logger = { log() {}, warn: vi.fn() };
  const boot = async () => (await open(url(user), { logger })).close();
  const truncate = (names) => query(names.map((name) => `truncate ${prefix}${name}`).join(';'));
  await boot();
  await truncate(OBJECT_NAMES.filter((name) => name !== 'migration'));
  await expect(boot()).rejects.toThrow(/were truncated.*start afresh/);
  await truncate(['migration']);
  await boot();
  await boot();
  expect(logger.warn.mock.calls).toEqual([[expect.stringContaining('were truncated, so it starts afresh')]]);

  await query(`drop table ${prefix}lease`);
  await expect(boot()).rejects.toThrow('(lease) were dropped');
  await query(`drop table ${prefix}migration`);
  await expect(boot()).rejects.toThrow(reset);
});

it('warns a developer that the holdfast database was dropped', async () => {
  const logger = { log() {}, warn: vi.fn() };
  await (await open(url('root'), { logger })).close();
  await query('drop database holdfast');
  await open(url('root'), { logger });
  expect(logger.warn.mock.calls).toEqual([[expect.stringContaining('were dropped, so it starts afresh')]]);
});

function deploy(): void {
  vi.stubEnv('VITEST', undefined);
  vi.stubEnv('NODE_ENV', 'production');
}

it('stops a deployed process whose database was dropped, until the marker is dropped too', async () => {
  deploy();
  await (await open(url('root'))).close();
  await expect(open(url('app'), { schema: 'holdfast' })).rejects.toThrow('GRANT');
  await query('drop database holdfast');
  const problem = /were dropped.*NODE_ENV.*restore a backup.*drop the table shop.holdfast_uses_own_database/;
  await expect(open(url('root'))).rejects.toThrow(problem);
  await expect(open(url('root'), { schema: 'holdfast' })).rejects.toThrow(problem);
  await expect(migrateMysqlStore({ connectionString: url('root') })).rejects.toThrow(problem);
  expect(await query("show databases like 'holdfast'")).toEqual([]);
  await query('drop table shop.holdfast_uses_own_database');
  expect(await (await open(url('root'))).queues()).toEqual([]);
});

it('stops a deployed process whose tables were all truncated', async () => {
  deploy();
  await (await open(url('root'))).close();
  await query(OBJECT_NAMES.map((name) => `truncate holdfast.${name}`).join(';'));
  await expect(open(url('root'))).rejects.toThrow(/were truncated.*DROP DATABASE `holdfast`/);
});
