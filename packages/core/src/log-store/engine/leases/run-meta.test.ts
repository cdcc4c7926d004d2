import { expect, it, vi } from 'vitest';
import { EngineHarness } from '../../../../test/log-store/model/engine-harness.js';
import { noteRunMeta, RUN_META } from '../../../../test/log-store/model/fact-harness.js';
import { retireSegments } from '../../../../test/log-store/model/segments.js';
import { RunMetas } from '../../state/jobs/run-metas.js';

const KEYED = { dedupe: { key: 'k', onConflict: 'replace', forMs: 0 } } as const;

function withRunMeta(runMeta = RUN_META) {
  const harness = new EngineHarness({ segmentBytes: 50_000 });
  harness.enqueue(KEYED);
  const [lease] = harness.claim();
  noteRunMeta(harness, lease!, runMeta);
  return { harness, lease: lease! };
}

function liveBytes(harness: EngineHarness): number {
  return harness.engine.storage().segments.reduce((sum, segment) => sum + segment.liveBytes, 0);
}

it('is one skippable record, without a NOTE', () => {
  const { harness } = withRunMeta();
  const stored = Buffer.from(harness.storedText(), 'latin1');
  const bodyAt = stored.indexOf(JSON.stringify(RUN_META)) - 8;
  const recordCount = stored.readUInt32LE(stored.lastIndexOf('HFRM', bodyAt) + 12);
  expect({ recordCount, kind: stored[bodyAt - 4], flags: stored[bodyAt - 3] }).toEqual({
    recordCount: 1,
    kind: 31,
    flags: 1,
  });
});

it('counts as live until it is removed, so that compaction does not take it for garbage', () => {
  const large = { padding: 'x'.repeat(980) };
  const { harness, lease } = withRunMeta(large);
  const before = liveBytes(harness);
  noteRunMeta(harness, lease, {});
  expect(before - liveBytes(harness)).toBe(12 + 8 + JSON.stringify(large).length);
  noteRunMeta(harness, lease, large);
  harness.fail(lease, 'dead');
  harness.act('remove', harness.ids(lease.id));
  expect(liveBytes(harness)).toBe(0);
});

it.each(['redrive', 'replacement'])('is not restored by a replay after a %s, which writes no RUN_META', (how) => {
  const { harness, lease } = withRunMeta();
  harness.fail(lease, how === 'redrive' ? 'dead' : 'backoff');
  if (how === 'redrive') harness.act('redrive', harness.ids(lease.id));
  else harness.enqueue(KEYED);
  expect(harness.storedText()).not.toContain('\x01\0\0\0\0\0\0\0{}');
  harness.reopen();
  expect(harness.job(lease.id)).toMatchObject({ attempts: 0 });
  expect(harness.job(lease.id)).not.toHaveProperty('runMeta');
});

it('is dropped by a MOVE that no RUN_META follows, as release 0.5.0 writes it', () => {
  const { harness, lease } = withRunMeta();
  harness.fail(lease, 'dead');
  const unknown = vi.spyOn(RunMetas.prototype, 'at').mockReturnValue(undefined);
  try {
    retireSegments(harness);
  } finally {
    unknown.mockRestore();
  }
  expect(harness.job(lease.id)).not.toHaveProperty('runMeta');
  harness.reopen();
  expect(harness.job(lease.id)).toMatchObject({ state: 'dead' });
  expect(harness.job(lease.id)).not.toHaveProperty('runMeta');
});
