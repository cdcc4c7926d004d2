import { describe, expect, it } from 'vitest';
import { EngineHarness } from '../../../../test/log-store/model/engine-harness.js';
import { retireSegments } from '../../../../test/log-store/model/segments.js';
import type { CheckedDedupe, EngineJob } from '../engine-calls.js';

type Conflict = CheckedDedupe['onConflict'];

function keyed(key: string, onConflict: Conflict = 'keep', forMs = 0): Partial<EngineJob> {
  return { dedupe: { key, onConflict, forMs } };
}

describe('a duplicate', () => {
  it('completes only when the existing job is durable', () => {
    const harness = new EngineHarness();
    const first = harness.startEnqueue(keyed('a'));
    harness.engine.endTurn();
    const second = harness.startEnqueue(keyed('a'));
    harness.engine.endTurn();
    expect([first.called, second.called]).toEqual([0, 0]);
    harness.files.finishSyncs();
    expect([first.called, second.called]).toEqual([1, 1]);
    expect(second.value?.each).toMatchObject({ ids: Float64Array.of(1), outcomes: Uint8Array.of(1) });
    const third = harness.startEnqueue(keyed('a'));
    harness.engine.endTurn();
    expect(third.called).toBe(1);
  });

  it('is created after all if a crash lost the first job', () => {
    const outcomes = new Set<string>();
    for (let seed = 0; seed < 20; seed++) {
      const harness = new EngineHarness({ seed });
      harness.startEnqueue(keyed('a'));
      harness.engine.endTurn();
      harness.reopen('crashed');
      const outcome = harness.engine.browse({}, { limit: 1 }).rows.length === 0 ? 'created' : 'duplicate';
      expect(harness.tryEnqueue(keyed('a'))).toMatchObject([{ outcome }]);
      outcomes.add(outcome);
    }
    expect(outcomes).toContain('created');
  });

  it('is not detected against a job that has expired but is not cancelled yet', () => {
    const harness = new EngineHarness();
    const [old] = harness.enqueue({ ...keyed('a'), expiresInMs: 5000 });
    harness.clock.stall(5000);
    const [second] = harness.tryEnqueue(keyed('a'));
    expect(second).toMatchObject({ outcome: 'created' });
    harness.advance(100);
    expect(harness.state(old!)).toBe('cancelled');
    expect(harness.tryEnqueue(keyed('a'))).toEqual([{ id: second!.id, state: 'ready', outcome: 'duplicate' }]);
  });
});

describe('a replaced job', () => {
  it('shows its new payload immediately, but is claimable only when that is durable', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({ ...keyed('a'), payload: 'old', delayMs: 5000 });
    const result = harness.startEnqueue({ ...keyed('a', 'replace'), payload: 'new' });
    expect(harness.job(id!)).toMatchObject({ payload: 'new', state: 'ready', dedupeKey: 'a' });
    const claim = harness.startClaim({ waitMs: 1000 });
    harness.engine.endTurn();
    expect([result.called, claim.result.called]).toEqual([0, 0]);
    harness.settle();
    expect(result.value?.each).toMatchObject({ ids: Float64Array.of(id!), outcomes: Uint8Array.of(2) });
    expect(claim.result.value).toMatchObject([{ id, payload: 'new' }]);
  });

  it('is claimed once after several replacements, and does not block other jobs', () => {
    const harness = new EngineHarness();
    const [id, other] = harness.enqueue(keyed('a'), {});
    for (const payload of ['second', 'third']) {
      harness.startEnqueue({ ...keyed('a', 'replace'), payload });
      harness.engine.endTurn();
    }
    const claim = harness.startClaim({ limit: 10 });
    harness.settle();
    expect(claim.result.value).toMatchObject([{ id: other }]);
    expect(harness.claim({ limit: 10 })).toMatchObject([{ id, payload: 'third' }]);
  });

  it.each(['cancel', 'remove'] as const)('does not run after a %s that precedes the sync', (action) => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue(keyed('a'));
    harness.startEnqueue(keyed('a', 'replace'));
    harness.act(action, harness.ids(id!));
    const [next] = harness.enqueue({});
    expect(harness.claim({ limit: 10 })).toMatchObject([{ id: next }]);
  });

  it('reverts to the old payload if a crash lost the new one', () => {
    const payloads = new Set<unknown>();
    for (let seed = 0; seed < 20; seed++) {
      const harness = new EngineHarness({ seed });
      const [id] = harness.enqueue({ ...keyed('a'), payload: 'old' });
      harness.startEnqueue({ ...keyed('a', 'replace'), payload: 'new' });
      harness.engine.endTurn();
      harness.reopen('crashed');
      payloads.add(harness.job(id!)?.payload);
    }
    expect(payloads).toContain('old');
    expect(['old', 'new']).toEqual(expect.arrayContaining([...payloads]));
  });

  it('can be replaced before it is durable', () => {
    const harness = new EngineHarness();
    const first = harness.startEnqueue({ ...keyed('a'), payload: 'old' });
    harness.engine.endTurn();
    harness.startEnqueue({ ...keyed('a', 'replace'), payload: 'new', delayMs: 5000 });
    harness.engine.endTurn();
    expect(harness.engine.browse({}, { limit: 10 }).rows).toEqual([]);
    harness.settle();
    expect(first.value?.scheduled).toEqual(Uint8Array.of(0));
    expect(harness.job(1)).toMatchObject({ payload: 'new', state: 'scheduled' });
    expect(harness.engine.queues()).toMatchObject([{ counts: { scheduled: 1, ready: 0 } }]);
  });

  it('takes the expiry of its replacement without affecting other jobs', () => {
    const harness = new EngineHarness();
    const [other] = harness.enqueue({ expiresInMs: 3000 });
    harness.startEnqueue(
      { ...keyed('a', 'replace'), expiresInMs: 1000 },
      { ...keyed('a', 'replace'), expiresInMs: 5000 },
      { ...keyed('b', 'replace'), expiresInMs: 1000 },
      keyed('b', 'replace'),
    );
    harness.settle();
    harness.advance(3000);
    expect([2, 3, other!].map((id) => harness.state(id))).toEqual(['ready', 'ready', 'cancelled']);
    harness.advance(2000);
    expect([2, 3].map((id) => harness.state(id))).toEqual(['cancelled', 'ready']);
  });

  it('survives the retirement of its enqueue and replace records', () => {
    const harness = new EngineHarness({ segmentBytes: 64 * 1024 });
    const [id] = harness.enqueue({ ...keyed('a'), payload: 'old', delayMs: 1e9 });
    retireSegments(harness);
    harness.tryEnqueue({ ...keyed('a', 'replace'), payload: 'new', delayMs: 1e9 });
    for (let round = 0; round < 2; round++) {
      harness.reopen('crashed');
      expect(harness.job(id!)).toMatchObject({ payload: 'new', state: 'scheduled', dedupeKey: 'a' });
      expect(harness.tryEnqueue(keyed('a'))).toEqual([{ id, state: 'scheduled', outcome: 'duplicate' }]);
      retireSegments(harness);
    }
  });
});

