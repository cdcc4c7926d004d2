import { randomUUID } from 'node:crypto';
import type { JobStore } from '@holdfast/contract';
import { expect, onTestFinished, vi } from 'vitest';
import { openPostgresView } from '../../src/internal.js';
import { movablePostgresStore, skipPostgresIds } from '../../src/moving.js';
import { inSchema } from '../../src/sql/schema.js';
import { LAGGING_SEQUENCES } from '../../src/statements/sequences.js';
import { databaseTests, type PostgresHarness } from '../harness/test-database.js';

const databaseTest = databaseTests();
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const DELAYED = { ...JOB, delayMs: 86_400_000 };
const BY = { actor: 'test' };
/** Such a process has no background work that could notice the copy before its next call does. */
const PASSIVE = { session: false, sweepMs: 60_000 };

const newLogger = () => ({ log: vi.fn(), warn: vi.fn() });
const numberOf = (id: string) => Number.parseInt(id.split('-')[1]!, 36);
const run = (harness: PostgresHarness, text: string) => harness.query(inSchema(text, harness.schema));
const skipIds = ({ url, schema }: PostgresHarness, connectionString = url) =>
  skipPostgresIds({ connectionString, schema });

async function sequencesOf(harness: PostgresHarness): Promise<string[]> {
  const text = "select sequencename as name from pg_sequences where schemaname = $1 and sequencename <> 'jitter_draws'";
  return (await harness.query<{ name: string }>(text, [harness.schema])).map(({ name }) => name);
}

/** Leaves the sequences as logical replication does. */
async function resetSequences(harness: PostgresHarness, names?: readonly string[]): Promise<void> {
  await run(
    harness,
    (names ?? (await sequencesOf(harness))).map((name) => `alter sequence hf.${name} restart`).join(';'),
  );
}

/** Leaves an end notice, whose key is an end number. */
async function complete(store: JobStore) {
  await store.commit({
    writes: [
      { namespace: 'test', key: randomUUID(), value: '', ifVersion: null, jobs: [{ ...JOB, noticeTag: 'tag' }] },
    ],
  });
  const [lease] = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' });
  expect(await store.ack([lease!])).toEqual(['ok']);
  return lease!;
}

async function completeAndClose(harness: PostgresHarness, { deletes = false } = {}) {
  const store = await harness.open();
  const leases = [await complete(store), await complete(store), await complete(store)];
  if (deletes) await store.remove({ ids: leases.map(({ id }) => id) }, BY);
  await store.close();
  return leases.at(-1)!;
}

async function expectAfter(store: JobStore, last: { id: string; token: string }): Promise<void> {
  const next = await complete(store);
  expect(numberOf(next.id)).toBeGreaterThan(numberOf(last.id));
  expect(next.token > last.token).toBe(true);
}

/** Returns the URL of a role that has only the documented grants. */
async function applicationRole(harness: PostgresHarness): Promise<string> {
  const { schema } = harness;
  await harness.query(`create role ${schema} login password 'secret'; grant usage on schema ${schema} to ${schema};
    grant select, insert, update, delete on all tables in schema ${schema} to ${schema};
    grant usage on all sequences in schema ${schema} to ${schema}`);
  onTestFinished(async () => void (await harness.query(`drop role ${schema}`)));
  return Object.assign(new URL(harness.url), { username: schema, password: 'secret' }).href;
}

databaseTest('the check covers every sequence that numbers rows', async (harness) => {
  await (await harness.open()).close();
  const isChecked = (name: string) => LAGGING_SEQUENCES.includes(`'hf.${name.replace(/_id_seq$/, '')}'`);
  const unchecked = (await sequencesOf(harness)).filter((name) => !isChecked(name));
  expect(unchecked.sort()).toEqual(['last_incarnation', 'last_skip_ms', 'last_skipped_queue']);
});

databaseTest('a copy without its sequences reuses nothing of deleted jobs, in any process', async (harness) => {
  const last = await completeAndClose(harness, { deletes: true });
  await resetSequences(harness);
  const logger = newLogger();
  for (const store of await Promise.all([1, 2, 3].map(() => harness.open({ logger })))) await expectAfter(store, last);
  expect(logger.warn).toHaveBeenCalledWith(expect.stringContaining('copied without their sequences'));
});

databaseTest('a store on another server skips ids even if no row or sequence shows the copy', async (harness) => {
  const last = await completeAndClose(harness, { deletes: true });
  await resetSequences(harness, ['job_number', 'token']);
  await run(harness, "update hf.meta set cluster = '1'");
  await expectAfter(await harness.open(), last);
});

databaseTest('opening repairs any single sequence that is behind its rows', async (harness) => {
  const store = await harness.open({ sweepMs: 60_000 });
  const [{ id }] = await store.enqueue([DELAYED]);
  await store.reprioritise({ ids: [id] }, 1, BY);
  await complete(store);
  await store.close();
  const rows = {
    job_number: 'update hf.ended set number = %',
    token: 'update hf.ended set token = %',
    end_number: 'update hf.ended set end_number = %',
    process_id: "insert into hf.crew values (%, '[]', hf.now_ms())",
    queue_id_seq: "insert into hf.queue (id, name) overriding system value values (%, 'other')",
    act_id_seq: "insert into hf.act overriding system value values (9, %, 'cancel', 0, 'test')",
    event_id_seq: "insert into hf.event overriding system value values (%, hf.now_ms(), 'enqueued', 1)",
    lease_expiry_id_seq: "insert into hf.lease_expiry overriding system value values (%, 1, 1, '', '', 1, 0, 0, '')",
    key_check_id_seq: "insert into hf.key_check overriding system value values (%, 1, 'key')",
    wakeup_id_seq: "insert into hf.wakeup overriding system value values (%, 1, 'group')",
  };
  for (const [sequence, text] of Object.entries(rows)) {
    // Beyond anything that a skip to the clock reaches.
    const value = ['job_number', 'token', 'end_number'].includes(sequence) ? 2 ** 52 : 2 ** 30;
    await run(harness, text.replace('%', `${value}`));
    await (await harness.open({ logger: newLogger() })).close();
    expect(await run(harness, `select nextval('hf.${sequence}') > ${value} as is_ahead`), sequence).toEqual([
      { is_ahead: true },
    ]);
  }
});

