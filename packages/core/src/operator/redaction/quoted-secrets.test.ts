import { MemoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it, onTestFinished } from 'vitest';
import { Queue } from '../../producer/queue.js';
import { startWorker } from '../../start-worker.js';
import { Operator } from '../start-operator.js';
import { Redaction } from './redaction.js';

const SECRET = 'correct-horse';

it('hides a secret of the payload in every view of an error that quotes it', async () => {
  const clock = new VirtualClock();
  const store = new MemoryStore({ clock, random: new SeededRandom(1) });
  onTestFinished(() => store.close());
  const queue = new Queue('q', { store });
  const logIn = ({ payload }) => Promise.reject(new Error(`${payload.password} was rejected`));
  const handlers = {
    logIn,
    inStep: (job, { step }) =>
      step.run('call', () => logIn(job), { maxAttempts: 2, backoff: { kind: 'fixed', baseMs: 1e7, jitter: 'none' } }),
    async inChild(_, { step }) {
      await step.spawn('child', [queue.draft('logIn', { password: SECRET }, { maxAttempts: 1 })]);
      await step.sleep('rest', 1e7);
    },
  };
  startWorker({ store, clock, queue: 'q', handlers }).on('dead', () => {});
  await queue.enqueue('inStep', { password: SECRET });
  const parent = await queue.enqueue('inChild', null);
  await clock.advance(60_000);

  const { jobs, flows, statistics } = new Operator({ store, clock, warn() {} }).views;
  const steps = await jobs.steps(parent.id, {});
  const views = {
    dead: await jobs.list({ state: 'dead' }),
    retrying: await jobs.list({ state: 'scheduled' }),
    steps,
    flow: await flows.show(steps.steps[0].flowId),
    statistics: await statistics.of('q'),
  };
  for (const [name, view] of Object.entries(views)) {
    expect.soft(JSON.stringify(view), name).toContain('[redacted] was rejected');
    expect.soft(JSON.stringify(view), name).not.toContain(SECRET);
  }
  expect((await jobs.list({ q: 'error:rejected' })).rows).toHaveLength(2);
  for (const q of ['error:horse', 'horse']) expect((await jobs.list({ q })).rows, q).toEqual([]);
});

it("hides a secret of the payload in progress, in a step's value and in the result of a spawned job", async () => {
  const clock = new VirtualClock();
  const store = new MemoryStore({ clock, random: new SeededRandom(1) });
  onTestFinished(() => store.close());
  const queue = new Queue('q', { store });
  const finish = Promise.withResolvers<void>();
  const handlers = {
    child: ({ payload }) => `Used ${payload.password} and ${payload.passed}`,
    async parent(_, { step, progress }) {
      await step.run('call', () => ({ note: `Used ${SECRET}` }));
      await step.spawn('child', [queue.draft('child', { password: 'battery', passed: SECRET })]);
      await progress({ note: `Used ${SECRET}` });
      await finish.promise;
    },
  };
  const worker = startWorker({ store, clock, queue: 'q', handlers });
  onTestFinished(() => {
    finish.resolve();
    return Promise.all([worker.close(), clock.advance(1000)]).then(() => {});
  });
  const { id } = await queue.enqueue('parent', { password: SECRET });
  await clock.advance(10_000);

  const { jobs, leases } = new Operator({ store, clock, warn() {} }).views;
  const views = {
    steps: await jobs.steps(id, {}),
    leases: await leases.show(),
    list: await jobs.list({ state: 'leased', preview: true }),
  };
  expect(JSON.stringify(views.steps)).toContain('Used [redacted] and [redacted]');
  for (const [name, view] of Object.entries(views)) {
    expect.soft(JSON.stringify(view), name).toContain('Used [redacted]');
    expect.soft(JSON.stringify(view), name).not.toMatch(/horse|battery/);
  }
});

it('finds no job by a hidden value that another field or its error quotes, but finds one by a count', async () => {
  const store = new MemoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) });
  onTestFinished(() => store.close());
  const payload = JSON.stringify({ pin: 4815, sms: 'Use 4815', maxTokens: 4096, deviceTokens: 'kqzvw' });
  await store.enqueue([{ queue: 'q', name: 'send', payload, headers: { 'x-api-key': SECRET } }]);
  const [{ id, token }] = await store.claim({ queues: ['q'], limit: 1, leaseMs: 1000, worker: 'w' });
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail([{ id, token, error: { class: 'Error', message: `${SECRET} was rejected` }, then: 'dead' }]);
  const { jobs, errors } = new Operator({ store, warn() {} }).views;
  for (const q of ['text:4815', 'payload.sms:"Use 4815"', 'payload.deviceTokens:kqzvw', 'error:horse', 'text:horse']) {
    expect(await jobs.list({ q }), q).toMatchObject({ rows: [], total: { value: 0 } });
  }
  for (const q of ['payload.maxTokens:4096', 'error:rejected', 'text:Use']) {
    expect((await jobs.list({ q })).rows, q).toHaveLength(1);
  }
  expect((await errors.list({ text: 'horse' }, { limit: 10 })).groups).toEqual([]);
});

it('hides the message of a deleted job, which may quote a value in redactPaths', () => {
  const error = { class: 'Error', message: `${SECRET} was rejected` };
  const shown = new Redaction({ redactPaths: ['phrase'] }).stepError(undefined, { ...error, stack: error.message });
  expect(shown).toEqual({ class: 'Error', message: '[redacted]' });
});
