import { checkFullServer, USER_CONNECTIONS } from '@holdfast/store-tests/suites';
import { expect, it } from 'vitest';
import { openMysqlStore } from '../../src/index.js';
import { findTestDatabase, MysqlHarness, NO_DATABASE } from '../harness/test-database.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };

const database = await findTestDatabase();

function databaseTest(name: string, test: (harness: MysqlHarness) => Promise<void>): void {
  it(name, async (context) => {
    if (database === undefined) return context.skip(NO_DATABASE);
    const harness = new MysqlHarness(database.url);
    try {
      await test(harness);
    } finally {
      await harness.close();
    }
  });
}

/** Runs a test as a user without any privileges. */
async function asUser(
  harness: MysqlHarness,
  test: (user: string, connectionString: string) => Promise<void>,
): Promise<void> {
  const name = `hf_${Math.random().toString(36).slice(2, 12)}`;
  const user = `'${name}'@'%'`;
  await harness.query(`create user ${user} identified by 'secret'`);
  try {
    const url = new URL(harness.url);
    url.username = name;
    url.password = 'secret';
    await test(user, url.href);
  } finally {
    await harness.query(`drop user ${user}`);
  }
}

async function expectWorking(harness: MysqlHarness, connectionString: string): Promise<void> {
  const store = await harness.open({ connectionString });
  await store.enqueue([JOB, { ...JOB, dedupe: { key: 'one' } }, { ...JOB, delayMs: 1 }], { requestId: 'one' });
  const [job] = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' });
  expect(await store.ack([{ id: job?.id ?? '', token: job?.token ?? '' }])).toEqual(['ok']);
  await store.sweepNow();
  expect((await store.queues())[0]?.counts).toMatchObject({ ready: 2, completed: 1 });
  await store.storage();
  await store.close();
}

databaseTest('a user without CREATE opens an existing store', async (harness) => {
  await asUser(harness, async (user, url) => {
    await (await harness.open()).close();
    await harness.query(`grant select, insert, update, delete on ${harness.schema}.* to ${user}`);
    await expectWorking(harness, url);
  });
});

databaseTest('names the missing privileges and the GRANT that adds them', async (harness) => {
  await asUser(harness, async (user, url) => {
    const { schema } = harness;
    const grant = (privileges: string) => `GRANT ${privileges} ON \`${schema}\`.* TO ${user}`;
    const all = grant('SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER');
    await expect(harness.open({ connectionString: url })).rejects.toThrow(all);
    await harness.query(`create database ${schema}`);
    await harness.query(grant('SELECT, INSERT, UPDATE, DELETE'));
    await expect(harness.open({ connectionString: url })).rejects.toThrow(grant('CREATE, ALTER'));
    await harness.query(grant('CREATE'));
    await expect(harness.open({ connectionString: url })).rejects.toThrow(grant('ALTER'));
    await harness.query(grant('ALTER'));
    await expectWorking(harness, url);
    await harness.query(`revoke update, create on ${schema}.* from ${user}`);
    await expect(harness.open({ connectionString: url })).rejects.toThrow(grant('UPDATE, CREATE'));
    await harness.query(grant('UPDATE'));
    await (await harness.open({ connectionString: url })).close();
  });
});

databaseTest("a user with privileges only on the URL's database needs no schema option", async (harness) => {
  await asUser(harness, async (user, url) => {
    await harness.query(`create database ${harness.schema}`);
    await harness.query(`grant all on ${harness.schema}.* to ${user}`);
    const store = await openMysqlStore({ connectionString: new URL(`/${harness.schema}`, url).href });
    await store.enqueue([JOB]).finally(() => store.close());
    expect(await harness.query(`select name from ${harness.schema}.holdfast_job`)).toEqual([{ name: JOB.name }]);
  });
});

databaseTest('calls wait for the open connections of a user with a limit', async (harness) => {
  await asUser(harness, async (user, connectionString) => {
    await harness.query(`grant all on ${harness.schema}.* to ${user}`);
    await harness.query(`alter user ${user} with max_user_connections ${USER_CONNECTIONS}`);
    await checkFullServer(harness, Object.assign(new URL(connectionString), { pathname: '/' }).href, 3306);
  });
});
