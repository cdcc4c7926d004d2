import type { JobFilter } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import { filesOf } from '../../../../test/log-store/log/golden-scenario.js';
import { EngineHarness, SHAPE } from '../../../../test/log-store/model/engine-harness.js';
import { commit, put } from '../../../../test/log-store/model/entry-harness.js';
import { setLimits } from '../../../../test/log-store/model/limit-harness.js';
import { featuresOf, retireSegments } from '../../../../test/log-store/model/segments.js';
import { LOG_FEATURE } from '../../log/log-record.js';
import { inColumns } from './engine-jobs.js';

const REPLACING = { key: 'k', onConflict: 'replace', forMs: 0 } as const;

function groupsAndCosts(harness: EngineHarness, ids: readonly number[]): unknown[] {
  return ids.map((id) => [harness.job(id)!.group, harness.job(id)!.cost]);
}

function found(harness: EngineHarness, filter: JobFilter): string[] {
  return harness.engine.browse(filter, { limit: 10 }).rows.map(({ id }) => id);
}

describe('the group and cost of a job', () => {
  it('survive replay among plain jobs, and compaction', () => {
    const harness = new EngineHarness({ segmentBytes: 50_000 });
    const ids = harness.enqueue({}, {}, { group: 'ä', cost: 2 ** 32 - 1 }, { cost: 3 }, {}, { group: 'b', cost: 1 });
    const none = [undefined, undefined];
    const expected = [none, none, ['ä', 2 ** 32 - 1], [undefined, 3], none, ['b', undefined]];
    expect(groupsAndCosts(harness, ids)).toEqual(expected);
    harness.reopen();
    expect(groupsAndCosts(harness, ids)).toEqual(expected);
    retireSegments(harness);
    harness.reopen();
    expect(groupsAndCosts(harness, ids)).toEqual(expected);
    expect(new Set(harness.claim().map(({ group }) => group))).toEqual(new Set([undefined, 'ä', 'b']));
  });

  it('are kept by clone, transfer and redrive, and taken from a replacement', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({ group: 'a', cost: 2, dedupe: REPLACING }) as [number];
    harness.enqueue({ group: 'b', cost: 3, dedupe: REPLACING });
    harness.fail(harness.claim(), 'dead');
    harness.act('redrive', harness.ids(id));
    harness.act({ kind: 'transfer', queue: 'other' }, harness.ids(id));
    const clone = harness.clone(id)!;
    const [plain] = harness.enqueue({ group: 'c', cost: 4, dedupe: REPLACING }, { dedupe: REPLACING });
    harness.reopen();
    expect(groupsAndCosts(harness, [id, clone, plain!])).toEqual([
      ['b', 3],
      ['b', 3],
      [undefined, undefined],
    ]);
  });

  it('do not pass to the next job in the same row', () => {
    const harness = new EngineHarness();
    harness.act('cancel', harness.ids(...harness.enqueue({ group: 'a', cost: 2 })));
    harness.act('remove', harness.ids(1));
    const ids = harness.enqueue({}, {}, {});
    harness.reopen();
    expect(groupsAndCosts(harness, ids).flat()).toEqual(new Array(6).fill(undefined));
  });
});

it('keeps the positions of jobs that moved to the back through replay and compaction', () => {
  const harness = new EngineHarness({ segmentBytes: 50_000 });
  const keyed = { group: 'a', dedupe: REPLACING };
  const [moved, replaced, first] = harness.enqueue({ group: 'a' }, keyed, { group: 'a' }, keyed);
  commit(harness, { writes: [put('a', '')], moveToBack: [harness.text(moved!)] });
  harness.reopen('crashed');
  const [last] = harness.enqueue({ group: 'a' });
  retireSegments(harness);
  harness.reopen();
  setLimits(harness, { kind: 'groups', queue: SHAPE.queue }, { declared: { ordered: true } });
  for (const id of [first, replaced, moved, last]) {
    const jobs = harness.claim();
    expect(jobs).toMatchObject([{ id }]);
    harness.ack(...jobs);
  }
});

it('finds jobs by the exact key of their group, in one queue or all', () => {
  const harness = new EngineHarness();
  const [first, second] = harness.enqueue({ group: 'a' }, { group: 'a' }, { group: 'A' }, { group: 'ab' }, {});
  harness.act({ kind: 'transfer', queue: 'other' }, harness.ids(second!));
  expect(found(harness, { group: 'a' })).toEqual([harness.text(second!), harness.text(first!)]);
  expect(found(harness, { group: 'a', queue: 'other' })).toEqual([harness.text(second!)]);
  expect(found(harness, { group: 'none' })).toEqual([]);
});

describe('the feature bit for groups', () => {
  it('is set by the first group or cost, after a running sync has ended', () => {
    for (const job of [{ group: 'a' }, { cost: 2 }]) {
      const harness = new EngineHarness();
      const before = harness.startEnqueue({ cost: 1 });
      harness.engine.endTurn();
      const calls = [before, harness.startEnqueue(job), harness.startEnqueue({})];
      harness.engine.endTurn();
      expect(featuresOf(filesOf(harness))).toEqual([0]);
      harness.settle();
      expect(calls.map(({ value }) => value?.firstId)).toEqual([1, 2, 3]);
      expect(featuresOf(filesOf(harness))).toEqual([0, LOG_FEATURE.groups]);
    }
  });

  it('is set by a job of a commit', () => {
    const harness = new EngineHarness();
    const jobs = inColumns([{ shape: SHAPE, payload: '{}', group: 'a' }]);
    commit(harness, { writes: [put('a', '', { jobCount: 1 })], jobs });
    expect(featuresOf(filesOf(harness))).toEqual([0, LOG_FEATURE.entries | LOG_FEATURE.groups]);
  });
});
