import { describe, expect, it, vi } from 'vitest';
import { filesOf } from '../../../../test/log-store/log/golden-scenario.js';
import { EngineHarness } from '../../../../test/log-store/model/engine-harness.js';
import { setLimits } from '../../../../test/log-store/model/limit-harness.js';
import { featuresOf, retireSegments } from '../../../../test/log-store/model/segments.js';
import { LOG_FEATURE } from '../../log/log-record.js';

const QUEUE = { kind: 'queue', queue: 'mail' } as const;
const GROUPS = { kind: 'groups', queue: 'mail' } as const;
const HOUR_MS = 3_600_000;

const jobs = (count: number, job = (_index: number) => ({})) => Array.from({ length: count }, (_, index) => job(index));
const liveBytes = (harness: EngineHarness) =>
  harness.engine.storage().segments.reduce((sum, segment) => sum + segment.liveBytes!, 0);

describe('starts and holds', () => {
  it('survive the deletion of their segments, in more groups than fit into one record', () => {
    const harness = new EngineHarness({ segmentBytes: 50_000, completedKept: 0 });
    setLimits(harness, GROUPS, { declared: { rate: { max: 1, perMs: HOUR_MS } } });
    harness.enqueue(...jobs(900, (index) => ({ group: `g${index % 450}` })), {});
    const leases = harness.claim({ limit: 1000 });
    harness.ack(...leases.slice(0, -1));
    harness.release({ ...leases.at(-1)!, hold: { forMs: HOUR_MS / 2 } });
    const scopes = [QUEUE, ...jobs(450).map((_, index) => ({ ...QUEUE, kind: 'group', group: `g${index}` }) as const)];
    const { usage } = harness.engine.limitUsage(scopes);
    retireSegments(harness);
    harness.reopen();
    expect(harness.engine.limitUsage(scopes).usage).toEqual(usage);
    harness.advance(HOUR_MS / 2);
    expect(harness.claim().map(({ group }) => group)).toEqual([undefined]);
  });

  it('are dropped once they limit nothing', () => {
    const harness = new EngineHarness({ completedKept: 0 });
    setLimits(harness, GROUPS, { declared: { rate: { max: 1, perMs: 1000 } } });
    const idleBytes = liveBytes(harness);
    harness.enqueue(...jobs(3000, (index) => ({ group: `g${index}` })));
    for (let round = 0; round < 3; round++) harness.ack(...harness.claim({ limit: 1000 }));
    expect(liveBytes(harness)).toBeGreaterThan(idleBytes);
    harness.advance(11_000);
    expect(liveBytes(harness)).toBe(idleBytes);
  });

  it('expire on time after the clock was set back, even across a restart', () => {
    const harness = new EngineHarness();
    setLimits(harness, QUEUE, { declared: { rate: { max: 1, perMs: 1000 } } });
    harness.enqueue({}, {});
    harness.ack(...harness.claim());
    harness.clock.setWall(-HOUR_MS);
    expect(harness.claim()).toEqual([]);
    harness.advance(900);
    harness.reopen();
    expect(harness.claim()).toEqual([]);
    harness.advance(99);
    expect(harness.claim()).toHaveLength(1);
  });

  it('leave a full disk enough space to drain', () => {
    const harness = new EngineHarness({ segmentBytes: 65_536, reserveBytes: 65_536, compactionStepJobs: 0 });
    harness.disk.capacityBytes = 1_000_000;
    harness.advance(100);
    const limiters = jobs(4).map((_, index) => `limiter-${index}`);
    const declared = { rate: { max: 10, perMs: 1 }, perGroup: true };
    for (const limiter of limiters) setLimits(harness, { kind: 'limiter', limiter }, { declared });
    setLimits(harness, QUEUE, { declared: { limiters } });
    for (let index = 0; harness.engine.full === undefined; index++) {
      harness.startEnqueue({ group: String(index).padEnd(255, '.') });
      harness.settle();
    }
    const { ready } = harness.engine.queues()[0]!.counts;
    expect(ready).toBeGreaterThan(100);
    for (let left = ready; left > 0; left--) {
      expect(harness.ack(...harness.claim({ limit: 1 }))).toEqual(['ok']);
      harness.advance(1);
    }
  });
});

it('counts a hold from the time of its release, even if the clock ticks meanwhile', () => {
  const harness = new EngineHarness();
  harness.enqueue({});
  const [lease] = harness.claim();
  let nowMs = harness.clock.now();
  vi.spyOn(harness.clock, 'now').mockImplementation(() => nowMs++);
  harness.release({ ...lease!, hold: { forMs: HOUR_MS } });
  const { endedAtMs } = harness.job(lease!.id)!.attemptLog[0]!;
  expect(harness.engine.limitUsage([QUEUE]).usage[0]!.heldUntilMs).toBe(endedAtMs! + HOUR_MS);
});

it('sets a feature bit with the first limit, but not with a hold', () => {
  const harness = new EngineHarness();
  harness.enqueue({});
  harness.release({ ...harness.claim()[0]!, hold: { forMs: 1000 } });
  expect(featuresOf(filesOf(harness))).toEqual([0]);
  setLimits(harness, QUEUE, { declared: { concurrency: 1 } });
  expect(featuresOf(filesOf(harness))).toEqual([0, LOG_FEATURE.entries | LOG_FEATURE.groups]);
});
