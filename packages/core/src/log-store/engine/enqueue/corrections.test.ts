import { expect, it } from 'vitest';
import { EngineHarness } from '../../../../test/log-store/model/engine-harness.js';
import { retireSegments } from '../../../../test/log-store/model/segments.js';

const dedupe = { key: 'k', onConflict: 'replace', forMs: 0 } as const;

function corrected() {
  const harness = new EngineHarness({ segmentBytes: 50_000 });
  harness.enqueue({ dedupe, payload: 'wrong' });
  const [lease] = harness.claim();
  harness.enqueue({ dedupe, payload: 'right' });
  return { harness, lease: lease! };
}

it('keeps a correction through compaction and a power failure', () => {
  const { harness, lease } = corrected();
  retireSegments(harness);
  harness.reopen('crashed');
  expect(harness.claim()).toMatchObject([{ id: lease.id, payload: 'right', attempt: 1 }]);
});

it('does not restore a correction that was withdrawn', () => {
  const { harness, lease } = corrected();
  harness.enqueue({ dedupe, payload: 'wrong' });
  harness.reopen('crashed');
  expect(harness.job(lease.id)).toMatchObject({ payload: 'wrong', attempts: 1 });
});

it('counts a correction as live only until its lease ends', () => {
  const { harness, lease } = corrected();
  const metadataBytes = () =>
    harness.engine.storage().segments.reduce((sum, { rememberedBytes }) => sum + rememberedBytes, 0);
  expect(metadataBytes()).toBeGreaterThan(0);
  harness.ack(lease);
  expect(metadataBytes()).toBe(0);
});
