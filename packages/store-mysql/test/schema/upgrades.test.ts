import { expect, it, onTestFinished, vi } from 'vitest';
import { migrateMysqlStore } from '../../src/index.js';
import { MIGRATIONS } from '../../src/migrations/index.js';
import { findTestDatabase, MysqlHarness, NO_DATABASE } from '../harness/test-database.js';

const database = await findTestDatabase();

/** Registers a test that starts with the schema of the first release. */
function upgradeTest(name: string, test: (harness: MysqlHarness) => Promise<void>): void {
  it(name, async (context) => {
    if (database === undefined) return context.skip(NO_DATABASE);
    const harness = new MysqlHarness(database.url);
    onTestFinished(() => harness.close());
    const script = await migrateMysqlStore({ connectionString: harness.url, schema: harness.schema, dryRun: true });
    await harness.connected(async (runSql) => {
      for (const text of script.slice(0, script.indexOf(';\n\n-- 2:')).split(';')) await runSql(text);
    });
    await test(harness);
  });
}

const versionsOf = (harness: MysqlHarness) => harness.query(`select version from ${harness.schema}.migration`);

upgradeTest('changes nothing until the user has every privilege, which a role can provide', async (harness) => {
  const { schema } = harness;
  const [user, role] = [schema, `${schema}_r`];
  await harness.query(`create user ${user} identified by 'secret'`);
  await harness.query(`create role ${role}`);
  onTestFinished(async () => {
    await harness.query(`drop user ${user}`);
    await harness.query(`drop role ${role}`);
  });
  const url = Object.assign(new URL(harness.url), { username: user, password: 'secret', pathname: schema });
  const columns = () =>
    harness.query('select count(*) from information_schema.columns where table_schema = ?', [schema]);
  const before = await columns();
  for (const privileges of [`select, insert, update, delete, create on ${schema}.*`, `alter on ${schema}.ready`]) {
    await harness.query(`grant ${privileges} to ${user}`);
    await expect(harness.open({ connectionString: url.href })).rejects.toThrow('GRANT ALTER ON');
    expect([await columns(), await versionsOf(harness)]).toEqual([before, [{ version: 1 }]]);
  }
  await harness.query(`grant alter on ${schema}.* to ${role}`);
  await harness.query(`grant ${role} to ${user}`);
  await harness.query(`set default role ${role} ${database?.kind === 'MySQL' ? 'to' : 'for'} ${user}`);
  await harness.open({ connectionString: url.href });
  expect(await versionsOf(harness)).toHaveLength(MIGRATIONS.length);
});

upgradeTest('an upgrade that fails halfway records no version, and can be repeated', async (harness) => {
  const { schema } = harness;
  await harness.query(`rename table ${schema}.death to ${schema}.hidden`);
  await expect(harness.open()).rejects.toThrow('death');
  expect(await versionsOf(harness)).toEqual([{ version: 1 }]);
  await harness.query(`rename table ${schema}.hidden to ${schema}.death`);
  await harness.open();
  expect(await versionsOf(harness)).toHaveLength(MIGRATIONS.length);
});

upgradeTest('a migration, and a process that waits for it, outlast callTimeoutMs', async (harness) => {
  const { schema } = harness;
  await harness.query(`create trigger ${schema}.slow before insert on ${schema}.migration
    for each row set @slept = sleep(if(new.version = 5, 4, 0))`);
  const options = { callTimeoutMs: 2000, logger: { log: vi.fn(), warn: vi.fn() } };
  await Promise.all([harness.open(options), harness.open(options)]);
  expect(options.logger.log).toHaveBeenCalledWith(`Migrating schema ${schema} to version 5 (limits).`);
});

upgradeTest('migration 8 is required, blocks no writes, and is recorded as additive', async (harness) => {
  const { url: connectionString, schema } = harness;
  const script = await migrateMysqlStore({ connectionString, schema, dryRun: true });
  const [earlier, facts] = script.split(';\n\n-- 8:');
  await harness.connected(async (runSql) => {
    for (const text of earlier.split(';')) await runSql(text);
    await runSql(`insert into ${schema}.migration values (6, '', 0)`);
    for (const text of facts.match(/^alter table [^;]+/gm)) {
      await runSql(`${text}, algorithm = ${text.includes('add key') ? 'inplace, lock = none' : 'instant'}`);
    }
  });
  await expect(harness.open({ migrate: false })).rejects.toThrow(/lacks migrations \(.*8\)/);
  await harness.open();
  expect(await harness.query(`select max(version) as required from ${schema}.migration`)).toEqual([{ required: 6 }]);
});

upgradeTest('opens a schema with an unknown additive migration', async (harness) => {
  await (await harness.open()).close();
  await harness.query(`insert into ${harness.schema}.migration values (-99, 'to come', 0)`);
  expect((await harness.open({ migrate: false })).health().status).toBe('open');
});

upgradeTest('every table has the primary key that clusters and sql_require_primary_key need', async (harness) => {
  await harness.open();
  const withoutKey = `select table_name from information_schema.columns where table_schema = ?
    group by table_name having sum(column_key = 'PRI') = 0`;
  expect(await harness.query(withoutKey, [harness.schema])).toEqual([]);
});

upgradeTest('claims and lists by name without the optional indexes of names', async (harness) => {
  const { schema } = harness;
  await migrateMysqlStore({ connectionString: harness.url, schema });
  await harness.query(`drop index ready_name on ${schema}.ready`);
  await harness.query(`drop index job_name on ${schema}.job`);
  await harness.query(`delete from ${schema}.migration where version = -7`);
  const logger = { log: vi.fn(), warn: vi.fn() };
  const store = await harness.open({ migrate: false, logger });
  expect(logger.warn.mock.calls.join()).toContain('lacks migrations (7), but can be used');
  for (const fields of [{}, { group: 'A' }]) {
    await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}', ...fields }]);
    expect(
      await store.claim({ queues: ['mail'], names: ['send'], limit: 1, leaseMs: 60_000, worker: 'one' }),
    ).toHaveLength(1);
  }
  expect((await store.browse({ name: 'send' }, { limit: 5 })).rows).toHaveLength(2);
});
