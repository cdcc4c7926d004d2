import { describe, it } from 'vitest';
import { exerciseQueueMethods, FLOW_TEST_TIMEOUT_MS } from '../../src/flows/index.js';
import { STORAGES } from './storages.js';

describe.each(STORAGES)('a queue on the $kind store', ({ createStorage }) => {
  exerciseQueueMethods((title, run) => it(title, () => run(createStorage), FLOW_TEST_TIMEOUT_MS));
});
