import process from 'node:process';
import { exerciseMoving } from '@holdfast/store-tests/suites';
import { expect, it, vi } from 'vitest';
import { movableMysqlStore } from '../src/moving.js';
import { findTestDatabase, MysqlHarness, NO_DATABASE } from './harness/test-database.js';

const database = await findTestDatabase();

function moveTest(name: string, test: (source: MysqlHarness, target: MysqlHarness) => Promise<void>): void {
  it(name, async (context) => {
    if (database === undefined) return context.skip(NO_DATABASE);
    const harnesses = [new MysqlHarness(database.url), new MysqlHarness(database.url)] as const;
    try {
      await test(...harnesses);
    } finally {
      for (const harness of harnesses) await harness.close();
    }
  });
}

/** Kills the connection that holds the table locks. */
async function endHolder(harness: MysqlHarness): Promise<void> {
  const [holder] = await harness.query<{ id: number }>(`select is_used_lock('hf:${harness.schema}:move') as id`);
  await harness.query(`kill ${holder?.id}`);
}

moveTest('names the missing privilege if the user cannot lock or seal the source', async (harness) => {
  const url = new URL(harness.url);
  url.username = `hf_${process.pid}`;
  url.password = 'secret';
  await (await harness.open()).close();
  await harness.query(`create user ${url.username}@'%' identified by 'secret'`);
  const store = movableMysqlStore({ connectionString: url.href, schema: harness.schema });
  try {
    await harness.query(`grant select, insert, update, delete, create on ${harness.schema}.* to ${url.username}@'%'`);
    const read = () => store.readWhole(async ({ identity }) => identity.storeId);
    await expect(read()).rejects.toMatchObject({
      code: 'MOVE_REFUSED',
      nextStep: `As an administrator, run: GRANT LOCK TABLES ON \`${harness.schema}\`.* TO …`,
    });
    await harness.query(`grant lock tables on ${harness.schema}.* to ${url.username}@'%'`);
    expect(await read()).toMatch(/^[0-9a-f]{32}$/);
    const sealSource = () => store.readWhole((_, seal) => seal({ target: 'there', atMs: 1 }));
    await expect(sealSource()).rejects.toMatchObject({ nextStep: expect.stringContaining('GRANT ALTER ON') });
    expect(await store.readSeal()).toBeUndefined();
    await harness.query(`grant alter on ${harness.schema}.* to ${url.username}@'%'`);
    await sealSource();
    expect(await store.unseal()).toBe(true);
  } finally {
    await store.close();
    await harness.query(`drop user ${url.username}@'%'`);
  }
});

moveTest('keeps counting changes after a seal has rebuilt their table', async (harness) => {
  await (await harness.open()).close();
  const changes = `${harness.schema}.job_change`;
  await harness.query(`insert into ${changes} (id) values (1000)`);
  await harness.query(`delete from ${changes}`);
  const store = movableMysqlStore({ connectionString: harness.url, schema: harness.schema });
  try {
    await store.readWhole((_, seal) => seal({ target: 'there', atMs: 1 }));
    await store.unseal();
  } finally {
    await store.close();
  }
  await harness.query(`insert into ${changes} () values ()`);
  expect(await harness.query(`select 1 from ${changes} where id > 1000`)).toHaveLength(1);
});

moveTest('blocks every write of an open store until the read has finished', async (harness) => {
  const store = await harness.open({ connectionsMax: 16, session: false });
  const job = { queue: 'q', name: 'n', payload: '1' };
  const keyed = { ...job, dedupe: { key: 'k' } };
  const [waiting] = await store.enqueue([{ ...job, queue: 'other' }, job, job]);
  const [acked, extended] = await store.claim({ queues: ['q'], limit: 2, leaseMs: 600_000, worker: 'w' });
  // Make the process look like a disconnected machine: no heartbeat, and expired leases.
  await harness.query(`update ${harness.schema}.lease set deadline_ms = 1`);
  await harness.query(`delete from ${harness.schema}.crew`);
  const from = movableMysqlStore({ connectionString: harness.url, schema: harness.schema });
  const by = { actor: 'ada' };
  const calls = {
    enqueue: () => store.enqueue([job]),
    'a keyed enqueue': () => store.enqueue([keyed]),
    'an enqueue under a request id': () => store.enqueue([job], { requestId: 'r' }),
    ack: () => store.ack([{ id: acked!.id, token: acked!.token }]),
    extend: () => store.extend([{ id: extended!.id, token: extended!.token, leaseMs: 600_000 }]),
    claim: () => store.claim({ queues: ['other'], limit: 1, leaseMs: 1000, worker: 'w' }),
    pause: () => store.pause('q', by),
    cancel: () => store.cancel({ ids: [waiting!.id] }, by),
  };
  const settled: string[] = [];
  const started: Promise<unknown>[] = [];
  try {
    await from.readWhole(async () => {
      for (const [name, call] of Object.entries(calls)) {
        const ended = call().finally(() => settled.push(name));
        // Avoids an unhandled rejection. The result is checked below.
        ended.catch(() => {});
        started.push(ended);
        // Enqueues of one tick would share a connection.
        await new Promise(setImmediate);
      }
      await vi.waitFor(
        async () => {
          const held = await harness.query(
            `select 1 from information_schema.processlist where info like ? and state like 'Waiting for table%'`,
            [`%${harness.schema}%`],
          );
          expect(held.length).toBeGreaterThanOrEqual(Object.keys(calls).length);
        },
        { timeout: 30_000, interval: 50 },
      );
      expect(settled).toEqual([]);
    });
    await Promise.all(started);
    expect(settled.toSorted()).toEqual(Object.keys(calls).toSorted());
  } finally {
    await from.close();
  }
});

exerciseMoving(moveTest, {
  port: 3306,
  movable: ({ url, schema }: MysqlHarness, other = url) => movableMysqlStore({ connectionString: other, schema }),
  change: (harness) =>
    harness.connected(async (runSql) => {
      await runSql('set session lock_wait_timeout = 1');
      await runSql(`update ${harness.schema}.ready set priority = priority`);
    }),
  disturb: endHolder,
  disturbed: 'MOVE_INTERRUPTED',
});