describe('a dedupe window', () => {
  it('holds after the job is deleted and its segments are retired', () => {
    for (const completedKept of [0, 1, 1000]) holdsItsWindow(completedKept);
  });

  it('holds again if the clock is set back within a minute of its end', () => {
    const harness = new EngineHarness({ segmentBytes: 64 * 1024, completedKept: 0 });
    const [id] = harness.enqueue(keyed('a', 'keep', 1000));
    harness.ack(...harness.claim());
    harness.advance(55_000);
    retireSegments(harness);
    harness.clock.setWall(-60_000);
    expect(harness.tryEnqueue(keyed('a'))).toMatchObject([{ id, outcome: 'duplicate' }]);
  });
});

describe('a job that was removed before the retention was lowered', () => {
  function reopenKeepingNone(harness: EngineHarness): void {
    harness.options = { ...harness.options, completedKept: 0 };
    harness.reopen('closed');
  }

  it.each([0, 1, 2])('loses its dedupe window while others keep theirs, after %i compactions', (compactions) => {
    const harness = new EngineHarness({ segmentBytes: 64 * 1024, completedKept: 10 });
    const [removed, other] = harness.enqueue(keyed('a', 'keep', 1e9), keyed('b', 'keep', 1e9));
    harness.ack(...harness.claim({ limit: 2 }));
    if (compactions > 1) retireSegments(harness);
    harness.act('remove', harness.ids(removed!));
    reopenKeepingNone(harness);
    if (compactions > 0) {
      retireSegments(harness);
      harness.reopen('closed');
    }
    const results = harness.tryEnqueue(keyed('a'), keyed('b'));
    expect(results).toMatchObject([{ outcome: 'created' }, { id: other, outcome: 'duplicate' }]);
  });

  it('does not mask a shorter window that began later', () => {
    const harness = new EngineHarness({ completedKept: 10 });
    const [removed] = harness.enqueue(keyed('a', 'keep', 1e9));
    const leased = harness.claim();
    const [younger] = harness.tryEnqueue(keyed('a', 'runOnceMore', 1e6));
    harness.ack(...leased);
    harness.act('remove', harness.ids(removed!));
    harness.ack(...harness.claim());
    reopenKeepingNone(harness);
    expect(harness.tryEnqueue(keyed('a'))).toMatchObject([{ id: younger!.id, outcome: 'duplicate' }]);
  });
});

