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

it('hides the message of a deleted job, which may quote a value in redactPaths', () => {
  const error = { class: 'Error', message: `${SECRET} was rejected` };
  const shown = new Redaction({ redactPaths: ['phrase'] }).stepError(undefined, { ...error, stack: error.message });
  expect(shown).toEqual({ class: 'Error', message: '[redacted]' });
});
