import type { JobStore } from '@holdfast/contract';
import { createWorker, defaultCodec, openLogStore, Queue } from '@holdfast/core';
import { Operator } from '@holdfast/core/internal/operator';
import * as bullmq6 from 'bullmq';
import * as bullmq5 from 'bullmq5';
import { describe, expect, it, onTestFinished, type TestContext } from 'vitest';
import { ImportPass } from '../../src/bullmq/import-pass.js';
import { RedisConnection } from '../../src/bullmq/redis-connection.js';
import { findQueues } from '../../src/bullmq/source-queue.js';
import { codeOf, pausedAt } from '../harness/child.js';
import { holdfast, scratchDirectory, stateOf, until } from '../harness/cli.js';
import { using } from '../harness/using-store.js';
import { DATABASES, type DatabaseKind, viewOf } from '../move/move-harness.js';
import { startRedis } from './redis-server.js';

const BY = { actor: 'test' };
const CLAIM = { queues: ['mail'], limit: 1000, leaseMs: 60_000, worker: 'test' };
const jobsOf = async (store: JobStore) =>
  [...(await viewOf(store)).jobs.values()].filter((job) => job.queue === 'mail');
const countsOf = async (store: JobStore) => (await store.queues(['mail']))[0]?.counts;
const numbered = (length: number) =>
  Array.from({ length }, (_, n) => ({ name: 'send', data: { n }, opts: n % 10 ? {} : { jobId: `c${n}` } }));

/** Opens a store as an application does. `target` names it on the command line. */
async function openStore(context: TestContext, database?: DatabaseKind) {
  const schema = database?.schemaFor(context);
  const directory = scratchDirectory();
  const store = await (schema?.open() ?? openLogStore({ directory, shared: true }));
  onTestFinished(() => store.close());
  const target: [string, ...string[]] = schema ? [schema.url, '--schema', schema.name] : [directory];
  return { store, target };
}

it('imports into the queue that --queue names, and warns of one without a processor', async (context) => {
  const { queue, client, url, addFailed, importInto } = await startRedis(context);
  const { store, target } = await openStore(context);
  const worker = createWorker({ store, name: 'app', queue: 'shop-mail', handler() {} });
  worker.start();
  await until(async () => (await store.workers()).length > 0);
  await worker.close();
  await addFailed('failed');
  await queue.add('waiting', {});
  await queue.pause();

  const warning = expect.stringContaining('No application has registered a processor for "mail"');
  expect(await holdfast(['import-bullmq', ...target, url, '--dry-run'])).toMatchObject({ code: 0, out: warning });
  for (const values of [
    ['mail='],
    ['mail=post '],
    ['mail=holdfast.activity'],
    ['post=mail'],
    ['mail=one', 'mail=other'],
  ])
    expect(await importInto(...target, ...values.flatMap((value) => ['--queue', value]))).toMatchObject({ code: 2 });

  const report = { code: 0, imported: 2, warnings: [], queues: [{ queue: 'mail', target: 'shop-mail' }] };
  expect(await importInto(...target, '--queue', 'mail=shop-mail')).toMatchObject(report);
  expect(await store.queues(['shop-mail'])).toMatchObject([
    { counts: { ready: 1, dead: 1 }, paused: expect.anything() },
  ]);
  expect(await countsOf(store)).toBeUndefined();

  // Another target repeats no job, and a queue that an import has created does not count as registered.
  await queue.add('late', {});
  for (const imported of [1, 0])
    expect(await importInto(...target)).toMatchObject({ code: 0, imported, warnings: [warning] });

  await client.set('bull:mail=eu:id', 1);
  expect(await importInto(...target, '--queue', 'mail=eu')).toMatchObject({ queues: [{ target: 'mail=eu' }] });
});

