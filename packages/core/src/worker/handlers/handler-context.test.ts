import { inspect } from 'node:util';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { expect, it, onTestFinished } from 'vitest';
import { Queue } from '../../producer/queue.js';
import { Flows } from '../../producer/start-flows.js';
import { Worker } from '../worker.js';

function start(options) {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const worker = new Worker({ store, queue: 'mail', name: 'w', clock, graceMs: 0, ...options }).start();
  onTestFinished(() => Promise.all([worker.close(), clock.advance(3000)]));
  return { clock, store, queue: new Queue('mail', { store }) };
}

const inChunk = (handler) => ({ chunks: { send: { size: 1, handler } } });

it.each([
  ['a job', (use) => ({ handler: (_, context) => use(context) })],
  ['a chunk', (use) => inChunk((_, context) => use(context))],
  ['a job in a chunk', (use) => inChunk(([job], context) => use(context.of(job)))],
])('a copy of the context of %s works like the original', async (_, optionsOf) => {
  const copies = [];
  const { clock, queue } = start(optionsOf((context) => new Promise(() => copies.push({ ...context }))));
  const { id } = await queue.enqueue('send', 'secret');
  await settled();
  const [copy] = copies;
  copy.log('sending');
  copy.progress(0.5);
  await copy.extend(60_000);
  await clock.advance(1000);
  expect(await queue.job(id)).toMatchObject({
    lease: { token: copy.token, worker: copy.worker, leaseMs: 60_000 },
    attemptLog: [{ attempt: copy.attempt, lines: [{ text: 'sending' }] }],
    progress: 0.5,
  });
  expect(inspect(copy, { depth: null }) + JSON.stringify(copy)).not.toContain('secret');
  await queue.cancel([id]);
  await settled();
  expect(copy.signal.reason).toMatchObject({ reason: 'cancelled' });
});

it('a copy of the context has the steps, the cleanups and the flow', async () => {
  const seen = [];
  async function service({ step, defer, flow, dependencies }) {
    defer(() => seen.push(flow.key));
    return step.run('read', async () => `after ${(await dependencies()).first?.result}`);
  }
  const { clock, store, queue } = start({ handler: (_, context) => service({ ...context }) });
  const drafts = { first: queue.draft('send', 1), second: queue.draft('send', 2, { after: ['first'] }) };
  const { jobs } = await new Flows({ store, clock }).enqueue(drafts);
  await clock.advance(1000);
  expect([seen, (await queue.job(jobs.second)).result]).toEqual([['first', 'second'], 'after after undefined']);
});

it("a copy of a step's argument has the signal of its timeout", async () => {
  const copies = [];
  const charge = (run) => new Promise(() => copies.push({ ...run }));
  const { clock, queue } = start({ steps: { timeoutMs: 100 }, handler: (_, { step }) => step.run('charge', charge) });
  await queue.enqueue('send', null);
  await clock.advance(100);
  expect(copies[0].signal.reason).toMatchObject({ code: 'STEP_TIMEOUT' });
});
