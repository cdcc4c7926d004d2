import { expect, it } from 'vitest';
import { filesOf } from '../../../../test/log-store/log/golden-scenario.js';
import { EngineHarness } from '../../../../test/log-store/model/engine-harness.js';
import { featuresOf, retireSegments } from '../../../../test/log-store/model/segments.js';
import { LOG_FEATURE } from '../../log/log-record.js';

it.each([
  { until: 'deleted', forMs: 0 },
  { until: 'windowEnd', forMs: 86_400_000 },
] as const)('sets the feature bit for a key until $until, and keeps the key through compaction', (terms) => {
  const harness = new EngineHarness({ segmentBytes: 50_000 });
  const job = { dedupe: { key: 'k', onConflict: 'keep', ...terms } } as const;
  expect(featuresOf(filesOf(harness)).at(-1)).toBe(0);
  harness.enqueue(job);
  expect(featuresOf(filesOf(harness)).at(-1)).toBe(LOG_FEATURE.lastingKeys);
  retireSegments(harness);
  harness.reopen();
  expect(harness.tryEnqueue(job)).toEqual([{ id: 1, state: 'ready', outcome: 'duplicate' }]);
});
