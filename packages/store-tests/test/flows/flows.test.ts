import { memoryStore, SeededRandom, type VirtualClock } from '@holdfast/testing';
import { describe, it } from 'vitest';
import { LogStoreHarness } from '../../../core/test/conformance/log-store-harness.js';
import { exerciseFlows, FLOW_TEST_TIMEOUT_MS } from '../../src/flows/acceptance.js';
import type { FlowStorage } from '../../src/flows/deployment.js';

describe.each([
  { kind: 'memory', createStorage: memoryStorage },
  { kind: 'log', createStorage: logStorage },
])('flows on the $kind store', ({ createStorage }) => {
  exerciseFlows((title, run) => it(title, () => run(createStorage), FLOW_TEST_TIMEOUT_MS));
});

async function memoryStorage(clock: VirtualClock): Promise<FlowStorage> {
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  return {
    async open(retention) {
      store.restart('closed', retention);
      return store;
    },
  };
}

/** The segments are so small that the log is compacted during most tests. */
async function logStorage(clock: VirtualClock): Promise<FlowStorage> {
  let harness: LogStoreHarness | undefined;
  return {
    open(retention) {
      harness ??= new LogStoreHarness({ clock, retention, segmentBytes: 8192 });
      return harness.open();
    },
  };
}