it('a dedupe window outlasts a newer job with the same key, after the records of both were retired', () => {
  const harness = new EngineHarness();
  const [old] = harness.enqueue(keyed('a', 'keep', 10_000_000));
  const leased = harness.claim({ leaseMs: 1_000_000 });
  const [younger] = harness.tryEnqueue(keyed('a', 'runOnceMore'));
  harness.ack(...leased);
  retireSegments(harness);
  harness.reopen('crashed');
  expect(harness.tryEnqueue(keyed('a'))).toMatchObject([{ id: younger!.id, outcome: 'duplicate' }]);
  harness.ack(...harness.claim());
  expect(harness.tryEnqueue(keyed('a'))).toMatchObject([{ id: old, outcome: 'duplicate' }]);
});

it('a dedupe window is not ended by an older one that compaction rewrites after it', () => {
  const harness = new EngineHarness({ segmentBytes: 64 * 1024 });
  // The newer job reuses this job's slot, so compaction reaches it first.
  const [first] = harness.enqueue({});
  harness.enqueue(keyed('a', 'keep', 1000));
  harness.ack(...harness.claim());
  harness.act('remove', harness.ids(first!));
  harness.advance(2000);
  const [younger] = harness.tryEnqueue(keyed('a', 'keep', 1e9));
  expect(younger).toMatchObject({ outcome: 'created' });
  harness.ack(...harness.claim());
  retireSegments(harness);
  const duplicate = [{ id: younger!.id, state: 'completed', outcome: 'duplicate' }];
  expect(harness.tryEnqueue(keyed('a'))).toEqual(duplicate);
  harness.reopen('crashed');
  expect(harness.tryEnqueue(keyed('a'))).toEqual(duplicate);
});

it.each([
  [0, 1e9, 1e6],
  [0, 1e6, 1e9],
  [1000, 1e9, 1e6],
  [1000, 1e6, 1e9],
])('the window that ends later survives segment retirement: %i retained, %i and %i ms', (completedKept, ...forMs) => {
  const harness = new EngineHarness({ segmentBytes: 64 * 1024, completedKept });
  const [older, younger] = forMs.map((ms) => {
    harness.tryEnqueue(keyed('a', 'runOnceMore', ms));
    return harness.claim({ leaseMs: 1_000_000 })[0]!;
  });
  harness.ack(younger!);
  retireSegments(harness);
  harness.ack(older!);
  const { id } = forMs[0]! > forMs[1]! ? older! : younger!;
  for (let round = 0; round < 3; round++) {
    expect(harness.tryEnqueue(keyed('a'))).toEqual([{ id, state: 'completed', outcome: 'duplicate' }]);
    if (round > 0) retireSegments(harness);
    harness.reopen('killed');
  }
  expect(harness.tryEnqueue(keyed('a'))).toMatchObject([{ id }]);
});

it('a key stays taken when an earlier completed job with that key is deleted', () => {
  const harness = new EngineHarness({ completedKept: 1 });
  harness.enqueue(keyed('a', 'keep', 1000));
  harness.ack(...harness.claim());
  harness.advance(2000);
  harness.enqueue(keyed('a'));
  harness.fail(harness.claim(), 'dead');
  const [id] = harness.enqueue({ ...keyed('a'), delayMs: 1e6 });
  harness.enqueue({});
  harness.ack(...harness.claim());
  const duplicate = [{ id, state: 'scheduled', outcome: 'duplicate' }];
  expect(harness.tryEnqueue(keyed('a'))).toEqual(duplicate);
  harness.reopen('killed');
  expect(harness.tryEnqueue(keyed('a'))).toEqual(duplicate);
});

it('a redriven job does not hold its key, even after compaction moved it', () => {
  const harness = new EngineHarness({ segmentBytes: 64 * 1024 });
  const [id] = harness.enqueue(keyed('a'));
  harness.fail(harness.claim(), 'dead');
  harness.act('redrive', harness.ids(id!));
  retireSegments(harness);
  harness.reopen('crashed');
  expect(harness.state(id!)).toBe('ready');
  expect(harness.tryEnqueue(keyed('a'))).toMatchObject([{ outcome: 'created' }]);
});

function holdsItsWindow(completedKept: number): void {
  const harness = new EngineHarness({ segmentBytes: 64 * 1024, completedKept });
  const [id] = harness.enqueue(keyed('a', 'keep', 1e9));
  harness.ack(...harness.claim());
  const again = () => harness.tryEnqueue(keyed('a'));
  const duplicate = [{ id, state: 'completed', outcome: 'duplicate' }];
  for (let round = 0; round < 2; round++) {
    expect(again()).toEqual(duplicate);
    harness.enqueue({});
    harness.ack(...harness.claim());
    retireSegments(harness);
    expect(again()).toEqual(duplicate);
    harness.reopen('crashed');
  }
  expect(again()).toEqual(duplicate);
  harness.clock.setWall(1e9);
  expect(again()).toMatchObject([{ outcome: 'created' }]);
}
