import { InvalidArgumentError } from '@holdfast/contract';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { Queue } from './producer/queue.js';
import { Flows } from './producer/start-flows.js';
import { createWorker } from './start-worker.js';

it.each([undefined, null, 'data/queue', {}, Promise.resolve({})])(
  'Queue and Worker reject a store that is not open, and suggest await: %s',
  (given) => {
    const store = given as never;
    const makes = [() => new Queue('mail', { store }), () => createWorker({ store, queue: 'mail', handler: () => {} })];
    for (const make of makes) {
      expect(make).toThrow(InvalidArgumentError);
      expect(make).toThrow(/store must be an open store, but received .*\. Did you forget to await it\?/);
    }
  },
);

it('names the methods that a store lacks, before it is used', () => {
  const whole = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) });
  const store = new Proxy(whole, { get: (_, name) => (name === 'plan' || name === 'note' ? undefined : whole[name]) });
  const message = 'The store lacks note, plan. Implement all of JobStore.';
  expect(() => new Queue('mail', { store })).toThrow(message);
  expect(() => new Flows({ store })).toThrow(message);
  expect(() => createWorker({ store, queue: 'mail', handler: () => {} })).toThrow(message);
});
