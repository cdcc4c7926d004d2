import { describe, it } from 'vitest';
import { FLOW_TEST_TIMEOUT_MS } from '../../src/flows/acceptance.js';
import { exerciseStreams } from '../../src/streams/acceptance.js';
import { STORAGES } from '../flows/storages.js';

describe.each(STORAGES)('streams on the $kind store', ({ createStorage }) => {
  exerciseStreams((title, run) => it(title, () => run(createStorage), FLOW_TEST_TIMEOUT_MS));
});
