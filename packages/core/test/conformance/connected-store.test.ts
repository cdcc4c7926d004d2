import type { JobStore } from '@holdfast/contract';
import { exerciseJobStore } from '@holdfast/testing/conformance';
import { LogStoreHarness } from './log-store-harness.js';
import { SimulatedDirectory } from './simulated-directory.js';

exerciseJobStore({
  name: 'the log store through a connection to its owner',
  async open({ retention }) {
    let owner: JobStore;
    const harness = new LogStoreHarness({
      retention,
      async openStore(options) {
        const directory = new SimulatedDirectory(options);
        owner = await directory.join();
        return directory.join();
      },
    });
    const close = () => harness.close().then(() => owner.close());
    const reopen = async (how: 'closed' | 'killed') => {
      if (how === 'closed') await close();
      return harness.reopen(how);
    };
    const compact = () => harness.compact();
    return { store: await harness.open(), clock: harness.clock, heedsRetention: true, close, reopen, compact };
  },
});
