import { describe, it } from 'vitest';
import { FLOW_TEST_TIMEOUT_MS } from '../../src/flows/acceptance.js';
import { exerciseErasure } from '../../src/flows/erasure.js';
import { STORAGES } from './storages.js';

describe.each(STORAGES)('erasure on the $kind store', ({ createStorage }) => {
  exerciseErasure((title, run) => it(title, () => run(createStorage), FLOW_TEST_TIMEOUT_MS));
});
