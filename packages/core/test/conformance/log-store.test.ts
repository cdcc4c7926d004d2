import { exerciseJobStore } from '@holdfast/testing/conformance';
import { LogStoreHarness } from './log-store-harness.js';

exerciseJobStore({
  name: 'the log store in one thread',
  async open({ retention }) {
    const rig = new LogStoreHarness({ retention });
    const store = await rig.open();
    return {
      store,
      clock: rig.clock,
      heedsRetention: true,
      close: () => rig.close(),
      reopen: (how) => rig.reopen(how),
    };
  },
});
