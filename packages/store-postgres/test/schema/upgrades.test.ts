import { expect, onTestFinished, vi } from 'vitest';
import { migratePostgresStore } from '../../src/index.js';
import { MIGRATIONS } from '../../src/migrations/index.js';
import { movablePostgresStore, skipPostgresIds } from '../../src/moving.js';
import { databaseTests, type PostgresHarness, privateServerTests } from '../harness/test-database.js';

const databaseTest = databaseTests();
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const SKIPPED = /lacks migrations \(8.*can be used.*publication.*migratePostgresStore/;

async function createAtVersion(harness: PostgresHarness, version: number): Promise<void> {
  const script = await migratePostgresStore({ connectionString: harness.url, schema: harness.schema, dryRun: true });
  await harness.query(script.slice(0, script.indexOf(`\n-- ${version + 1}:`)));
}

/** Like `createAtVersion`, and then runs the later migrations that are not optional. */
async function createWithOptionalUpTo(harness: PostgresHarness, version: number): Promise<void> {
  const script = await migratePostgresStore({ connectionString: harness.url, schema: harness.schema, dryRun: true });
  const skipped = MIGRATIONS.filter((migration) => migration.version > version && migration.ifSkipped);
  const parts = script.split(/^(?=-- \d+:)/m);
  await harness.query(parts.filter((part) => !skipped.some((one) => part.startsWith(`-- ${one.version}:`))).join(''));
}

/** Opens the store, checks that it works, and returns its warnings. */
async function warningsOnOpen(harness: PostgresHarness, options = {}): Promise<string> {
  const logger = { log: vi.fn(), warn: vi.fn() };
  const store = await harness.open({ ...options, logger });
  expect(await store.enqueue([JOB])).toHaveLength(1);
  return logger.warn.mock.calls.join('\n');
}

databaseTest('a migration, and a process that waits for it, outlast callTimeoutMs', async (harness) => {
  const { schema } = harness;
  await createAtVersion(harness, 1);
  await harness.query(`alter table ${schema}.migration add check (version <> 5 or pg_sleep(3) is not null)`);
  const options = { callTimeoutMs: 2000, logger: { log: vi.fn(), warn: vi.fn() } };
  const migrating = `Migrating schema ${schema} to version 5 (limits).`;
  const locked = vi.waitFor(() => expect(options.logger.log).toHaveBeenCalledWith(migrating), { timeout: 30_000 });
  await Promise.all([harness.open(options), harness.open(options), locked.then(() => harness.open(options))]);
});

databaseTest('explains a migration that fails on an object that a restore has left behind', async (harness) => {
  const { url: connectionString, schema } = harness;
  await migratePostgresStore({ connectionString, schema });
  await harness.query(`delete from ${schema}.migration where abs(version) = 13`);
  const advice = /"enqueue_with_options" already exists.*pg_restore --clean.*Drop that object/;
  await expect(migratePostgresStore({ connectionString, schema })).rejects.toThrow(advice);
  expect(await warningsOnOpen(harness)).toMatch(advice);
  await harness.query(`drop function ${schema}.enqueue_with_options`);
  expect(await migratePostgresStore({ connectionString, schema })).toContain('-- 13:');
});

databaseTest('migration 14 is required, rewrites no table, and is recorded as additive', async (harness) => {
  const { schema } = harness;
  await createAtVersion(harness, 13);
  await expect(harness.open({ migrate: false })).rejects.toThrow('lacks migrations (14)');
  const files = () =>
    harness.query(`select pg_relation_filenode('${schema}.job') as job,
    pg_relation_filenode('${schema}.attempt') as attempt, (select max(version) from ${schema}.migration) as required`);
  const before = await files();
  expect(await warningsOnOpen(harness)).not.toContain('migrations');
  expect(await files()).toEqual(before);
});

databaseTest('migrates again after a dump of 0.5.0 was restored over the new functions', async (harness) => {
  const { url: connectionString, schema } = harness;
  await createAtVersion(harness, 13);
  const script = await migratePostgresStore({ connectionString, schema, dryRun: true });
  await harness.query(script.slice(script.indexOf('create or replace function'), script.indexOf('grant execute')));
  expect(await migratePostgresStore({ connectionString, schema })).toBe(script);
});

databaseTest('opens a schema with an unknown additive migration', async (harness) => {
  await (await harness.open()).close();
  await harness.query(`insert into ${harness.schema}.migration (version, what) values (-99, 'to come')`);
  expect(await warningsOnOpen(harness, { migrate: false })).not.toContain('migrations');
});

databaseTest(
  'with migrate: false, a store without its optional migrations opens, and a move finds it',
  async (harness) => {
    await createWithOptionalUpTo(harness, 7);
    expect(await warningsOnOpen(harness, { migrate: false })).toMatch(SKIPPED);
    const source = movablePostgresStore({ connectionString: harness.url, schema: harness.schema });
    onTestFinished(() => source.close());
    expect(await source.storeId()).toBeDefined();
  },
);

databaseTest(
  'a role that cannot alter the tables skips optional migrations, unless it asks for them',
  async (harness) => {
    const { schema } = harness;
    await createWithOptionalUpTo(harness, 7);
    await harness.query(`create role ${schema}; grant usage on schema ${schema} to ${schema};
    grant select, insert, update, delete on all tables in schema ${schema} to ${schema};
    grant usage on all sequences in schema ${schema} to ${schema}`);
    onTestFinished(async () => void (await harness.query(`drop role ${schema}`)));
    const url = new URL(harness.url);
    url.searchParams.set('options', `-c role=${schema}`);
    expect(await warningsOnOpen(harness, { connectionString: url.href })).toMatch(SKIPPED);
    await expect(migratePostgresStore({ connectionString: url.href, schema })).rejects.toThrow('cannot alter them');
  },
);

databaseTest('an open transaction postpones optional migrations to the next boot', async (harness) => {
  await createWithOptionalUpTo(harness, 7);
  const { transaction, commit } = await harness.begin();
  await transaction.run(`select from ${harness.schema}.ledger`, []);
  expect(await warningsOnOpen(harness)).toContain('could not lock');
  await commit();
  expect(await warningsOnOpen(harness)).not.toMatch(SKIPPED);
});

for (const [held, next] of [
  ['job', 'ledger'],
  ['ledger', 'job'],
]) {
  databaseTest(`an upgrade gives way to a transaction that locks ${held} and then ${next}`, async (harness) => {
    const { schema } = harness;
    await createAtVersion(harness, 6);
    const { transaction, commit } = await harness.begin();
    await transaction.run(`select from ${schema}.${held}`, []);
    const warnings = warningsOnOpen(harness);
    const waiting = `select from pg_locks where relation = '${schema}.${held}'::regclass and not granted`;
    await vi.waitFor(async () => expect(await harness.query(waiting)).not.toEqual([]), 15_000);
    await transaction.run(`select from ${schema}.${next}`, []);
    await commit();
    expect(await warnings).not.toContain('migrations');
  });
}

databaseTest('retention works in a publication, and every table accepts deletes', async (harness) => {
  const { schema } = harness;
  const store = await harness.open({ retention: { completed: { count: 1 } } });
  const rows = await harness.query<{ tablename: string }>('select * from pg_tables where schemaname = $1', [schema]);
  const tables = rows.map(({ tablename }) => `${schema}.${tablename}`);
  await harness.query(`create publication ${schema} for table ${tables.join(', ')}`);
  onTestFinished(async () => void (await harness.query(`drop publication ${schema}`)));
  await harness.query(tables.map((table) => `delete from ${table} where false;`).join(''));
  await store.enqueue([JOB, JOB, JOB]);
  const jobs = await store.claim({ queues: ['mail'], limit: 3, leaseMs: 60_000, worker: 'one' });
  await store.ack(jobs.map(({ id, token }) => ({ id, token })));
  await store.sweepNow();
  expect((await store.queues())[0]?.counts.completed).toBe(1);
});

databaseTest('draws ids and tokens without the migration that protects them, and after it has run', async (harness) => {
  const connection = { connectionString: harness.url, schema: harness.schema };
  await createWithOptionalUpTo(harness, 8);
  const store = await harness.open({ migrate: false, logger: { log: vi.fn(), warn: vi.fn() } });
  const runJobs = async (queue: string) => {
    const job = { ...JOB, queue };
    const [first] = await store.enqueue([job, job]);
    await store.enqueue([job, { ...job, name: 'other' }]);
    await store.clone(first!.id, { actor: 'ada' });
    const { transaction, commit } = await harness.begin();
    await store.enqueue([{ ...job, dedupe: { key: 'one', onConflict: 'replace' } }], { transaction });
    const delayed = { ...job, delayMs: 3_600_000 };
    for (const jobs of [[delayed], [delayed, delayed]]) {
      await store.enqueue(jobs, { transaction });
      await store.enqueue(jobs, { transaction, requestId: `${queue} ${jobs.length}` });
    }
    await commit();
    const leases = await store.claim({ queues: [queue], limit: 10, leaseMs: 60_000, worker: 'one' });
    expect(await store.ack(leases)).toEqual(Array(6).fill('ok'));
  };
  await runJobs('before');
  expect(await store.maxPlanAgeMs?.()).toBe(Number.POSITIVE_INFINITY);
  await expect(skipPostgresIds(connection)).rejects.toThrow('lacks migrations');
  await migratePostgresStore(connection);
  await skipPostgresIds(connection);
  await runJobs('after');
});

// A concurrent index build waits for every older snapshot, including those of other tests.
privateServerTests()(
  'a large store works without the indexes of names, and builds them on request without blocking',
  async (harness) => {
    const { schema } = harness;
    const connection = { connectionString: harness.url, schema };
    await createWithOptionalUpTo(harness, 8);
    await harness.query(`insert into ${schema}.job (number, queue_id, name, enqueued_at_ms, backoff_base_ms, backoff_max_ms,
    payload_size, backoff_doubles, backoff_jitter) select generate_series(0, 50000), 0, 'old', 0, 0, 0, 0, false, ''`);
    expect(await warningsOnOpen(harness)).toMatch(/lacks migrations \(10, 12\).*migratePostgresStore/);
    const store = await harness.open({ logger: { log: vi.fn(), warn: vi.fn() } });
    const { transaction, commit } = await harness.begin();
    await store.enqueue([JOB], { transaction });
    const planned = await migratePostgresStore({ ...connection, dryRun: true });
    const migrations = Promise.all([migratePostgresStore(connection), migratePostgresStore(connection)]);
    const indexes = () =>
      harness.query(`select indisvalid from pg_index where indexrelid::regclass::text ~ '^${schema}.*_name$'`);
    await vi.waitFor(async () => expect(await indexes()).toEqual([{ indisvalid: false }]), 15_000);
    const claim = { queues: ['mail'], names: ['send'], limit: 5, leaseMs: 60_000, worker: 'one' };
    expect(await store.claim(claim)).toHaveLength(1);
    await store.enqueue([{ ...JOB, group: 'A' }]);
    expect(await store.claim(claim)).toHaveLength(1);
    await commit();
    expect(await migrations).toContain(planned);
    expect(await indexes()).toEqual([{ indisvalid: true }, { indisvalid: true }]);
    expect(await warningsOnOpen(harness)).not.toContain('migrations');
  },
  120_000,
);
