import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it, onTestFinished } from 'vitest';
import { Limits } from '../../queue-settings/limits/limits.js';
import { declareRules } from '../../queue-settings/rules/rule-table.js';
import { checkQueueName, judgeQueueName } from './queue-names.js';

const BY = { actor: 'test' };

async function storeWith(...queues) {
  const store = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) });
  onTestFinished(() => store.close());
  await store.enqueue(queues.map((queue) => ({ queue, name: 'x', payload: '1' })));
  return store;
}

it.each([
  ['archive ', '"archive " starts or ends with white space. Remove it.'],
  [' mail', '" mail" starts or ends with white space. Did you mean "mail"?'],
  ['archive\u00a0', '"archive\\u00a0" starts or ends'],
  ['archive\r', '"archive\\r" starts or ends'],
  ['\ufeffarchive', '"\\ufeffarchive" has an invisible character'],
  ['arch\u200bive', '"arch\\u200bive" has an invisible character'],
  ['archive\u200d', 'invisible'],
  ['archive\u3164', 'invisible'],
  ['arch\tive', 'invisible'],
])('rejects the new queue %j, even if it is confirmed', async (queue, message) => {
  const store = await storeWith('mail');
  expect(await judgeQueueName(store, queue)).toEqual({ kind: 'invalid', detail: expect.stringContaining(message) });
  await expect(checkQueueName(store, { queue, allowNewQueue: true })).rejects.toThrow(message);
});

it.each(['slow mail', 'نامه\u200cها', '❤\ufe0f', '👩\u200d💻'])('accepts the new queue %j', async (queue) => {
  expect(await judgeQueueName(await storeWith('mail'), queue)).toEqual({ kind: 'new' });
});

it.each(['', 'holdfast.activity', 'x'.repeat(300)])('has a verdict on unusable name %#', async (queue) => {
  expect(await judgeQueueName(await storeWith('mail'), queue)).toMatchObject({ kind: 'invalid' });
});

it.each([
  ['jobs', (store, queue) => store.enqueue([{ queue, name: 'x', payload: '1' }])],
  ['a registration', (store, queue) => declareRules(store, queue, {})],
  ['a worker', (store, queue) => store.claim({ queues: [queue], limit: 1, leaseMs: 60_000, worker: 'w' })],
  ['a limit', (store, queue) => new Limits(store).set({ kind: 'queue', queue }, { concurrency: 1 }, BY)],
  ['a paused group', (store, queue) => new Limits(store).pauseGroup(queue, 'g', BY)],
])('accepts any queue that has %s', async (_, use) => {
  const store = await storeWith('mail');
  for (const queue of ['mail ', 'mails']) {
    await use(store, queue);
    await expect(checkQueueName(store, { queue })).resolves.toBeDefined();
  }
});
