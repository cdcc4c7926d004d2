import { expect, it } from 'vitest';
import { openMysqlStore } from '../../src/index.js';
import { findTestDatabase, MysqlHarness, NO_DATABASE } from '../harness/test-database.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };

const database = await findTestDatabase();

function overRig(name: string, test: (rig: MysqlHarness) => Promise<void>): void {
  it(name, async (context) => {
    if (database === undefined) return context.skip(NO_DATABASE);
    const rig = new MysqlHarness(database.url);
    try {
      await test(rig);
    } finally {
      await rig.close();
    }
  });
}

/** Runs a test as a user without any privileges. */
async function asUser(
  rig: MysqlHarness,
  test: (user: string, connectionString: string) => Promise<void>,
): Promise<void> {
  const name = `hf_${Math.random().toString(36).slice(2, 12)}`;
  const user = `'${name}'@'%'`;
  await rig.query(`create user ${user} identified by 'secret'`);
  try {
    const url = new URL(rig.url);
    url.username = name;
    url.password = 'secret';
    await test(user, url.href);
  } finally {
    await rig.query(`drop user ${user}`);
  }
}

async function expectWorking(rig: MysqlHarness, connectionString: string): Promise<void> {
  const store = await rig.open({ connectionString });
  await store.enqueue([JOB, { ...JOB, dedupe: { key: 'one' } }, { ...JOB, delayMs: 1 }], { requestId: 'one' });
  const [job] = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' });
  expect(await store.ack([{ id: job?.id ?? '', token: job?.token ?? '' }])).toEqual(['ok']);
  await store.sweepNow();
  expect((await store.queues())[0]?.counts).toMatchObject({ ready: 2, completed: 1 });
  await store.storage();
  await store.close();
}

overRig('a user without CREATE opens an existing store', async (rig) => {
  await asUser(rig, async (user, url) => {
    await (await rig.open()).close();
    await rig.query(`grant select, insert, update, delete on ${rig.schema}.* to ${user}`);
    await expectWorking(rig, url);
  });
});

overRig('names the missing privileges and the GRANT that adds them', async (rig) => {
  await asUser(rig, async (user, url) => {
    const { schema } = rig;
    const grant = (rights: string) => `GRANT ${rights} ON \`${schema}\`.* TO ${user}`;
    const all = grant('SELECT, INSERT, UPDATE, DELETE, CREATE');
    await expect(rig.open({ connectionString: url })).rejects.toThrow(all);
    await rig.query(`create database ${schema}`);
    await rig.query(grant('SELECT, INSERT, UPDATE, DELETE'));
    await expect(rig.open({ connectionString: url })).rejects.toThrow(grant('CREATE'));
    await rig.query(grant('CREATE'));
    await expectWorking(rig, url);
    await rig.query(`revoke update, create on ${schema}.* from ${user}`);
    await expect(rig.open({ connectionString: url })).rejects.toThrow(grant('UPDATE, CREATE'));
    await rig.query(grant('UPDATE'));
    await (await rig.open({ connectionString: url })).close();
  });
});

overRig("a user with privileges only on the URL's database needs no schema option", async (rig) => {
  await asUser(rig, async (user, url) => {
    await rig.query(`create database ${rig.schema}`);
    await rig.query(`grant all on ${rig.schema}.* to ${user}`);
    const store = await openMysqlStore({ connectionString: new URL(`/${rig.schema}`, url).href });
    await store.enqueue([JOB]).finally(() => store.close());
    expect(await rig.query(`select name from ${rig.schema}.holdfast_job`)).toEqual([{ name: JOB.name }]);
  });
});
