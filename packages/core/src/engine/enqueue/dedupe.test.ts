import { describe, expect, it } from 'vitest';
import { EngineHarness, SHAPE } from '../../../test/model/engine-harness.js';
import type { CheckedDedupe, EngineJob } from '../engine-calls.js';

type Conflict = CheckedDedupe['onConflict'];

function keyed(key: string, onConflict: Conflict = 'keep', forMs = 0): Partial<EngineJob> {
  return { dedupe: { key, onConflict, forMs } };
}

/** Runs unrelated jobs until all current segments are retired. */
function retireSegments(rig: EngineHarness): void {
  const before = rig.engine.storage().segments.at(-1)!.file;
  for (let round = 0; round < 200; round++) {
    rig.enqueue({ payload: 'x'.repeat(20_000), shape: { ...SHAPE, queue: 'other' } });
    rig.ack(...rig.claim({ queues: ['other'] }));
    rig.act('remove', { all: { state: 'completed', queue: 'other' } });
    rig.advance(100);
    const { segments } = rig.engine.storage();
    if (!segments.some(({ file }) => file === before)) return;
  }
  throw new Error('no segment was retired');
}

describe('a duplicate', () => {
  it('completes only when the existing job is durable', () => {
    const rig = new EngineHarness();
    const first = rig.startEnqueue(keyed('a'));
    rig.engine.endTurn();
    const second = rig.startEnqueue(keyed('a'));
    rig.engine.endTurn();
    expect([first.called, second.called]).toEqual([0, 0]);
    rig.files.finishSyncs();
    expect([first.called, second.called]).toEqual([1, 1]);
    expect(second.value?.each).toMatchObject({ ids: Float64Array.of(1), outcomes: Uint8Array.of(1) });
    const third = rig.startEnqueue(keyed('a'));
    rig.engine.endTurn();
    expect(third.called).toBe(1);
  });

  it('is created after all if a crash lost the first job', () => {
    const outcomes = new Set<string>();
    for (let seed = 0; seed < 20; seed++) {
      const rig = new EngineHarness({ seed });
      rig.startEnqueue(keyed('a'));
      rig.engine.endTurn();
      rig.reopen('crashed');
      const outcome = rig.engine.browse({}, { limit: 1 }).rows.length === 0 ? 'created' : 'duplicate';
      expect(rig.tryEnqueue(keyed('a'))).toMatchObject([{ outcome }]);
      outcomes.add(outcome);
    }
    expect(outcomes).toContain('created');
  });

  it('is not detected against a job that has expired but is not cancelled yet', () => {
    const rig = new EngineHarness();
    const [old] = rig.enqueue({ ...keyed('a'), expiresInMs: 5000 });
    rig.clock.stall(5000);
    const [second] = rig.tryEnqueue(keyed('a'));
    expect(second).toMatchObject({ outcome: 'created' });
    rig.advance(100);
    expect(rig.state(old!)).toBe('cancelled');
    expect(rig.tryEnqueue(keyed('a'))).toEqual([{ id: second!.id, state: 'ready', outcome: 'duplicate' }]);
  });
});