describe.for([
  [5, bullmq5],
  [6, bullmq6],
])('BullMQ %i', ([, bullmq]) => {
  it('gives a deduplication id to the job that holds it', async (context) => {
    const { queue, client, importInto } = await startRedis(context, bullmq);
    const { store, target } = await openStore(context);
    await queue.add('simple', {}, { deduplication: { id: 'sync' } });
    await queue.add('earlier', {}, { deduplication: { id: 'digest', ttl: 3_600_000 } });
    await client.del('bull:mail:de:digest');
    await queue.add('later', {}, { deduplication: { id: 'digest', ttl: 3_600_000 } });
    await queue.add('long', {}, { deduplication: { id: 'x'.repeat(300) } });
    expect(await importInto(...target)).toMatchObject({ code: 0, imported: 4 });
    const holders = await Promise.all(['sync', 'digest'].map((key) => new Queue('mail', { store }).jobByKey(key)));
    expect(holders).toMatchObject([{ name: 'simple' }, { name: 'later' }]);
  });

  it('imports every state into a closed log, in running order', async (context) => {
    const { queue, client, take, addFailed, importInto } = await startRedis(context, bullmq);
    const directory = scratchDirectory();
    await (await openLogStore({ directory })).close();
    await addFailed('failed', { jobId: 'order-1', priority: 3 });
    await addFailed('retrying', { attempts: 5, backoff: { type: 'exponential', delay: 7_200_000 }, timestamp: 1000 });
    await queue.add('completed', {});
    await (await take()).moveToCompleted(null, 'token', false);
    await queue.add('active', {}, { priority: 9 });
    const active = await take();
    await queue.add('low', {}, { priority: 7 });
    await (await queue.add('high', {}, { priority: 8 })).changePriority({ priority: 2 });
    await queue.add('first', { at: new Date(0) });
    await queue.add('', undefined);
    await queue.add('lifo', {}, { lifo: true });
    await queue.pause();

    const before = stateOf(directory);
    expect(await importInto(directory)).toMatchObject({ code: 5, err: expect.stringContaining('Stop the BullMQ') });
    await client.del(`bull:mail:${active.id}:lock`);
    const report = { code: 0, err: '', queues: [{ ready: 6, scheduled: 1, dead: 1, completed: 1, paused: true }] };
    expect(await importInto(directory, '--dry-run')).toMatchObject(report);
    expect(stateOf(directory)).toEqual(before);
    expect(await importInto(directory)).toMatchObject(report);

    await using(openLogStore({ directory }), async (store) => {
      const jobs = Object.fromEntries((await jobsOf(store)).map((job) => [job.name, job]));
      expect(jobs.failed).toMatchObject({ state: 'dead', priority: 3, headers: { 'bullmq-id': 'order-1' } });
      expect(jobs.failed.lastError).toEqual({ class: 'TypeError', message: 'no such user' });
      expect(await store.keyHolder('mail', 'order-1')).toBe(jobs.failed.id);
      const [, score] = await client.zrange('bull:mail:delayed', 0, 0, 'WITHSCORES');
      expect(jobs.retrying).toMatchObject({ maxAttempts: 4, runAtMs: Math.floor(score / 4096) });
      expect(defaultCodec.decode(jobs.first.payload)).toEqual({ at: '1970-01-01T00:00:00.000Z' });
      const { activity } = new Operator({ store, warn: () => {} });
      expect(JSON.stringify(await activity.list(10, undefined))).toMatch(/"act":"import".*"done":8/);
      expect(await store.resume('mail', BY)).toBe(true);
    });
    expect(await importInto(directory)).toMatchObject({ imported: 0, queues: [{ importedBefore: 8 }] });
    const claimed = await using(openLogStore({ directory }), (store) => store.claim(CLAIM));
    expect(claimed.map(({ name }) => name)).toEqual(['active', 'lifo', 'first', 'default', 'high', 'low']);
  });

  it('frees a custom id when its job ends, if BullMQ would remove the job', async (context) => {
    const { queue, importInto } = await startRedis(context, bullmq);
    const { store, target } = await openStore(context);
    const removed = [true, 0, { count: 0 }, { age: 0 }];
    const removals = [...removed, undefined, null, false, 5, { age: 60 }];
    for (const [n, removeOnComplete] of removals.entries())
      await queue.add('send', {}, { jobId: `c${n}`, removeOnComplete });
    await queue.add('send', {}, { jobId: 'failing', removeOnFail: true });
    expect(await importInto(...target)).toMatchObject({ code: 0 });
    const areFree = () => Promise.all(removals.map(async (_, n) => !(await store.keyHolder('mail', `c${n}`))));
    expect(await areFree()).not.toContain(true);

    const jobs = await store.claim(CLAIM);
    const then = 'dead';
    await store.fail([{ ...jobs.pop(), error: { class: 'Error', message: 'boom' }, then }]);
    await store.ack(jobs);
    expect(await areFree()).toEqual(removals.map((removal) => removed.includes(removal)));
    expect(await store.keyHolder('mail', 'failing')).toBeUndefined();
  });

  it('lists what it leaves behind, and prints schedules that work', async (context) => {
    const { queue, flows, client, take, url } = await startRedis(context, bullmq);
    const { store, target } = await openStore(context);
    const flow = { name: 'parent', queueName: 'mail', children: [{ name: 'child', queueName: 'mail' }] };
    await flows.add(flow);
    await (await take()).moveToCompleted(1, 'token', false);
    await flows.add(flow);
    await queue.add('large', 'x'.repeat(2 ** 20), { jobId: '\u001b[2J' });
    await queue.add('n'.repeat(101), {});
    await client.hset(`bull:mail:${(await queue.add('broken', {})).id}`, 'data', '{');
    await client.hset(`bull:mail:${(await queue.add('escaped', {})).id}`, 'data', '["4\\u0032","\\\\u0032"]');
    await queue.upsertJobScheduler('id', { pattern: '0 3 * * *', tz: 'Asia/Tokyo' }, { opts: { attempts: 3 } });
    await queue.upsertJobScheduler('poll', { every: 60_000, offset: 5000, limit: 4 }, { data: { a: 1 } });

    const { code, out } = await holdfast(['import-bullmq', ...target, url]);
    expect(code).toBe(1);
    expect(out).toContain('Left 6 jobs behind');
    expect(out.match(/belongs to a flow/g)).toHaveLength(3);
    expect(out).toContain('\\u001b[2J (wait): its data has 1,048,578 bytes');
    expect(out).toContain("cron: '0 3 * * *', zone: 'Asia/Tokyo'");
    expect(out).toContain('everyMs: 60000, offsetMs: 5000, runsMax: 4, payload: { a: 1 }');
    expect(out).not.toContain('mail:repeat');
    expect((await jobsOf(store)).map(({ payload }) => defaultCodec.decode(payload))).toEqual([['42', '\\u0032']]);
    for (const [, settings] of out.matchAll(/@Scheduled(.*)/g)) {
      const { key, ...options } = new Function(`return ${settings}`)();
      await new Queue('mail', { store }).schedule(key, options);
    }
  });
});

