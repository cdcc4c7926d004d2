import { InvalidArgumentError } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { Queue } from '../producer/queue.js';
import { createWorker } from '../start-worker.js';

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