describe('a replaced job', () => {
  it('shows its new payload immediately, but is claimable only when that is durable', () => {
    const rig = new EngineHarness();
    const [id] = rig.enqueue({ ...keyed('a'), payload: 'old', delayMs: 5000 });
    const answer = rig.startEnqueue({ ...keyed('a', 'replace'), payload: 'new' });
    expect(rig.job(id!)).toMatchObject({ payload: 'new', state: 'ready', dedupeKey: 'a' });
    const claim = rig.startClaim({ waitMs: 1000 });
    rig.engine.endTurn();
    expect([answer.called, claim.answer.called]).toEqual([0, 0]);
    rig.settle();
    expect(answer.value?.each).toMatchObject({ ids: Float64Array.of(id!), outcomes: Uint8Array.of(2) });
    expect(claim.answer.value).toMatchObject([{ id, payload: 'new' }]);
  });

  it('is claimed once after several replacements, and does not block other jobs', () => {
    const rig = new EngineHarness();
    const [id, other] = rig.enqueue(keyed('a'), {});
    for (const payload of ['second', 'third']) {
      rig.startEnqueue({ ...keyed('a', 'replace'), payload });
      rig.engine.endTurn();
    }
    const claim = rig.startClaim({ limit: 10 });
    rig.settle();
    expect(claim.answer.value).toMatchObject([{ id: other }]);
    expect(rig.claim({ limit: 10 })).toMatchObject([{ id, payload: 'third' }]);
  });

  it.each(['cancel', 'remove'] as const)('does not run after a %s that precedes the sync', (act) => {
    const rig = new EngineHarness();
    const [id] = rig.enqueue(keyed('a'));
    rig.startEnqueue(keyed('a', 'replace'));
    rig.act(act, rig.ids(id!));
    const [next] = rig.enqueue({});
    expect(rig.claim({ limit: 10 })).toMatchObject([{ id: next }]);
  });

  it('reverts to the old payload if a crash lost the new one', () => {
    const payloads = new Set<unknown>();
    for (let seed = 0; seed < 20; seed++) {
      const rig = new EngineHarness({ seed });
      const [id] = rig.enqueue({ ...keyed('a'), payload: 'old' });
      rig.startEnqueue({ ...keyed('a', 'replace'), payload: 'new' });
      rig.engine.endTurn();
      rig.reopen('crashed');
      payloads.add(rig.job(id!)?.payload);
    }
    expect(payloads).toContain('old');
    expect(['old', 'new']).toEqual(expect.arrayContaining([...payloads]));
  });

  it('can be replaced before it is durable', () => {
    const rig = new EngineHarness();
    const first = rig.startEnqueue({ ...keyed('a'), payload: 'old' });
    rig.engine.endTurn();
    rig.startEnqueue({ ...keyed('a', 'replace'), payload: 'new', delayMs: 5000 });
    rig.engine.endTurn();
    expect(rig.engine.browse({}, { limit: 10 }).rows).toEqual([]);
    rig.settle();
    expect(first.value?.scheduled).toEqual(Uint8Array.of(0));
    expect(rig.job(1)).toMatchObject({ payload: 'new', state: 'scheduled' });
    expect(rig.engine.queues()).toMatchObject([{ counts: { scheduled: 1, ready: 0 } }]);
  });

  it('takes the expiry of its replacement without affecting other jobs', () => {
    const rig = new EngineHarness();
    const [other] = rig.enqueue({ expiresInMs: 3000 });
    rig.startEnqueue(
      { ...keyed('a', 'replace'), expiresInMs: 1000 },
      { ...keyed('a', 'replace'), expiresInMs: 5000 },
      { ...keyed('b', 'replace'), expiresInMs: 1000 },
      keyed('b', 'replace'),
    );
    rig.settle();
    rig.advance(3000);
    expect([2, 3, other!].map((id) => rig.state(id))).toEqual(['ready', 'ready', 'cancelled']);
    rig.advance(2000);
    expect([2, 3].map((id) => rig.state(id))).toEqual(['cancelled', 'ready']);
  });

  it('survives the retirement of its enqueue and replace records', () => {
    const rig = new EngineHarness({ segmentBytes: 64 * 1024 });
    const [id] = rig.enqueue({ ...keyed('a'), payload: 'old', delayMs: 1e9 });
    retireSegments(rig);
    rig.tryEnqueue({ ...keyed('a', 'replace'), payload: 'new', delayMs: 1e9 });
    for (let round = 0; round < 2; round++) {
      rig.reopen('crashed');
      expect(rig.job(id!)).toMatchObject({ payload: 'new', state: 'scheduled', dedupeKey: 'a' });
      expect(rig.tryEnqueue(keyed('a'))).toEqual([{ id, state: 'scheduled', outcome: 'duplicate' }]);
      retireSegments(rig);
    }
  });
});

describe('a dedupe window', () => {
  it('holds after the job is deleted and its segments are retired', () => {
    for (const completedKept of [0, 1, 1000]) holdsItsWindow(completedKept);
  });

  it('holds again if the clock is set back within a minute of its end', () => {
    const rig = new EngineHarness({ segmentBytes: 64 * 1024, completedKept: 0 });
    const [id] = rig.enqueue(keyed('a', 'keep', 1000));
    rig.ack(...rig.claim());
    rig.advance(55_000);
    retireSegments(rig);
    rig.clock.setWall(-60_000);
    expect(rig.tryEnqueue(keyed('a'))).toMatchObject([{ id, outcome: 'duplicate' }]);
  });
});

describe('a job that was removed before the retention was lowered', () => {
  function reopenKeepingNone(rig: EngineHarness): void {
    rig.options = { ...rig.options, completedKept: 0 };
    rig.reopen('closed');
  }

  it.each([0, 1, 2])('loses its dedupe window while others keep theirs, after %i compactions', (compactions) => {
    const rig = new EngineHarness({ segmentBytes: 64 * 1024, completedKept: 10 });
    const [removed, other] = rig.enqueue(keyed('a', 'keep', 1e9), keyed('b', 'keep', 1e9));
    rig.ack(...rig.claim({ limit: 2 }));
    if (compactions > 1) retireSegments(rig);
    rig.act('remove', rig.ids(removed!));
    reopenKeepingNone(rig);
    if (compactions > 0) {
      retireSegments(rig);
      rig.reopen('closed');
    }
    const answers = rig.tryEnqueue(keyed('a'), keyed('b'));
    expect(answers).toMatchObject([{ outcome: 'created' }, { id: other, outcome: 'duplicate' }]);
  });

  it('does not mask a shorter window that began later', () => {
    const rig = new EngineHarness({ completedKept: 10 });
    const [removed] = rig.enqueue(keyed('a', 'keep', 1e9));
    const leased = rig.claim();
    const [younger] = rig.tryEnqueue(keyed('a', 'runOnceMore', 1e6));
    rig.ack(...leased);
    rig.act('remove', rig.ids(removed!));
    rig.ack(...rig.claim());
    reopenKeepingNone(rig);
    expect(rig.tryEnqueue(keyed('a'))).toMatchObject([{ id: younger!.id, outcome: 'duplicate' }]);
  });
});

