import { expect, it } from 'vitest';
import { fail, stepFixture } from '../../test/steps/step-fixture.js';

const hang = () => new Promise(() => {});
const wrap = (cause) => Promise.reject(new Error('The order failed.', { cause }));

it.each([
  ['a timeout', (run, name) => run(name, hang, { timeoutMs: 100 })],
  ['the same error', (run, name) => run(name, fail)],
  ['an error that the handler wraps', (run, name) => run(name, fail).catch(wrap)],
  ['an error inside another step', (run, name) => run('order', () => run(name, fail))],
  ["the job's timeout", (run, name) => run(name, hang), { timeoutMs: 100 }],
])('groups deaths from %s by step', async (_, handler, options) => {
  let name = '';
  const f = stepFixture(({ run }) => handler(run, name), options);
  for (name of ['item-17', 'item-18', 'charge']) {
    await f.start({ maxAttempts: 1 });
    await f.advance(60_000);
  }
  expect((await f.store.deadGroups({}, { limit: 10 })).groups).toMatchObject([
    { count: 2, message: expect.stringContaining('step "item-<id>"') },
    { count: 1, message: expect.stringContaining('step "charge"') },
  ]);
});

it.each([
  ['an error where its callback threw', (run) => run('charge', fail), 'fail steps/step-fixture.ts'],
  ['the error of an inner step', (run) => run('order', () => run('charge', fail)), 'fail steps/step-fixture.ts'],
  ['a timeout nowhere', (run) => run('charge', hang, { timeoutMs: 100 }), undefined],
])('locates %s', async (_, handler, frame) => {
  const f = stepFixture(({ run }) => handler(run));
  await f.start();
  await f.advance(60_000);
  expect((await f.store.deadGroups({}, { limit: 1 })).groups[0]!.frame).toBe(frame);
});
