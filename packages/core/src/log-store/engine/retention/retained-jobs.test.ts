import type { RetentionOptions } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import { EngineHarness, SHAPE } from '../../../../test/log-store/model/engine-harness.js';
import { commit } from '../../../../test/log-store/model/entry-harness.js';
import { noteRunMeta } from '../../../../test/log-store/model/fact-harness.js';
import { commitOf } from '../../../../test/log-store/model/flow-harness.js';
import { retireSegments } from '../../../../test/log-store/model/segments.js';
import { FORGET_SLICE_JOBS } from './retained-jobs.js';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const WAYS = ['killed', 'crashed', 'closed'] as const;

function harnessWith(retention: RetentionOptions): EngineHarness {
  return new EngineHarness({ retention });
}

function complete(harness: EngineHarness, count: number): number[] {
  const ids = harness.enqueue(...Array.from({ length: count }, () => ({})));
  for (let left = count; left > 0; left -= 1000) harness.ack(...harness.claim({ limit: 1000 }));
  return ids;
}

function kill(harness: EngineHarness, count: number): number[] {
  const ids = harness.enqueue(...Array.from({ length: count }, () => ({})));
  for (let left = count; left > 0; left -= 1000) harness.fail(harness.claim({ limit: 1000 }), 'dead');
  return ids;
}

function counts(harness: EngineHarness) {
  return harness.engine.queues()[0]!.counts;
}

function known(harness: EngineHarness, ids: readonly number[]): number[] {
  return ids.filter((id) => harness.state(id) !== undefined);
}

it.each([{}, { group: 'g' }])('spares a dead member of a flow through restarts and compaction: %o', (options) => {
  const harness = new EngineHarness({ retention: { dead: { count: 1 } }, segmentBytes: 32_768 });
  kill(harness, 2);
  commit(harness, commitOf([{ noticeTag: `${'f'.repeat(24)}.0`, ...options }]));
  harness.fail(harness.claim({ limit: 1 }), 'dead');
  kill(harness, 3);
  for (const step of [() => harness.advance(1000), () => retireSegments(harness)]) {
    step();
    harness.reopen('crashed');
    expect(known(harness, [1, 2, 3, 4, 5, 6])).toEqual([3, 6]);
  }
  harness.act('redrive', harness.ids(3));
  expect(counts(harness)).toMatchObject({ ready: 1, dead: 1 });
});