it('prints the data and options of a repeatable job, which only its pending job has', async (context) => {
  const { queue, client, importInto } = await startRedis(context, bullmq5);
  const { target } = await openStore(context);
  const repeat = { pattern: '0 8 * * *', tz: 'Europe/Berlin', limit: 3, startDate: '2100-01-01T00:00:00Z' };
  await queue.add('digest', { tenant: 'acme' }, { repeat, attempts: 7, priority: 2, backoff: 5000 });
  const lost = await queue.add('lost', { tenant: 'other' }, { repeat: { every: 60_000 } });
  await client.zrem('bull:mail:delayed', lost.id);
  const { schedulers } = await importInto(...target);
  expect(schedulers.map(({ decorator }) => decorator.replace(/key: '\w+', /, ''))).toEqual([
    "@Scheduled({ name: 'lost', everyMs: 60000, payload: {}, maxAttempts: 1 }) " +
      '// Check the payload and options: its pending job could not be read.',
    "@Scheduled({ name: 'digest', cron: '0 8 * * *', zone: 'Europe/Berlin', startAtMs: 4102444800000, runsMax: 3, " +
      "payload: { tenant: 'acme' }, priority: 2, maxAttempts: 7, backoff: { kind: 'fixed', baseMs: 5000, jitter: 'none' } })",
  ]);
});

it('never retries earlier than the jitter of BullMQ would have', async (context) => {
  const { queue, importInto } = await startRedis(context);
  const { store, target } = await openStore(context);
  for (const jitter of [0, 0.1, 0.5, 1])
    await queue.add(`${jitter}`, {}, { attempts: 2, backoff: { type: 'fixed', delay: 60_000, jitter } });
  await importInto(...target);
  const jitters = (await jobsOf(store)).map(({ name, backoff }) => [name, backoff.jitter]);
  expect(Object.fromEntries(jitters)).toEqual({ 0: 'none', 0.1: 'additive', 0.5: 'additive', 1: 'full' });
});

it('tells a reused id from the job that had it before', async (context) => {
  const { queue, importInto } = await startRedis(context);
  const { store, target } = await openStore(context);
  await queue.addBulk(numbered(2));
  await importInto(...target);
  await queue.obliterate();
  await queue.addBulk(numbered(2));
  expect(await importInto(...target)).toMatchObject({ code: 1, imported: 1, problems: [{ id: 'c0' }] });
  await store.remove({ all: { queue: 'mail', state: 'ready' } }, BY);
  expect(await importInto(...target)).toMatchObject({ code: 0, imported: 1 });
});

it('stores failed jobs beside ready jobs, limits and a pause', async (context) => {
  const { addFailed, importInto } = await startRedis(context);
  const { store, target } = await openStore(context);
  const mail = new Queue('mail', { store });
  await addFailed('one');
  await addFailed('two');
  await mail.enqueue('ready', {});
  await mail.setLimits({ rate: { max: 1, perMs: 3_600_000 } });
  await mail.pause();
  expect(await importInto(...target)).toMatchObject({ code: 0, imported: 2 });
  expect(await countsOf(store)).toMatchObject({ ready: 1, dead: 2 });
});

