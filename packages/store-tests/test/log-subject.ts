// These tests cannot live in core, which store-tests depends on, but they need core's simulated disk.
import { LogStoreHarness } from '../../core/test/conformance/log-store-harness.js';
import type { Subject, SubjectEnvironment } from '../src/differential/compare-stores.js';

const SEGMENT_BYTES = [256, 1024, 4096];

/** Compaction is off, because even a small log frees the segment that ends with the first use of a feature. */
export async function openLogSubject(environment: SubjectEnvironment): Promise<Subject> {
  const harness = new LogStoreHarness({ ...environment, compactionStepJobs: 0 });
  return {
    store: await harness.open(),
    restart: (how) => harness.reopen(how === 'closed' ? how : 'killed'),
    close: () => harness.close(),
  };
}

/** Opens a log with tiny segments. Each restart adds the bytes that compaction has freed to `freed`. */
export async function openCompactingSubject(
  environment: SubjectEnvironment,
  freed: { bytes: number },
): Promise<Subject> {
  const segmentBytes = SEGMENT_BYTES[environment.seed % SEGMENT_BYTES.length]!;
  const harness = new LogStoreHarness({ ...environment, segmentBytes });
  let store = await harness.open();
  return {
    store,
    async restart(how) {
      freed.bytes += (await store.storage()).compaction?.freedBytes ?? 0;
      store = await (how === 'restored' ? harness.restore() : harness.reopen(how));
      return store;
    },
    close: () => harness.close(),
  };
}
