import { expect, vi } from 'vitest';
import type { PostgresStoreOptions } from '../../src/index.js';
import { migratePostgresStore } from '../../src/index.js';
import { databaseTests, type PostgresHarness } from '../harness/test-database.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const databaseTest = databaseTests();

/** Runs a test as a role without any privileges. */
async function asRole(
  harness: PostgresHarness,
  test: (role: string, options: Partial<PostgresStoreOptions>) => Promise<void>,
): Promise<void> {
  const role = `${harness.schema}_role`;
  await harness.query(`create role ${role}`);
  try {
    const url = new URL(harness.url);
    url.searchParams.set('options', `-c role=${role}`);
    await test(role, { connectionString: url.href });
  } finally {
    await harness.close();
    await harness.query(`drop owned by ${role}; drop role ${role}`);
  }
}

function granted(schema: string, role: string): string {
  return `grant usage on schema ${schema} to ${role};
    grant select, insert, update, delete on all tables in schema ${schema} to ${role};
    grant usage on all sequences in schema ${schema} to ${role}`;
}

async function expectWorking(harness: PostgresHarness, options: Partial<PostgresStoreOptions>): Promise<void> {
  const store = await harness.open(options);
  await store.enqueue([JOB, { ...JOB, dedupe: { key: 'one' } }, { ...JOB, delayMs: 1 }], { requestId: 'one' });
  const [job] = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' });
  expect(await store.ack([{ id: job?.id ?? '', token: job?.token ?? '' }])).toEqual(['ok']);
  await store.sweepNow();
  expect((await store.queues())[0]?.counts).toMatchObject({ ready: 2, completed: 1 });
  await store.storage();
  await store.close();
}

databaseTest('a role without CREATE opens an existing store', async (harness) => {
  await asRole(harness, async (role, options) => {
    await (await harness.open()).close();
    await harness.query(granted(harness.schema, role));
    await expectWorking(harness, options);
  });
});

databaseTest('a role with CREATE on an existing schema needs no privilege on the database', async (harness) => {
  await asRole(harness, async (role, options) => {
    await harness.query(`create schema ${harness.schema}; grant usage, create on schema ${harness.schema} to ${role}`);
    const { connectionString } = options;
    const planned = await migratePostgresStore({ connectionString, schema: harness.schema, dryRun: true });
    expect(planned).not.toContain('create schema');
    await expectWorking(harness, options);
  });
});

databaseTest('names the missing privileges and the GRANT that adds them', async (harness) => {
  await asRole(harness, async (role, options) => {
    const { schema } = harness;
    const { pathname } = new URL(harness.url);
    await expect(harness.open(options)).rejects.toThrow(`GRANT CREATE ON DATABASE ${pathname.slice(1)} TO ${role}`);
    await harness.query(`create schema ${schema}`);
    await expect(harness.open(options)).rejects.toThrow(`GRANT USAGE, CREATE ON SCHEMA "${schema}" TO ${role}`);
    await (await harness.open()).close();
    for (const privilege of [
      `GRANT USAGE ON SCHEMA "${schema}" TO ${role}`,
      `GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA "${schema}" TO ${role}`,
      `GRANT USAGE ON ALL SEQUENCES IN SCHEMA "${schema}" TO ${role}`,
    ]) {
      await expect(harness.open(options)).rejects.toThrow(privilege);
      await harness.query(privilege);
    }
    await expectWorking(harness, options);
  });
});

for (const [functions, effect] of [
  [['enqueue_one_v2', 'swap_entry'], 'slower'],
  [['protect_ids', 'require_queues'], 'reused'],
]) {
  databaseTest(
    `works without the right to execute ${functions.join(' and ')}, and names the GRANT`,
    async (harness) => {
      await asRole(harness, async (role, options) => {
        const { schema } = harness;
        const owner = await harness.open();
        const list = functions.map((name) => `"${schema}".${name}`).join(', ');
        await harness.query(`${granted(schema, role)}; revoke execute on function ${list} from public`);
        const logger = { log() {}, warn: vi.fn() };
        const store = await harness.open({ ...options, logger });
        await store.enqueue([JOB]);
        await store.enqueue([JOB], { requestId: 'lone' });
        await store.commit({ writes: [{ namespace: 'things', key: 'one', value: '', ifVersion: null }] });
        expect((await owner.queues())[0].counts.ready).toBe(2);
        const grant = `GRANT EXECUTE ON FUNCTION ${list} TO ${role}`;
        expect(logger.warn.mock.calls).toEqual([[expect.stringMatching(`${effect}.*${grant}`)]]);
        await harness.query(grant);
        await harness.open({ ...options, logger });
        expect(logger.warn).toHaveBeenCalledOnce();
      });
    },
  );
}

databaseTest("the role of an application's transaction needs no right to execute the shortcuts", async (harness) => {
  await asRole(harness, async (role) => {
    const { schema } = harness;
    const functions = `${schema}.enqueue_one_v2, ${schema}.enqueue_with_options_v2`;
    await (await harness.open()).close();
    await harness.query(`${granted(schema, role)}; revoke execute on function ${functions} from public`);
    const store = await harness.open();
    const { transaction, commit } = await harness.begin();
    await transaction.run(`set role ${role}`, []);
    expect(await store.enqueue([JOB], { transaction })).toMatchObject([{ outcome: 'created' }]);
    await commit();
  });
});

databaseTest('the enqueue function needs no grant of its own', async (harness) => {
  await asRole(harness, async (role) => {
    const { schema } = harness;
    const store = await harness.open();
    await harness.query(granted(schema, role));
    const { transaction, commit } = await harness.begin();
    await transaction.run(`set role ${role}`, []);
    const run = vi.fn(transaction.run);
    await store.enqueue([{ ...JOB, dedupe: { key: 'one' } }], { transaction: { run }, requestId: 'order' });
    expect(run.mock.lastCall[0]).toContain('enqueue_with_options');
    await commit();
  });
});