it('selects queues, splits large batches and shows progress', async (context) => {
  const { connection, url } = await startRedis(context);
  const { target } = await openStore(context);
  for (const name of ['mail', 'other']) {
    const queue = new bullmq6.Queue(name, { connection, prefix: '[app]' });
    await queue.addBulk(Array(70).fill({ name, data: 'x'.repeat(name === 'mail' ? 250_000 : 1) }));
    await queue.close();
  }
  let ticks = 0;
  const words = ['import-bullmq', ...target, url, '--prefix', '[app]', '--queue', 'mail'];
  const { out, err } = await holdfast(words, { isTTY: true, monotonicMs: () => 2000 * ticks++ });
  expect(out).toContain('Imported 70 jobs.');
  expect(err).toMatch(/Checking: .*Importing: \d+ jobs of 70/s);
});

it('explains a wrong password, database, prefix or queue', async (context) => {
  const { url } = await startRedis(context);
  for (const [code, text, ...words] of [
    [3, 'WRONGPASS', url.replace('secret', 'secret2')],
    [3, 'NOPERM', `${url}/1`],
    [2, 'prefix "app"', url, '--prefix', 'app'],
    [2, 'Choose from: mail', url, '--queue', 'mial'],
  ]) {
    const ended = await holdfast(['import-bullmq', scratchDirectory(), ...words]);
    expect(ended).toMatchObject({ code, err: expect.stringContaining(text) });
    expect(ended.err).not.toContain('secret');
  }
});

const SQL_STORES = process.env.HOLDFAST_TEST_FULL ? DATABASES.map((database) => [database.kind, database]) : [];

describe.for([['the log store'], ...SQL_STORES])('%s', ([, database]) => {
  it('stores each job once after a kill, with two imports at once', async (context) => {
    const { queue, url, importInto } = await startRedis(context);
    const { store, target } = await openStore(context, database);
    await queue.addBulk(numbered(1100));
    // At 700 to 799 jobs, the first of three batches is stored.
    const child = await pausedAt('Importing: 7', ['import-bullmq', ...target, url]);
    child.kill('SIGKILL');
    expect(await codeOf(child)).toBeNull();
    const { done } = await store.remove({ all: { queue: 'mail', state: 'ready' } }, BY);
    expect(done).toBe(500);
    for (const { err } of await Promise.all([importInto(...target), importInto(...target)])) {
      expect(err).toMatch(/^$|Another import/);
    }
    expect(await importInto(...target)).toMatchObject({ code: 0 });
    expect(await countsOf(store)).toMatchObject({ ready: 1100 - done });
  });

  it('recovers from an interruption before each write, without its request ids', async (context) => {
    const { queue, url, addFailed } = await startRedis(context);
    const { store } = await openStore(context, database);
    const redis = new RedisConnection(url);
    onTestFinished(() => redis.close());
    const sources = await findQueues(redis, 'bull');
    const run = (into: JobStore) =>
      new ImportPass(into, { progress: { reportCount() {} } }, { dryRun: false }).run(sources);
    for (let writes = 0, finished = false; !finished; writes++) {
      await addFailed('failed', { jobId: `failed-${writes}` });
      await queue.add('waiting', {});
      let left = writes;
      const interrupted = new Proxy(store, {
        get: (_, method: string) => async (argument, options, by) => {
          if (/commit|enqueue|endJobs|remove/.test(method) && left-- <= 0) throw new Error('interrupted');
          return store[method](argument, method === 'enqueue' ? {} : options, by);
        },
      });
      await run(interrupted).catch(({ message }) => expect(message).toBe('interrupted'));
      finished = left >= 0;
      expect(await run(store)).toMatchObject({ problems: [] });
      expect(await countsOf(store)).toMatchObject({
        ready: 1,
        scheduled: 0,
        dead: writes + 1,
        leased: 0,
        cancelled: 0,
      });
      await queue.drain();
      await store.remove({ all: { queue: 'mail', state: 'ready' } }, BY);
    }
    for (const job of await jobsOf(store))
      expect(job.lastError?.class).toBe(job.name === 'failed' ? 'TypeError' : undefined);
  });

  it('gives a running worker no failed job until it is retried', async (context) => {
    const { queue, addFailed, importInto } = await startRedis(context);
    const { store, target } = await openStore(context, database);
    await addFailed('early');
    await importInto(...target);
    const seen: string[] = [];
    const worker = createWorker({ store, name: 'app', queue: 'mail', handler: (job) => void seen.push(job.name) });
    worker.on('dead', () => seen.push('dead event'));
    worker.start();
    onTestFinished(() => worker.close());
    await until(async () => (await store.workers()).some(({ name }) => !name.includes('import-bullmq')));
    await addFailed('late');
    await queue.add('waiting', {});

    expect(await importInto(...target)).toMatchObject({ code: 0, imported: 2 });
    await until(() => seen.length > 0);
    expect(seen).toEqual(['waiting']);
    expect(await holdfast(['retry', ...target, 'queue:mail'])).toMatchObject({ code: 0 });
    await until(() => seen.length > 2);
    expect(seen).toEqual(['waiting', 'early', 'late']);
  });
});
