import { setImmediate as nextTurn } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { EngineHarness } from '../../../test/model/engine-harness.js';

setFlagsFromString('--expose-gc');
const collectGarbage: () => void = runInNewContext('gc');

describe('enqueue', () => {
  it('completes only when the records are durable', () => {
    const rig = new EngineHarness();
    const answer = rig.startEnqueue({ payload: '"a"' }, { payload: '"b"', delayMs: 5000 });
    expect(answer.called).toBe(0);
    rig.engine.endTurn();
    expect(answer.called).toBe(0);
    rig.files.finishSyncs();
    expect(answer).toMatchObject({ called: 1, error: undefined, value: { scheduled: new Uint8Array([0, 1]) } });
  });

  it('hides a job from queries and claims until it is durable', () => {
    const rig = new EngineHarness();
    rig.startEnqueue({});
    rig.engine.endTurn();
    const early = rig.startClaim();
    rig.engine.endTurn();
    expect(early.answer.value).toEqual([]);
    expect(rig.engine.queues()).toMatchObject([{ counts: { ready: 0 } }]);
    rig.files.finishSyncs();
    expect(rig.engine.queues()).toMatchObject([{ counts: { ready: 1 } }]);
    expect(rig.claim()).toHaveLength(1);
  });

  it('keeps a confirmed job through a crash during a later enqueue', () => {
    const rig = new EngineHarness({ seed: 3 });
    const [kept] = rig.enqueue({});
    rig.startEnqueue({});
    rig.engine.endTurn();
    rig.reopen('crashed');
    expect(rig.state(kept!)).toBe('ready');
  });

  it('keeps all jobs of a call or none after a crash', () => {
    const kept = new Set<number>();
    for (let seed = 0; seed < 60; seed++) {
      const rig = new EngineHarness({ seed });
      rig.startEnqueue({}, {}, {});
      rig.engine.endTurn();
      rig.reopen('crashed');
      kept.add(rig.engine.browse({}, { limit: 10 }).rows.length);
    }
    expect(kept).toEqual(new Set([0, 3]));
  });

  it('holds enqueues back, in order, when too much data is unsynced', () => {
    const rig = new EngineHarness({ segmentBytes: 256 * 1024 * 1024 });
    const payload = 'x'.repeat(1024 * 1024);
    const jobs = Array.from({ length: 12 }, () => ({ payload }));
    const answers = [0, 1, 2, 3, 4].map(() => rig.startEnqueue(...jobs));
    rig.engine.endTurn();
    rig.files.finishSyncs();
    expect(answers.map(({ called }) => called)).toEqual([1, 1, 1, 0, 0]);
    rig.files.finishSyncs();
    expect(answers.map(({ value }) => value?.firstId)).toEqual([1, 13, 25, 37, 49]);
  });

  it('does not retain completed calls while others are always waiting for a sync', async () => {
    const rig = new EngineHarness();
    rig.enqueue({});
    // While a job is leased, all syncs are asynchronous.
    rig.claim();
    const answers: WeakRef<object>[] = [];
    for (let turn = 0; turn < 100; turn++) {
      answers.push(new WeakRef(rig.startEnqueue({})));
      rig.engine.endTurn();
      // Finishes the previous turn's sync. This turn's enqueue waits for the next one.
      if (turn > 0) rig.files.finishSyncs();
    }
    await nextTurn();
    collectGarbage();
    expect(answers.filter((answer) => answer.deref() !== undefined).length).toBeLessThan(10);
  });

  it('treats a start time in the past as now', () => {
    const rig = new EngineHarness();
    const [id] = rig.enqueue({ runAtMs: 5 });
    expect(rig.job(id!)).toMatchObject({ state: 'ready', runAtMs: rig.clock.now() });
  });
});
