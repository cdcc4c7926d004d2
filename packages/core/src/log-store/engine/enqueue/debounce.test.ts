import { describe, expect, it } from 'vitest';
import { filesOf } from '../../../../test/log-store/log/golden-scenario.js';
import { EngineHarness, eachOf, resultOf } from '../../../../test/log-store/model/engine-harness.js';
import { featuresOf, retireSegments } from '../../../../test/log-store/model/segments.js';
import { LOG_FEATURE } from '../../log/log-record.js';
import type { ClaimedJob, EngineJob } from '../engine-calls.js';

const KEY = { key: 'k', forMs: 0 };

function debounced(delayMs = 0, delayMsMax?: number): Partial<EngineJob> {
  return { delayMs, dedupe: { ...KEY, onConflict: 'debounce', ...(delayMsMax !== undefined && { delayMsMax }) } };
}

/** Job 1 is leased, and job 2 follows it. */
function withFollower(): { harness: EngineHarness; running: ClaimedJob } {
  const harness = new EngineHarness({ segmentBytes: 50_000 });
  harness.enqueue(debounced());
  const [running] = harness.claim({ leaseMs: 3_600_000 });
  expect(harness.tryEnqueue(debounced())).toEqual([{ id: 2, state: 'scheduled', outcome: 'created' }]);
  return { harness, running: running! };
}

describe('delayMsMax', () => {
  it('counts from the first call, also after compaction and a restart', () => {
    const harness = new EngineHarness({ segmentBytes: 50_000 });
    const latestMs = harness.clock.now() + 60_000;
    harness.enqueue(debounced(59_000, 60_000));
    retireSegments(harness);
    harness.reopen();
    harness.enqueue(debounced(600_000, 60_000));
    expect(harness.job(1)).toMatchObject({ state: 'scheduled', runAtMs: latestMs });
  });

  it('keeps a job ahead of the backlog that arrived since', () => {
    const harness = new EngineHarness();
    harness.enqueue(debounced(100, 100));
    harness.advance(200);
    harness.enqueue({});
    harness.advance(200);
    expect(harness.tryEnqueue(debounced(100, 100))).toEqual([{ id: 1, state: 'ready', outcome: 'replaced' }]);
    harness.reopen();
    expect(harness.claim().map(({ id }) => id)).toEqual([1, 2]);
  });

  it('starts anew after a lease, even if the job was released and compacted', () => {
    const harness = new EngineHarness({ segmentBytes: 50_000 });
    harness.enqueue(debounced(0, 100));
    harness.release({ ...harness.claim()[0]!, delayMs: 0 });
    retireSegments(harness);
    harness.reopen();
    const nowMs = harness.clock.now();
    harness.enqueue(debounced(500, 100));
    expect(harness.job(1)?.runAtMs).toBe(nowMs + 100);
  });
});

describe('a follower', () => {
  it('stays suspended through a retry of the job that it follows, compaction and restarts', () => {
    const { harness, running } = withFollower();
    harness.fail(running, { retryInMs: 3_600_000 });
    for (let round = 0; round < 2; round++) {
      retireSegments(harness);
      harness.reopen();
      expect(harness.job(2)).toMatchObject({ state: 'scheduled', suspended: true, follows: harness.text(1) });
      expect(harness.engine.namedQueues(['mail'])).toMatchObject([{ suspended: 1, retrying: 1 }]);
    }
  });

  it('is resumed by replay if the job that it followed has ended and is gone', () => {
    const { harness, running } = withFollower();
    retireSegments(harness);
    harness.ack(running);
    harness.act('remove', harness.ids(1));
    const before = harness.job(2)!;
    harness.reopen();
    expect(harness.job(2)).toEqual(before);
    retireSegments(harness);
    harness.reopen();
    expect(harness.job(2)).toEqual({ ...before, record: expect.anything() });
    expect(before.state).toBe('ready');
  });

  it('goes to a waiting claim as soon as the job that it follows ends', () => {
    const { harness, running } = withFollower();
    const { result } = harness.startClaim({ waitMs: 10_000 });
    harness.settle();
    expect(result.called).toBe(0);
    harness.ack(running);
    expect(resultOf(result)).toMatchObject([{ id: 2 }]);
  });

  it('is resumed while it is not durable yet, but starts only once it is', () => {
    const harness = new EngineHarness();
    harness.enqueue(debounced());
    const [running] = harness.claim();
    const calls = [harness.startEnqueue(debounced()), harness.startEnqueue(debounced())];
    harness.engine.ack([running!], () => {});
    const early = harness.startClaim();
    harness.settle();
    expect(calls.flatMap((call) => eachOf(resultOf(call)).map(({ outcome }) => outcome))).toEqual([
      'created',
      'replaced',
    ]);
    expect(resultOf(early.result)).toEqual([]);
    expect(harness.claim()).toMatchObject([{ id: 2 }]);
  });

  it('is not among the ready jobs of a plan that was made while it was suspended', () => {
    const { harness, running } = withFollower();
    harness.advance(10);
    const all = { state: 'ready' } as const;
    const { asOf } = harness.engine.plan({ planned: { all }, jobsMax: 100 });
    harness.advance(10);
    harness.ack(running);
    expect(harness.act('cancel', { all, asOf, limit: 10 }).done).toBe(0);
    expect(harness.state(2)).toBe('ready');
  });
});

it('sets the feature bit with the first debounced job', () => {
  const harness = new EngineHarness();
  harness.enqueue({ dedupe: { ...KEY, onConflict: 'replace' } }, { dedupe: { ...KEY, onConflict: 'replace' } });
  expect(featuresOf(filesOf(harness))).toEqual([0]);
  harness.enqueue(debounced());
  expect(featuresOf(filesOf(harness))).toEqual([0, LOG_FEATURE.debounce]);
});