databaseTest('a role with the documented grants skips ids itself if only job numbers are behind', async (harness) => {
  const jobs = await (await harness.open(PASSIVE)).enqueue([DELAYED, DELAYED, DELAYED]);
  await resetSequences(harness);
  const store = await harness.open({ connectionString: await applicationRole(harness), logger: newLogger() });
  expect(numberOf((await store.enqueue([JOB]))[0]!.id)).toBeGreaterThan(numberOf(jobs[2]!.id));
});

databaseTest('a role that cannot repair the sequences is referred to skip-ids, which does', async (harness) => {
  const last = await completeAndClose(harness);
  await resetSequences(harness);
  const connectionString = await applicationRole(harness);
  const failure = { code: 'STORE_OPEN_FAILED', message: expect.stringMatching(/end_number.*holdfast skip-ids.*owns/) };
  await expect(harness.open({ connectionString })).rejects.toMatchObject(failure);
  await expect(skipIds(harness, connectionString)).rejects.toMatchObject(failure);
  await skipIds(harness);
  await expectAfter(await harness.open({ connectionString }), last);
});

databaseTest('a view reads a replica whose sequences are behind, and leaves them alone', async (harness) => {
  const { id } = await completeAndClose(harness);
  await resetSequences(harness);
  const view = await openPostgresView({ connectionString: harness.url, schema: harness.schema }, { because: 'Test.' });
  expect(await view.job(id).finally(() => view.close())).toMatchObject({ state: 'completed' });
  const used = "select from pg_sequences where schemaname = $1 and last_value > 0 and sequencename <> 'jitter_draws'";
  expect(await harness.query(used, [harness.schema])).toEqual([]);
});

databaseTest('a move rejects a source whose sequences are behind', async (harness) => {
  await completeAndClose(harness);
  await resetSequences(harness);
  const source = movablePostgresStore({ connectionString: harness.url, schema: harness.schema });
  onTestFinished(() => source.close());
  await expect(source.readWhole(async () => {})).rejects.toThrow('holdfast skip-ids');
});

databaseTest('a healthy store keeps consecutive ids while processes open and enqueue', async (harness) => {
  const logger = newLogger();
  const store = await harness.open({ logger });
  await run(harness, 'alter sequence hf.token cache 50');
  const connectionString = await applicationRole(harness);
  await run(harness, `revoke all on hf.wakeup_id_seq from ${harness.schema}`);
  await store.enqueue([{ ...JOB, queue: 'grouped', group: 'one' }]);
  let [isOpening, count] = [true, 1];
  const opening = Promise.all([1, 2, 3].map(() => harness.open({ connectionString, logger }))).finally(() => {
    isOpening = false;
  });
  while (isOpening) expect(numberOf((await complete(store)).id)).toBe(++count);
  await opening;
  expect(numberOf((await complete(store)).id)).toBe(count + 1);
  expect(logger.warn).not.toHaveBeenCalled();
});

databaseTest('the first call of a running process after the switch reuses no id or token', async (harness) => {
  const store = await harness.open(PASSIVE);
  const inTransaction = async (job: object) => {
    const { transaction, commit } = await harness.begin();
    return store.enqueue([{ ...JOB, ...job }], { transaction }).finally(commit);
  };
  let last = (await store.enqueue([JOB, JOB]))[1]!;
  for (const enqueue of [
    () => store.enqueue([JOB]),
    () => store.enqueue([JOB], { requestId: 'one' }),
    () => store.enqueue([JOB, DELAYED]),
    () => inTransaction({}),
    () => inTransaction(DELAYED),
  ]) {
    await resetSequences(harness, ['job_number', 'token', 'process_id', 'last_incarnation']);
    const [job] = await enqueue();
    expect(numberOf(job!.id)).toBeGreaterThan(numberOf(last.id));
    last = job!;
  }
  const claim = async () => (await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' }))[0]!;
  const { token } = await claim();
  await resetSequences(harness);
  expect((await claim()).token > token).toBe(true);
});

databaseTest('a running process that cannot repair the sequences is unhealthy until skip-ids', async (harness) => {
  const last = await completeAndClose(harness);
  const store = await harness.open({ connectionString: await applicationRole(harness), session: false, sweepMs: 20 });
  store.backgroundTasks.logger = { log: vi.fn(), error: vi.fn() };
  // A new object stands for the new server, because its identifier is part of the incarnation.
  await run(
    harness,
    `drop sequence hf.job_number; create sequence hf.job_number; grant usage on hf.job_number to ${harness.schema};
    ${['token', 'end_number', 'process_id', 'last_incarnation'].map((name) => `alter sequence hf.${name} restart`).join(';')}`,
  );
  const failing = () => store.health().failingTasks;
  await expect.poll(failing).toMatchObject([{ critical: true, message: expect.stringContaining('holdfast skip-ids') }]);
  expect(numberOf((await store.enqueue([DELAYED]))[0]!.id)).toBeGreaterThan(numberOf(last.id));
  await skipIds(harness);
  await expect.poll(failing).toBeUndefined();
  await expectAfter(store, last);
});
