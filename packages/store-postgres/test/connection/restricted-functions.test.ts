import { InvalidArgumentError } from '@holdfast/contract';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { migratePostgresStore } from '../../src/index.js';
import { movablePostgresStore } from '../../src/moving.js';
import { findTestDatabase, NO_DATABASE, PostgresHarness } from '../harness/test-database.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const BY = { actor: 'operator' };
const READY = { state: 'ready', name: JOB.name } as const;
const REVOKED = [
  'pg_control_system',
  'pg_current_wal_lsn',
  'pg_total_relation_size',
  'pg_stat_get_dead_tuples',
  'pg_is_in_recovery',
];

const server = await findTestDatabase();

if (server === undefined) it('works without diagnostic functions', (context) => context.skip(NO_DATABASE));
else describe('a role that cannot execute diagnostic functions', () => restrictedRoleTests(server.url));

/** Function privileges are per database, so these tests create their own. */
function restrictedRoleTests(serverUrl: string): void {
  const admin = new PostgresHarness(serverUrl);
  const name = admin.schema;
  const ownerUrl = new URL(serverUrl);
  ownerUrl.pathname = name;
  const roleUrl = new URL(ownerUrl);
  roleUrl.searchParams.set('options', `-c role=${name}`);
  const asOwner = { connectionString: ownerUrl.href };

  beforeAll(async () => {
    await admin.query(`create role ${name}`);
    await admin.query(`create database ${name} owner ${name}`);
    const revoke = `revoke execute on function ${REVOKED.join(', ')} from public; revoke all on pg_settings from public`;
    await new PostgresHarness(ownerUrl.href).query(revoke);
  });
  afterAll(async () => {
    await admin.query(`drop database if exists ${name} with (force)`);
    await admin.query(`drop role ${name}`);
  });

  const test = it.extend<{ harness: PostgresHarness }>({
    harness: async ({ task: _ }, use) => {
      const harness = new PostgresHarness(roleUrl.href);
      await use(harness);
      await harness.close();
    },
  });

  test('creates the store, runs a job, and reports what it cannot measure as unknown', async ({ harness }) => {
    const store = await harness.open();
    await store.enqueue([JOB]);
    const claimed = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' });
    expect(await store.ack(claimed.map(({ id, token }) => ({ id, token })))).toEqual(['ok']);
    expect((await store.storage()).unknown).toEqual(['bytes', 'durableSeq']);
    expect(store.health().status).toBe('open');

    const measured = await (await harness.open(asOwner)).storage();
    expect(measured.unknown).toBeUndefined();
    expect(measured.bytes).toBeGreaterThan(0);
  });

  test("recognizes the transactions of its database without the server's start time", async ({ harness }) => {
    const owner = new PostgresHarness(ownerUrl.href);
    await owner.query('revoke execute on function pg_postmaster_start_time from public');
    onTestFinished(
      async () => void (await owner.query('grant execute on function pg_postmaster_start_time to public')),
    );
    await harness.open();
    // This role may execute more than the one of the transactions.
    const store = await harness.open(asOwner);
    const [own, foreign] = [await harness.begin(), await admin.begin()];
    await expect(store.enqueue([JOB], { transaction: foreign.transaction })).rejects.toThrow(
      'another server or database',
    );
    await foreign.rollback();
    await store.enqueue([JOB], { transaction: own.transaction });
    await own.commit();
    expect(await store.queues()).toMatchObject([{ counts: { ready: 1 } }]);
  });

  test('can run the SQL of a dry run', async ({ harness }) => {
    await harness.query(
      await migratePostgresStore({ connectionString: harness.url, schema: harness.schema, dryRun: true }),
    );
    expect((await (await harness.open({ migrate: false })).storage()).recovery.kind).toBe('new');
  });

  test('shares plans with a privileged role, even after a vacuum', async ({ harness }) => {
    const restricted = await harness.open();
    await restricted.enqueue([JOB, JOB]);
    const { asOf } = await restricted.plan({ all: READY });
    await harness.query(`vacuum (full, freeze) ${harness.schema}.migration`);
    for (const store of [await harness.open(asOwner), await harness.open()]) {
      expect(await store.cancel({ all: READY, asOf, limit: 1 }, BY)).toMatchObject({ done: 1 });
    }
  });

  test('notices that the store was restored from a dump', async ({ harness }) => {
    const original = await harness.open();
    await original.enqueue([JOB, JOB]);
    const { asOf } = await original.plan({ all: READY });
    await original.close();
    // A restore inserts every row again, and keeps the transaction numbers of a server that has had many more.
    await harness.query(`update ${harness.schema}.migration set what = what`);
    await harness.query(`update ${harness.schema}.ready set changed_in = '9000000000000'`);
    const restored = await harness.open();
    expect((await restored.plan({ all: READY })).matched.value).toBe(2);
    await expect(restored.cancel({ all: READY, asOf, limit: 1 }, BY)).rejects.toThrow(InvalidArgumentError);
  });

  test('identifies the store for a move as other roles do', async ({ harness }) => {
    const sides = [harness.url, ownerUrl.href].map((url) =>
      movablePostgresStore({ connectionString: url, schema: harness.schema }),
    );
    const [restricted, unrestricted] = await Promise.all(sides.map((side) => side.place()));
    await Promise.all(sides.map((side) => side.close()));
    expect(restricted).toBe(unrestricted);
  });
}
