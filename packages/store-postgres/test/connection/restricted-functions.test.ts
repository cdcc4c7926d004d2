import { InvalidArgumentError } from '@holdfast/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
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

  const test = it.extend<{ rig: PostgresHarness }>({
    rig: async ({ task: _ }, use) => {
      const rig = new PostgresHarness(roleUrl.href);
      await use(rig);
      await rig.close();
    },
  });

  test('creates the store, runs a job, and reports what it cannot measure as unknown', async ({ rig }) => {
    const store = await rig.open();
    await store.enqueue([JOB]);
    const claimed = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' });
    expect(await store.ack(claimed.map(({ id, token }) => ({ id, token })))).toEqual(['ok']);
    expect((await store.storage()).unknown).toEqual(['bytes', 'durableSeq']);
    expect(store.health().status).toBe('open');

    const measured = await (await rig.open(asOwner)).storage();
    expect(measured.unknown).toBeUndefined();
    expect(measured.bytes).toBeGreaterThan(0);
  });

  test('can run the SQL of a dry run', async ({ rig }) => {
    await rig.query(await migratePostgresStore({ connectionString: rig.url, schema: rig.schema, dryRun: true }));
    expect((await (await rig.open({ migrate: false })).storage()).recovery.kind).toBe('new');
  });

  test('shares plans with a privileged role, even after a vacuum', async ({ rig }) => {
    const restricted = await rig.open();
    await restricted.enqueue([JOB, JOB]);
    const { asOf } = await restricted.plan({ all: READY });
    await rig.query(`vacuum (full, freeze) ${rig.schema}.migration`);
    for (const store of [await rig.open(asOwner), await rig.open()]) {
      expect(await store.cancel({ all: READY, asOf, limit: 1 }, BY)).toMatchObject({ done: 1 });
    }
  });

  test('notices that the store was restored from a dump', async ({ rig }) => {
    const original = await rig.open();
    await original.enqueue([JOB, JOB]);
    const { asOf } = await original.plan({ all: READY });
    await original.close();
    // A restore inserts every row again, and keeps the transaction numbers of a server that has had many more.
    await rig.query(`update ${rig.schema}.migration set what = what`);
    await rig.query(`update ${rig.schema}.ready set changed_in = '9000000000000'`);
    const restored = await rig.open();
    expect((await restored.plan({ all: READY })).matched.value).toBe(2);
    await expect(restored.cancel({ all: READY, asOf, limit: 1 }, BY)).rejects.toThrow(InvalidArgumentError);
  });

  test('identifies the store for a move as other roles do', async ({ rig }) => {
    const sides = [rig.url, ownerUrl.href].map((url) =>
      movablePostgresStore({ connectionString: url, schema: rig.schema }),
    );
    const [restricted, unrestricted] = await Promise.all(sides.map((side) => side.place()));
    await Promise.all(sides.map((side) => side.close()));
    expect(restricted).toBe(unrestricted);
  });
}
