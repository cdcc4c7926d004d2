import { InvalidArgumentError } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { createWorker } from '../start-worker.js';
import { Queue } from './producer/queue.js';

it.each([undefined, null, 'data/queue', {}, Promise.resolve({})])(
  'Queue and Worker reject a store that is not open, and suggest await: %s',
  (given) => {
    const store = given as never;
    const makes = [() => new Queue('mail', { store }), () => createWorker({ store, queue: 'mail', handler: () => {} })];
    for (const make of makes) {
      expect(make).toThrow(InvalidArgumentError);
      expect(make).toThrow(/store is .* must be an open store\. Did you forget to await it\?/);
    }
  },
);
