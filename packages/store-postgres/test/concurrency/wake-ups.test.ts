import { setTimeout as pause } from 'node:timers/promises';
import { startWaitingClaim } from '@holdfast/store-tests/suites';
import pg from 'pg';
import { expect, onTestFinished, vi } from 'vitest';
import { storeStatements } from '../../src/statements/index.js';
import { databaseTests } from '../harness/test-database.js';

/** Nothing polls, so a lost wake-up fails the test. */
const databaseTest = databaseTests({ pollMs: 60_000, sweepMs: 60_000 });
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
let workers = 0;

function waitOn(store, more = {}) {
  const worker = `worker ${workers++}`;
  return startWaitingClaim(store, { queues: ['mail'], limit: 5, leaseMs: 60_000, waitMs: 45_000, worker, ...more });
}

/** Returns a function that lists the messages from now on which contain a statement, or else a text. */
function recordMessages({ schema }) {
  const query = vi.spyOn(pg.Client.prototype, 'query');
  onTestFinished(() => query.mockRestore());
  return (name) => {
    const text = storeStatements(schema)[name]?.text ?? name;
    return query.mock.calls.map(([message]) => message).filter((message) => message.text?.includes(text));
  };
}

databaseTest('a job that its own process takes costs one message, and wakes no other process', async (harness) => {
  const store = await harness.open();
  await store.enqueue([{ ...JOB, delayMs: 3_600_000 }]);
  const { jobs } = await waitOn(store);
  const sent = recordMessages(harness);
  const order = [];
  const [[{ id }], claimed] = await Promise.all([
    store.enqueue([JOB], { requestId: 'one' }).finally(() => order.push('enqueued')),
    jobs.finally(() => order.push('claimed')),
  ]);
  expect(claimed).toMatchObject([{ id, attempt: 1 }]);
  expect(order).toEqual(['enqueued', 'claimed']);
  expect(sent('claim')).toHaveLength(1);
  expect(sent('claim')).toEqual(sent('enqueueOneIfNew'));
  await store.close();
  expect(sent('pg_notify')).toEqual([]);
});