it('a dedupe window outlasts a newer job with the same key, after the records of both were retired', () => {
  const rig = new EngineHarness();
  const [old] = rig.enqueue(keyed('a', 'keep', 10_000_000));
  const leased = rig.claim({ leaseMs: 1_000_000 });
  const [younger] = rig.tryEnqueue(keyed('a', 'runOnceMore'));
  rig.ack(...leased);
  retireSegments(rig);
  rig.reopen('crashed');
  expect(rig.tryEnqueue(keyed('a'))).toMatchObject([{ id: younger!.id, outcome: 'duplicate' }]);
  rig.ack(...rig.claim());
  expect(rig.tryEnqueue(keyed('a'))).toMatchObject([{ id: old, outcome: 'duplicate' }]);
});

it('a dedupe window is not ended by an older one that compaction rewrites after it', () => {
  const rig = new EngineHarness({ segmentBytes: 64 * 1024 });
  // The newer job reuses this job's slot, so compaction reaches it first.
  const [first] = rig.enqueue({});
  rig.enqueue(keyed('a', 'keep', 1000));
  rig.ack(...rig.claim());
  rig.act('remove', rig.ids(first!));
  rig.advance(2000);
  const [younger] = rig.tryEnqueue(keyed('a', 'keep', 1e9));
  expect(younger).toMatchObject({ outcome: 'created' });
  rig.ack(...rig.claim());
  retireSegments(rig);
  const duplicate = [{ id: younger!.id, state: 'completed', outcome: 'duplicate' }];
  expect(rig.tryEnqueue(keyed('a'))).toEqual(duplicate);
  rig.reopen('crashed');
  expect(rig.tryEnqueue(keyed('a'))).toEqual(duplicate);
});

it.each([
  [0, 1e9, 1e6],
  [0, 1e6, 1e9],
  [1000, 1e9, 1e6],
  [1000, 1e6, 1e9],
])('the window that ends later survives segment retirement: %i retained, %i and %i ms', (completedKept, ...forMs) => {
  const rig = new EngineHarness({ segmentBytes: 64 * 1024, completedKept });
  const [older, younger] = forMs.map((ms) => {
    rig.tryEnqueue(keyed('a', 'runOnceMore', ms));
    return rig.claim({ leaseMs: 1_000_000 })[0]!;
  });
  rig.ack(younger!);
  retireSegments(rig);
  rig.ack(older!);
  const { id } = forMs[0]! > forMs[1]! ? older! : younger!;
  for (let round = 0; round < 3; round++) {
    expect(rig.tryEnqueue(keyed('a'))).toEqual([{ id, state: 'completed', outcome: 'duplicate' }]);
    if (round > 0) retireSegments(rig);
    rig.reopen('killed');
  }
  expect(rig.tryEnqueue(keyed('a'))).toMatchObject([{ id }]);
});

it('a key stays taken when an earlier completed job with that key is deleted', () => {
  const rig = new EngineHarness({ completedKept: 1 });
  rig.enqueue(keyed('a', 'keep', 1000));
  rig.ack(...rig.claim());
  rig.advance(2000);
  rig.enqueue(keyed('a'));
  rig.fail(rig.claim(), 'dead');
  const [id] = rig.enqueue({ ...keyed('a'), delayMs: 1e6 });
  rig.enqueue({});
  rig.ack(...rig.claim());
  const duplicate = [{ id, state: 'scheduled', outcome: 'duplicate' }];
  expect(rig.tryEnqueue(keyed('a'))).toEqual(duplicate);
  rig.reopen('killed');
  expect(rig.tryEnqueue(keyed('a'))).toEqual(duplicate);
});

it('a redriven job does not hold its key, even after compaction moved it', () => {
  const rig = new EngineHarness({ segmentBytes: 64 * 1024 });
  const [id] = rig.enqueue(keyed('a'));
  rig.fail(rig.claim(), 'dead');
  rig.act('redrive', rig.ids(id!));
  retireSegments(rig);
  rig.reopen('crashed');
  expect(rig.state(id!)).toBe('ready');
  expect(rig.tryEnqueue(keyed('a'))).toMatchObject([{ outcome: 'created' }]);
});

function holdsItsWindow(completedKept: number): void {
  const rig = new EngineHarness({ segmentBytes: 64 * 1024, completedKept });
  const [id] = rig.enqueue(keyed('a', 'keep', 1e9));
  rig.ack(...rig.claim());
  const again = () => rig.tryEnqueue(keyed('a'));
  const duplicate = [{ id, state: 'completed', outcome: 'duplicate' }];
  for (let round = 0; round < 2; round++) {
    expect(again()).toEqual(duplicate);
    rig.enqueue({});
    rig.ack(...rig.claim());
    retireSegments(rig);
    expect(again()).toEqual(duplicate);
    rig.reopen('crashed');
  }
  expect(again()).toEqual(duplicate);
  rig.clock.setWall(1e9);
  expect(again()).toMatchObject([{ outcome: 'created' }]);
}
