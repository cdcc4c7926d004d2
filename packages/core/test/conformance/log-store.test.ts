import { exerciseJobStore } from '@holdfast/testing/conformance';
import { LogStoreHarness } from './log-store-harness.js';

exerciseJobStore({
  name: 'the log store in one thread',
  async open({ retention }) {
    const harness = new LogStoreHarness({ retention });
    const store = await harness.open();
    return {
      store,
      clock: harness.clock,
      heedsRetention: true,
      close: () => harness.close(),
      reopen: (how) => harness.reopen(how),
      compact: () => harness.compact(),
    };
  },
});
