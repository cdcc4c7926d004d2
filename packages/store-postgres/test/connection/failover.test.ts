import { join } from 'node:path';
import { TcpProxy } from '@holdfast/store-tests';
import { checkFailover, checkFailoverOfWorker, type Rewind } from '@holdfast/store-tests/suites';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { migratePostgresStore, type PostgresTransaction } from '../../src/index.js';
import { skipPostgresIds } from '../../src/moving.js';
import { NO_CLUSTER, PrivateCluster } from '../harness/private-cluster.js';
import { PostgresHarness } from '../harness/test-database.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };

const cluster = await PrivateCluster.start(['wal_keep_size=1GB']);
afterAll(() => cluster?.close());

interface Setup {
  readonly primary: PrivateCluster;
  readonly proxy: TcpProxy;
  /** Connects through the proxy, as a role that has only the documented grants. */
  readonly harness: PostgresHarness;
}

function test(name: string, run: (setup: Setup) => Promise<void>): void {
  it(name, async (context) => {
    if (cluster === undefined) return context.skip(NO_CLUSTER);
    const { proxy, url } = await TcpProxy.before(cluster.url, 5432);
    const role = `app${new URL(url).port}`;
    const harness = new PostgresHarness(url.replace('//postgres@', `//${role}@`));
    const { schema } = harness;
    await migratePostgresStore({ connectionString: cluster.url, schema });
    await query(
      cluster,
      `create role ${role} login; grant usage on schema ${schema} to ${role};
      grant select, insert, update, delete on all tables in schema ${schema} to ${role};
      grant usage on all sequences in schema ${schema} to ${role};
      revoke all on ${schema}.last_incarnation, ${schema}.last_skip_ms, ${schema}.last_skipped_queue from ${role}`,
    );
    try {
      await run({ primary: cluster, proxy, harness });
    } finally {
      // The role may not drop the schema, which goes with the server.
      await harness.close().catch(() => {});
      await proxy.close();
    }
  });
}

function query(server: PrivateCluster, text: string): Promise<unknown[]> {
  return new PostgresHarness(server.url).query(text);
}

async function copyOf(primary: PrivateCluster): Promise<PrivateCluster> {
  const copy = await primary.standby();
  onTestFinished(() => copy.close());
  return copy;
}

function laggingStandby({ primary, proxy }: Setup): Rewind {
  let standby: PrivateCluster;
  return {
    async copy() {
      standby = await copyOf(primary);
      await standby.up(['primary_conninfo=']);
    },
    async replace() {
      await query(standby, 'select pg_promote()');
      proxy.redirect(standby.port);
    },
  };
}

/** Breaks no connection, so the running stores keep their caches. */
function restoredDump({ primary, harness }: Setup): Rewind {
  const file = join(primary.directory, 'dump');
  return {
    copy: () => primary.runClient('pg_dump', '--format=custom', `--schema=${harness.schema}`, `--file=${file}`),
    replace: () => primary.runClient('pg_restore', '--clean', '--single-transaction', file),
  };
}

test('reuses no id or token on a promoted standby', (setup) => checkFailover(setup.harness, laggingStandby(setup)));

test('accepts the transactions of a promoted standby, and rejects those of the old primary', async (setup) => {
  const { primary, harness } = setup;
  const { copy, replace } = laggingStandby(setup);
  const store = await harness.open();
  await copy();
  await replace();
  const current = await harness.begin();
  await vi.waitFor(() => store.enqueue([JOB]));
  await store.enqueue([JOB], { transaction: current.transaction });
  await current.commit();
  const { transaction, rollback } = await new PostgresHarness(primary.url).begin();
  await expect(store.enqueue([JOB], { transaction }).finally(rollback)).rejects.toThrow('another server or database');
});

test('keeps workers and listeners going on a promoted standby', (setup) =>
  checkFailoverOfWorker(setup.harness, laggingStandby(setup)));

test('reuses no id or token after a point-in-time restore', async ({ primary, proxy, harness }) => {
  const backup = await copyOf(primary);
  await checkFailover(harness, {
    copy: () => query(primary, "select pg_create_restore_point('target')"),
    async replace() {
      await backup.up(['recovery_target_name=target', 'recovery_target_action=promote']);
      const isRecovering = () => query(backup, 'select 1 where pg_is_in_recovery()');
      await vi.waitFor(async () => expect(await isRecovering()).toEqual([]), { timeout: 30_000 });
      proxy.redirect(backup.port);
    },
  });
});

test('reuses no id or token when a dump is restored on the running server, even twice', async (setup) => {
  const { harness } = setup;
  const { copy, replace } = restoredDump(setup);
  await checkFailover(harness, { copy, replace });
  const ids = new Set<string>();
  for (let restores = 0; restores < 2; restores++) {
    await replace();
    const store = await harness.open();
    ids.add((await store.enqueue([JOB]))[0]!.id);
    await store.close();
  }
  expect(ids.size).toBe(2);
});

test('skips ids on request, and otherwise keeps them consecutive', async ({ harness }) => {
  const nextId = async () => (await (await harness.open()).enqueue([JOB]))[0]!.id.split('-')[1];
  expect([await nextId(), await nextId()]).toEqual(['1', '2']);
  await skipPostgresIds({ connectionString: harness.url, schema: harness.schema });
  expect(await nextId()).toHaveLength(10);
});

test('tells a lost queue from a new one in transactions above READ COMMITTED', async (setup) => {
  const { harness } = setup;
  const rewind = restoredDump(setup);
  const open = () => harness.open({ session: false, sweepMs: 60_000 });
  const [one, other] = [await open(), await open()];
  await rewind.copy();
  for (const store of [one, other]) await store.enqueue([JOB]);
  await rewind.replace();
  const begin = async (level: string) => {
    const begun = await harness.begin();
    await begun.transaction.run(`set transaction isolation level ${level}`, []);
    await begun.transaction.run('select 1', []);
    return begun;
  };
  const change = { writes: [{ namespace: 'orders', key: 'one', value: '', ifVersion: null, jobs: [JOB] }] };
  for (const [level, write] of [
    ['repeatable read', (transaction: PostgresTransaction) => one.enqueue([JOB], { transaction })],
    ['serializable', (transaction: PostgresTransaction) => other.commit(change, { transaction })],
  ] as const) {
    const first = await begin(level);
    await expect(write(first.transaction)).rejects.toThrow('queue was lost');
    await first.rollback();
    const retry = await begin(level);
    await write(retry.transaction);
    await retry.commit();
  }

  const { transaction, commit } = await begin('repeatable read');
  await one.enqueue([{ ...JOB, queue: 'new' }]);
  await one.enqueue([{ ...JOB, queue: 'new' }], { transaction });
  await commit();
  expect((await one.queues()).map(({ counts }) => counts.ready)).toEqual([2, 2]);
});

test("does not evaluate a view in place of its sequence with the migrating role's rights", async ({
  primary,
  harness,
}) => {
  const sequence = `${harness.schema}.last_incarnation`;
  await query(primary, `drop sequence ${sequence}; create view ${sequence} as select 1 / 0 as last_value`);
  await expect(harness.query(`select ${harness.schema}.protect_ids(false)`)).rejects.toMatchObject({ code: '42809' });
});
