import { setImmediate as nextTurn } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { EngineHarness } from '../../../../test/log-store/model/engine-harness.js';

setFlagsFromString('--expose-gc');
const collectGarbage: () => void = runInNewContext('gc');

describe('enqueue', () => {
  it('completes only when the records are durable', () => {
    const harness = new EngineHarness();
    const result = harness.startEnqueue({ payload: '"a"' }, { payload: '"b"', delayMs: 5000 });
    expect(result.called).toBe(0);
    harness.engine.endTurn();
    expect(result.called).toBe(0);
    harness.files.finishSyncs();
    expect(result).toMatchObject({ called: 1, error: undefined, value: { scheduled: new Uint8Array([0, 1]) } });
  });

  it('hides a job from queries and claims until it is durable', () => {
    const harness = new EngineHarness();
    harness.startEnqueue({});
    harness.engine.endTurn();
    const early = harness.startClaim();
    harness.engine.endTurn();
    expect(early.result.value).toEqual([]);
    expect(harness.engine.queues()).toMatchObject([{ counts: { ready: 0 } }]);
    harness.files.finishSyncs();
    expect(harness.engine.queues()).toMatchObject([{ counts: { ready: 1 } }]);
    expect(harness.claim()).toHaveLength(1);
  });

  it('keeps a confirmed job through a crash during a later enqueue', () => {
    const harness = new EngineHarness({ seed: 3 });
    const [kept] = harness.enqueue({});
    harness.startEnqueue({});
    harness.engine.endTurn();
    harness.reopen('crashed');
    expect(harness.state(kept!)).toBe('ready');
  });

  it('keeps all jobs of a call or none after a crash', () => {
    const kept = new Set<number>();
    for (let seed = 0; seed < 60; seed++) {
      const harness = new EngineHarness({ seed });
      harness.startEnqueue({}, {}, {});
      harness.engine.endTurn();
      harness.reopen('crashed');
      kept.add(harness.engine.browse({}, { limit: 10 }).rows.length);
    }
    expect(kept).toEqual(new Set([0, 3]));
  });

  it('holds enqueues back, in order, when too much data is unsynced', () => {
    const harness = new EngineHarness({ segmentBytes: 256 * 1024 * 1024 });
    const payload = 'x'.repeat(1024 * 1024);
    const jobs = Array.from({ length: 12 }, () => ({ payload }));
    const results = [0, 1, 2, 3, 4].map(() => harness.startEnqueue(...jobs));
    harness.engine.endTurn();
    harness.files.finishSyncs();
    expect(results.map(({ called }) => called)).toEqual([1, 1, 1, 0, 0]);
    harness.files.finishSyncs();
    expect(results.map(({ value }) => value?.firstId)).toEqual([1, 13, 25, 37, 49]);
  });

  it('does not retain completed calls while others are always waiting for a sync', async () => {
    const harness = new EngineHarness();
    harness.enqueue({});
    // While a job is leased, all syncs are asynchronous.
    harness.claim();
    const results: WeakRef<object>[] = [];
    for (let turn = 0; turn < 100; turn++) {
      results.push(new WeakRef(harness.startEnqueue({})));
      harness.engine.endTurn();
      // Finishes the previous turn's sync. This turn's enqueue waits for the next one.
      if (turn > 0) harness.files.finishSyncs();
    }
    await nextTurn();
    collectGarbage();
    expect(results.filter((result) => result.deref() !== undefined).length).toBeLessThan(10);
  });

  it('treats a start time in the past as now', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({ runAtMs: 5 });
    expect(harness.job(id!)).toMatchObject({ state: 'ready', runAtMs: harness.clock.now() });
  });
});