databaseTest('a repeated request and a failing claim leave the result of an enqueue unchanged', async (harness) => {
  const store = await harness.open();
  const first = await store.enqueue([JOB], { requestId: 'one' });
  await store.ack(await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' }));
  await waitOn(store);
  expect(await store.enqueue([JOB], { requestId: 'one' })).toEqual(first);
  await harness.query(`alter table ${harness.schema}.lease add constraint broken check (false) not valid`);
  await pause(100);
  expect(await store.enqueue([JOB])).toMatchObject([{ outcome: 'created' }]);
  expect((await store.queues())[0].counts).toMatchObject({ ready: 1, leased: 0 });
});

for (const [reason, own, jobs] of [
  ['have too few slots', { limit: 1 }, [JOB, JOB]],
  ['lack its name', { names: ['other'] }, [JOB]],
  ['take another job but lack its name', { names: ['other'] }, [{ ...JOB, name: 'other' }, JOB]],
]) {
  databaseTest(`another process gets a job if the claims of its producer ${reason}`, async (harness) => {
    const [producer, worker] = [await harness.open(), await harness.open()];
    await waitOn(producer, own);
    const waiting = await waitOn(worker, { names: ['send'] });
    await producer.enqueue(jobs);
    expect((await waiting.jobs)[0]).toMatchObject({ name: 'send' });
  });
}

databaseTest('another process gets a job that its producer enqueued just before closing', async (harness) => {
  const [producer, worker] = [await harness.open(), await harness.open()];
  await waitOn(producer, { names: ['other'] });
  const { jobs } = await waitOn(worker);
  await producer.enqueue([JOB]);
  await producer.close();
  expect(await jobs).toHaveLength(1);
});

databaseTest('the end of a timed pause wakes the claims of another process', async (harness) => {
  const [operator, worker] = [await harness.open(), await harness.open()];
  const { jobs } = await waitOn(worker);
  await operator.pause('mail', { actor: 'ada' }, { forMs: 1000 });
  await operator.enqueue([JOB]);
  expect(await jobs).toHaveLength(1);
});

databaseTest('the jobs of an unrelated queue cause one lookup and no claims', async (harness) => {
  const [producer, worker] = [await harness.open(), await harness.open()];
  await waitOn(worker, { queues: ['idle'] });
  const { jobs } = await waitOn(worker, { queues: ['last'] });
  const sent = recordMessages(harness);
  for (let count = 0; count < 5; count++) {
    await producer.enqueue([JOB]);
    await expect.poll(() => sent('queueNames').length, { timeout: 30_000 }).toBeGreaterThan(0);
  }
  await producer.enqueue([{ ...JOB, queue: 'last' }]);
  expect(await jobs).toHaveLength(1);
  expect(sent('claim')).toHaveLength(1);
  expect(sent('queueIds').filter(({ values }) => String(values[0]).includes('idle'))).toEqual([]);
});

databaseTest('an idle worker finds jobs, entries and a missing leader with one statement', async (harness) => {
  const leader = await harness.open();
  await expect.poll(() => harness.leaders()).toBe(1);
  const [worker, silent] = [await harness.open({ pollMs: 20, sweepMs: 20 }), await harness.open({ session: false })];
  await silent.pause('paused', { actor: 'ada' });
  await silent.enqueue([{ ...JOB, queue: 'paused' }]);
  const changed = vi.fn();
  worker.onEntriesChanged('notes', changed);
  const { jobs } = await waitOn(worker, { queues: ['mail', 'paused'] });
  const sent = recordMessages(harness);
  await silent.commit({ writes: [{ namespace: 'notes', key: 'one', value: '1' }] });
  await vi.waitFor(() => expect(changed).toHaveBeenCalled());
  await leader.close();
  await expect.poll(() => sent('pollIdle').filter(({ values }) => values[3] === false).length).toBeGreaterThan(5);
  expect([await harness.leaders(), sent('claim')]).toEqual([1, []]);
  await silent.enqueue([{ ...JOB, delayMs: 200 }]);
  await silent.close();
  expect(await jobs).toHaveLength(1);
});

for (const options of [{}, { requestId: 'one' }]) {
  databaseTest(`a lone enqueue with ${JSON.stringify(options)} notifies in its own message`, async (harness) => {
    const [producer, worker] = [await harness.open(), await harness.open()];
    const { jobs } = await waitOn(worker);
    const sent = recordMessages(harness);
    const [{ id }] = await producer.enqueue([JOB], options);
    expect(await jobs).toMatchObject([{ id }]);
    await producer.close();
    expect(sent('pg_notify')).toMatchObject([{ text: expect.stringMatching(/enqueue_one.*commit.*pg_notify/s) }]);
  });
}

databaseTest('an enqueue neither waits for its notification nor fails with it', async (harness) => {
  const { schema, url } = harness;
  const worker = await harness.open();
  // For the producer, this function replaces the built-in one, and blocks on its first call.
  await harness.query(`create sequence ${schema}.calls;
    create function ${schema}.pg_notify(text, text) returns void language sql
    as 'select pg_sleep(60) where nextval(''calls'') = 1; select pg_catalog.pg_notify($1, $2)' set search_path = ${schema}`);
  const connection = {
    connectionString: url,
    application_name: schema,
    options: `-c search_path=${schema},pg_catalog`,
  };
  for (const end of ['pg_cancel_backend', 'pg_terminate_backend']) {
    await harness.query(`alter sequence ${schema}.calls restart`);
    const producer = await harness.open({ connectionString: undefined, connection });
    const { jobs } = await waitOn(worker);
    const [{ id }] = await producer.enqueue([JOB]);
    const interrupt = `select ${end}(pid) from pg_stat_activity where application_name = $1 and wait_event = 'PgSleep'`;
    await expect.poll(() => harness.query(interrupt, [schema])).toHaveLength(1);
    expect(await jobs).toMatchObject([{ id }]);
    await producer.close();
  }
  expect((await worker.queues())[0].counts).toMatchObject({ ready: 0, leased: 2 });
});

databaseTest('a rejected enqueue leaves its connection outside a transaction', async (harness) => {
  const store = await harness.open({ connectionsMax: 2 });
  await harness.query(`alter table ${harness.schema}.job add check (name <> 'bad')`);
  await expect(store.enqueue([{ ...JOB, name: 'bad' }])).rejects.toMatchObject({ outcome: 'rejected' });
  expect(await store.enqueue([JOB])).toMatchObject([{ outcome: 'created' }]);
});

databaseTest('a producer whose pool cannot send batches still notifies', async (harness) => {
  const pool = new pg.Pool({ connectionString: harness.url, pipeline: true });
  onTestFinished(() => pool.end());
  const producer = await harness.open({ connectionString: undefined, connectionsMax: undefined, pool });
  const worker = await harness.open();
  for (let round = 0; round < 2; round++) {
    const { jobs } = await waitOn(worker);
    await producer.enqueue([JOB]);
    expect(await jobs).toHaveLength(1);
  }
});

databaseTest('a deadlock in its notification does not repeat an enqueue', async (harness) => {
  const { schema, url } = harness;
  const worker = await harness.open();
  await harness.query(`create function ${schema}.pg_notify(text, text) returns void language plpgsql
    as 'begin raise deadlock_detected; end'`);
  const connection = { connectionString: url, options: `-c search_path=${schema},pg_catalog` };
  const producer = await harness.open({ connectionString: undefined, connection });
  await producer.enqueue([JOB]);
  await producer.close();
  expect((await worker.queues())[0].counts).toMatchObject({ ready: 1 });
});
