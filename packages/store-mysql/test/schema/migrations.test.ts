import { StoreOpenError } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { migrateMysqlStore } from '../../src/index.js';
import { MIGRATIONS } from '../../src/migrations/index.js';
import { findTestDatabase, MysqlHarness, NO_DATABASE } from '../harness/test-database.js';

const database = await findTestDatabase();

/** Registers a test with its own database, which is dropped afterwards. */
function databaseTest(name: string, test: (harness: MysqlHarness) => Promise<void>): void {
  it.concurrent(name, async (context) => {
    if (database === undefined) return context.skip(NO_DATABASE);
    const harness = new MysqlHarness(database.url);
    try {
      await test(harness);
    } finally {
      await harness.close();
    }
  });
}

databaseTest('a dry run returns the SQL and changes nothing, and a second migration does nothing', async (harness) => {
  const where = { connectionString: harness.url, schema: harness.schema };
  const planned = await migrateMysqlStore({ ...where, dryRun: true });
  expect(planned).toContain(`create table if not exists \`${harness.schema}\`.job`);
  expect(planned).not.toMatch(/hf\.|%/);
  expect(await harness.query(`show databases like '${harness.schema}'`)).toEqual([]);
  await expect(harness.open({ migrate: false })).rejects.toThrow(
    /lacks migrations \(1, 2, 3(, \d+)+\).*migrateMysqlStore.*or check the schema/,
  );
  expect(await migrateMysqlStore(where)).toBe(planned);
  expect(await migrateMysqlStore(where)).toBe('');
  expect(await migrateMysqlStore({ ...where, dryRun: true })).toBe('');
  const store = await harness.open({ migrate: false });
  expect((await store.storage()).recovery.kind).toBe('new');
});

databaseTest('the SQL of a dry run works when it is run manually', async (harness) => {
  const where = { connectionString: harness.url, schema: harness.schema };
  const planned = await migrateMysqlStore({ ...where, dryRun: true });
  await harness.connected(async (runSql) => {
    for (const text of planned.split(';')) if (text.trim() !== '') await runSql(text);
  });
  expect(await migrateMysqlStore(where)).toBe('');
});

databaseTest('repeats an interrupted migration', async (harness) => {
  const where = { connectionString: harness.url, schema: harness.schema };
  const script = await migrateMysqlStore(where);
  const { storeId } = await (await harness.open()).storage();
  await harness.query(`delete from ${harness.schema}.migration`);
  for (const lost of ['act', 'process', 'name_lock']) await harness.query(`drop table ${harness.schema}.${lost}`);
  expect(await migrateMysqlStore(where)).toBe(script);
  const store = await harness.open({ migrate: false });
  expect((await store.storage()).storeId).toBe(storeId);
  expect(await harness.query(`select count(*) as slots from ${harness.schema}.name_lock`)).toEqual([
    { slots: 4096 + 1024 },
  ]);
});

databaseTest('creates the schema once when several stores open concurrently', async (harness) => {
  const stores = await Promise.all([harness.open(), harness.open(), harness.open()]);
  expect(new Set(await Promise.all(stores.map(async (store) => (await store.storage()).storeId))).size).toBe(1);
  expect(await harness.query(`select version from ${harness.schema}.migration`)).toHaveLength(MIGRATIONS.length);
});

databaseTest('rejects a schema from a newer version', async (harness) => {
  await (await harness.open()).close();
  await harness.query(`insert into ${harness.schema}.migration (version, what, ran_at_ms) values (99, 'to come', 0)`);
  await expect(harness.open()).rejects.toThrow(StoreOpenError);
  await expect(harness.open()).rejects.toThrow(/version 99/);
});

databaseTest("rejects foreign tables with the store's names, and leaves them unchanged", async (harness) => {
  const { schema } = harness;
  const where = { connectionString: harness.url, schema };
  const tables = async () =>
    (await harness.query<object>(`show full tables from ${schema}`)).map((row) => Object.values(row));
  for (const [foreign, names] of [
    [['table %.job (id int)'], 'job'],
    [['view %.queue as select 1 as one'], 'queue'],
    [['table %.migration (version varchar(20))', 'table %.job (id int)'], 'job, migration'],
  ] as const) {
    await harness.query(`create database ${schema}`);
    for (const text of foreign) await harness.query(`create ${text.replaceAll('%', schema)}`);
    const before = await tables();
    for (const open of [
      () => harness.open(),
      () => harness.open({ migrate: false }),
      () => migrateMysqlStore({ ...where, dryRun: true }),
    ]) {
      await expect(open()).rejects.toThrow(StoreOpenError);
      await expect(open()).rejects.toThrow(
        `schema ${schema} already contains objects with names that the store needs: ${names}.`,
      );
    }
    expect(await tables()).toEqual(before);
    await harness.query(`drop database ${schema}`);
  }
  // Tables with other names are not a conflict.
  await harness.query(`create database ${schema}`);
  await harness.query(`create table ${schema}.orders (id int)`);
  await harness.open();
});
