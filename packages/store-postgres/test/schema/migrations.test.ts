import { StoreOpenError } from '@holdfast/contract';
import pg from 'pg';
import { expect, vi } from 'vitest';
import { migratePostgresStore, openPostgresStore } from '../../src/index.js';
import { MIGRATIONS } from '../../src/migrations/index.js';
import { databaseTests } from '../harness/test-database.js';

const databaseTest = databaseTests();
const WITHIN = { timeout: 15_000, interval: 20 };

databaseTest('a dry run returns the SQL and changes nothing, and a second migration does nothing', async (harness) => {
  const where = { connectionString: harness.url, schema: harness.schema };
  const planned = await migratePostgresStore({ ...where, dryRun: true });
  expect(planned).toContain(`create table "${harness.schema}".job`);
  expect(planned).not.toContain('hf.');
  await expect(harness.open({ migrate: false })).rejects.toThrow(
    /lacks migrations \(1, 2, 3(, \d+)+\).*migratePostgresStore.*or check the schema/,
  );
  expect(await migratePostgresStore(where)).toBe(planned);
  expect(await migratePostgresStore(where)).toBe('');
  expect(await migratePostgresStore({ ...where, dryRun: true })).toBe('');
  const store = await harness.open({ migrate: false });
  expect((await store.storage()).recovery.kind).toBe('new');
});

databaseTest('rejects a schema from a newer version', async (harness) => {
  await (await harness.open()).close();
  await harness.query(`insert into ${harness.schema}.migration (version, what) values (99, 'to come')`);
  await expect(harness.open()).rejects.toThrow(StoreOpenError);
  await expect(harness.open()).rejects.toThrow(/version 99/);
});

databaseTest('creates the schema once when several stores open concurrently', async (harness) => {
  const stores = await Promise.all([harness.open(), harness.open(), harness.open(), harness.open()]);
  expect(new Set(await Promise.all(stores.map(async (store) => (await store.storage()).storeId))).size).toBe(1);
  expect(await harness.query(`select version from ${harness.schema}.migration`)).toHaveLength(MIGRATIONS.length);
});

databaseTest('sees a schema that another process created while it waited for the migration lock', async (harness) => {
  const other = new pg.Client({ connectionString: harness.url });
  await other.connect();
  try {
    await (await harness.open()).close();
    // Renaming a schema does not invalidate the catalog cache of the waiting connection.
    await other.query(`alter schema ${harness.schema} rename to ${harness.schema}_other`);
    await other.query('begin');
    await other.query('select pg_advisory_xact_lock(hashtextextended($1, 0))', [`holdfast migrates ${harness.schema}`]);
    const opened = harness.open();
    const waiting =
      "select 1 from pg_stat_activity where wait_event = 'advisory' and pg_blocking_pids(pid) = $1::int4[]";
    const [{ pid } = { pid: 0 }] = (await other.query<{ pid: number }>('select pg_backend_pid() as pid')).rows;
    await vi.waitFor(async () => expect(await harness.query(waiting, [[pid]])).toHaveLength(1), WITHIN);
    await other.query(`alter schema ${harness.schema}_other rename to ${harness.schema}`);
    await other.query('commit');
    expect((await (await opened).storage()).recovery.kind).toBe('clean');
  } finally {
    await other.end();
  }
});

databaseTest("rejects foreign objects with the store's names, and leaves them unchanged", async (harness) => {
  const { schema } = harness;
  const where = { connectionString: harness.url, schema };
  const tables = async () =>
    (
      await harness.query<{ name: string }>(
        'select relname as name from pg_class where relnamespace = $1::regnamespace',
        [schema],
      )
    )
      .map(({ name }) => name)
      .sort();
  for (const [foreign, names] of [
    ['table %.job (id int)', 'job'],
    ['view %.queue as select 1', 'queue'],
    ['sequence %.token', 'token'],
    [
      'table %.migration (version text); create table %.job (id int); insert into %.migration values (20240101)',
      'job, migration',
    ],
  ] as const) {
    await harness.query(`create schema ${schema}; create ${foreign.replaceAll('%', schema)}`);
    const before = await tables();
    for (const open of [
      () => harness.open(),
      () => harness.open({ migrate: false }),
      () => migratePostgresStore({ ...where, dryRun: true }),
    ]) {
      await expect(open()).rejects.toThrow(StoreOpenError);
      await expect(open()).rejects.toThrow(
        `schema ${schema} already contains objects with names that the store needs: ${names}.`,
      );
    }
    expect(await tables()).toEqual(before);
    await harness.query(`drop schema ${schema} cascade`);
  }
  // Tables with other names are not a conflict.
  await harness.query(`create schema ${schema}; create table ${schema}.orders (id int)`);
  await harness.open();
});

for (const [damage, command, spared] of [
  ['dropped', 'drop table', []],
  ['dropped', 'drop table', ['migration']],
  ['truncated', 'truncate', []],
  ['truncated', 'truncate', ['migration']],
]) {
  databaseTest(`says that its tables were ${damage} (sparing: ${spared}), and how to start afresh`, async (harness) => {
    const { schema } = harness;
    await (await harness.open()).close();
    const tables = await harness.query('select tablename from pg_tables where schemaname = $1', [schema]);
    const names = tables.map(({ tablename }) => tablename).filter((name) => !spared.includes(name));
    await harness.query(`${command} ${names.map((name) => `${schema}.${name}`)} cascade`);
    const reset = `DROP SCHEMA "${schema}" CASCADE`;
    await expect(harness.open()).rejects.toThrow(new RegExp(`were ${damage}.*start afresh.*${reset}`));
    await harness.query(reset);
    await (await openPostgresStore({ connectionString: harness.url, schema })).close();
  });
}

databaseTest('recognizes a dropped store by its functions alone', async (harness) => {
  await (await harness.open()).close();
  for (const [kind, code] of Object.entries({ table: 'r', sequence: 'S' })) {
    const text =
      'select oid::regclass::text as name from pg_class where relnamespace = $1::regnamespace and relkind = $2';
    const objects = await harness.query(text, [harness.schema, code]);
    await harness.query(`drop ${kind} ${objects.map(({ name }) => name)} cascade`);
  }
  await expect(harness.open()).rejects.toThrow(/tables in schema \w+ were dropped/);
});