describe('finished jobs', () => {
  it('are deleted at their age limit by an idle store, which then sleeps again', () => {
    const harness = harnessWith({ completed: { ageMs: 5000 }, dead: { ageMs: 2 * DAY_MS } });
    complete(harness, 2);
    kill(harness, 1);
    harness.advance(1000);
    const writtenBefore = harness.engine.metrics().totals.commits;
    expect(harness.clock.nextTimerMs).toBeGreaterThan(3900);
    harness.advance(4050);
    expect(counts(harness)).toMatchObject({ completed: 0, dead: 1 });
    harness.advance(200);
    expect(harness.engine.metrics().totals.commits).toBe(writtenBefore + 1);
    harness.advance(30_000);
    expect(harness.clock.nextTimerMs).toBeGreaterThan(0.9 * HOUR_MS);
    harness.advance(2 * DAY_MS + 60_000);
    expect(counts(harness)).toMatchObject({ completed: 0, dead: 0 });
  });

  it('are deleted one slice per turn', () => {
    const harness = harnessWith({ dead: { ageMs: 1000 } });
    kill(harness, 3 * FORGET_SLICE_JOBS);
    harness.clock.stall(2000);
    const sizes: number[] = [];
    for (let turn = 0; turn < 4; turn++) {
      harness.engine.endTurn();
      sizes.push(counts(harness).dead);
    }
    expect(sizes).toEqual([2000, 1000, 0, 0]);
  });

  it('are deleted in the order they ended, even if the clock was set back in between', () => {
    const harness = harnessWith({ dead: { ageMs: 1000 } });
    harness.clock.setWall(10 * DAY_MS);
    const future = kill(harness, 2);
    harness.clock.setWall(-10 * DAY_MS);
    const later = kill(harness, 1);
    harness.advance(900);
    expect(known(harness, [...future, ...later])).toHaveLength(3);
    harness.advance(200);
    expect(known(harness, [...future, ...later])).toEqual([]);
  });

  it.each(['was evicted', 'was removed'])('are deleted on time after a job with a later timestamp %s', (how) => {
    const harness = harnessWith({ completed: { ageMs: 1000, count: 3 } });
    const [later] = complete(harness, 1);
    harness.clock.setWall(-500);
    const earlier = complete(harness, 2);
    harness.clock.setWall(1450);
    harness.settle();
    expect(known(harness, [later!, ...earlier])).toHaveLength(3);
    if (how === 'was evicted') complete(harness, 1);
    else harness.act('remove', harness.ids(later!));
    harness.settle();
    expect(known(harness, [later!, ...earlier])).toEqual([]);
  });

  it.each(WAYS)('stay deleted when the store is reopened with longer retention (%s)', (how) => {
    const harness = harnessWith({ completed: { ageMs: 1000 }, cancelled: { ageMs: 1000 }, dead: { count: 1 } });
    const gone = [...complete(harness, 2), ...kill(harness, 3).slice(0, 2)];
    const [cancelled] = harness.enqueue({});
    harness.act('cancel', harness.ids(cancelled!));
    harness.advance(2000);
    const kept = complete(harness, 1);
    harness.advance(100);
    harness.options = { retention: {} };
    harness.reopen(how);
    harness.settle();
    expect(known(harness, [...gone, cancelled!])).toEqual([]);
    expect(known(harness, kept)).toEqual(kept);
    expect(counts(harness)).toMatchObject({ completed: 1, dead: 1, cancelled: 0 });
  });

  it.each(WAYS)('are trimmed when the store is reopened with shorter retention (%s)', (how) => {
    const harness = harnessWith({});
    const dead = kill(harness, 5);
    const done = complete(harness, 5);
    harness.act('redrive', harness.ids(dead[0]!));
    harness.act('remove', harness.ids(done[0]!, dead[1]!));
    harness.advance(100);
    harness.options = { retention: { completed: { count: 2 }, dead: { count: 1 } } };
    harness.reopen(how);
    harness.settle();
    expect(known(harness, done)).toEqual(done.slice(3));
    expect(known(harness, dead)).toEqual([dead[0], dead[4]]);
    expect(harness.state(dead[0]!)).toBe('ready');
  });

  it.each([false, true])('keep their size for the byte limit after compaction moved them (restart: %s)', (restarts) => {
    const retention = { completed: { bytes: 20 } };
    const harness = new EngineHarness({ retention, segmentBytes: 600, compactionStepJobs: 10 });
    const [first] = harness.enqueue({ payload: '1234' });
    const [lease] = harness.claim();
    noteRunMeta(harness, lease!, { stepBytes: 2, streamBytes: 3 });
    harness.ack({ ...lease!, result: '1234' });
    for (let round = 0; round < 40; round++) {
      harness.enqueue({ shape: { ...SHAPE, queue: 'other' } });
      harness.ack(...harness.claim({ queues: ['other'] }));
      harness.advance(200);
    }
    expect(harness.engine.storage().compaction!.movedJobs).toBeGreaterThan(0);
    if (restarts) harness.reopen('killed');
    harness.settle();
    const [second] = harness.enqueue({ payload: '1234567' });
    harness.ack(...harness.claim());
    harness.advance(100);
    expect(known(harness, [first!, second!])).toEqual([first, second]);
    harness.enqueue({ payload: '1' });
    harness.ack(...harness.claim());
    harness.advance(100);
    expect(harness.state(first!)).toBeUndefined();
    expect(harness.state(second!)).toBe('completed');
  });

  it('keep a key with its newer job when the default count finds an older one that a lower count had evicted', () => {
    const harness = harnessWith({ completed: { count: 1 } });
    const keyed = { dedupe: { key: 'order', onConflict: 'keep', forMs: 0, until: 'deleted' } } as const;
    const [older] = harness.enqueue(keyed);
    harness.ack(...harness.claim());
    complete(harness, 1);
    const [newer] = harness.enqueue(keyed);
    harness.ack(...harness.claim());
    harness.options = { retention: {} };
    harness.reopen('closed');
    harness.act('remove', harness.ids(older!));
    expect(harness.tryEnqueue(keyed)).toMatchObject([{ id: newer, outcome: 'duplicate' }]);
  });

  it('report until when they are kept', () => {
    const harness = harnessWith({ completed: { ageMs: null }, dead: { ageMs: 5000 } });
    const [done] = complete(harness, 1);
    const [dead] = kill(harness, 1);
    expect(harness.job(done!)).not.toHaveProperty('keptUntilMs');
    const { keptUntilMs, updatedAtMs } = harness.job(dead!)!;
    expect(keptUntilMs! - updatedAtMs).toBeGreaterThanOrEqual(5000);
    expect(keptUntilMs! - updatedAtMs).toBeLessThan(5050);
  });
});

describe('a log written with longer retention', () => {
  it('opens with shorter retention after its jobs were cancelled, removed and moved', () => {
    const harness = new EngineHarness({ retention: {}, segmentBytes: 2000, compactionStepJobs: 5 });
    const ids = harness.enqueue(...Array.from({ length: 12 }, () => ({})));
    harness.act('cancel', harness.ids(...ids));
    for (let round = 0; round < 60; round++) {
      complete(harness, 1);
      harness.advance(50);
    }
    harness.act('remove', harness.ids(ids[0]!, ids[11]!));
    harness.advance(100);
    harness.options = { ...harness.options, retention: { cancelled: { count: 1 }, completed: { count: 1 } } };
    harness.reopen('killed');
    harness.settle();
    // The one cancelled job that would be retained was removed, and it had already evicted the earlier ones.
    expect(counts(harness)).toMatchObject({ cancelled: 0, completed: 1 });
    expect(known(harness, ids)).toEqual([]);
  });
});
