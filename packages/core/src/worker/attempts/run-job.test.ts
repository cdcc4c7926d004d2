import { promiseHooks } from 'node:v8';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import { Queue } from '../../producer/queue.js';
import { Worker } from '../worker.js';

const schemas = { send: { '~standard': { version: 1, vendor: 'test', validate: (value) => ({ value }) } } };

async function countPromises(jobs: number, options: object): Promise<number> {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  await new Queue('mail', { store }).enqueueMany(Array(jobs).fill({ name: 'send', payload: null }));
  const handler = async () => 'sent';
  const worker = new Worker({ store, clock, handler, queue: 'mail', name: 'tester', concurrency: 1000, ...options });
  let [promises, completed] = [0, 0];
  worker.on('completed', () => completed++);
  const stopCounting = promiseHooks.onInit(() => promises++);
  worker.start();
  await settled();
  stopCounting();
  await worker.close();
  expect(completed).toBe(jobs);
  return promises;
}

it.each([
  ['default options', {}],
  ['a schema', { schemas }],
  ['a schema and a timeout', { schemas, timeoutMs: 1000 }],
])("an attempt with %s creates one promise besides the handler's", async (_, options) => {
  const added = (await countPromises(900, options)) - (await countPromises(100, options));
  expect(Math.round(added / 800)).toBe(2);
});
