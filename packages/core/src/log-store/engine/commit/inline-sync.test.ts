import { describe, expect, it } from 'vitest';
import { EngineHarness, SHAPE } from '../../../../test/log-store/model/engine-harness.js';

/** An engine that considers its disk fast, because the virtual clock does not advance during syncs. */
function fastHarness(): EngineHarness {
  const harness = new EngineHarness();
  for (let sync = 0; sync < 20; sync++) harness.enqueue({ shape: { ...SHAPE, queue: 'other' } });
  return harness;
}

describe('a lone enqueue on a fast disk', () => {
  it('is durable at the end of its turn, and reaches a waiting claim in the same turn', () => {
    const harness = fastHarness();
    const { result: claim } = harness.startClaim({ waitMs: 1000 });
    harness.engine.endTurn();
    const result = harness.startEnqueue({});
    harness.engine.endTurn();
    expect(result.called).toBe(1);
    expect(claim.value).toHaveLength(1);
    harness.reopen('crashed');
    expect(['ready', 'scheduled']).toContain(harness.state(result.value!.firstId));
  });

  it('is synced asynchronously while a job is leased, so that the ack is not delayed', () => {
    const harness = fastHarness();
    harness.enqueue({});
    const [job] = harness.claim({ limit: 1 });
    const result = harness.startEnqueue({});
    harness.engine.endTurn();
    expect(result.called).toBe(0);
    expect(harness.ack(job!)).toEqual(['ok']);
  });

  it('is synced asynchronously if it is large', () => {
    const harness = fastHarness();
    const result = harness.startEnqueue({ payload: 'x'.repeat(300_000) });
    harness.engine.endTurn();
    expect(result.called).toBe(0);
    harness.files.finishSyncs();
    expect(result.called).toBe(1);
  });

  it("is synced inline based on the disk's own latency, not the round trip to the sync thread", () => {
    const harness = new EngineHarness();
    /** Returns whether the last enqueue was durable at the end of its turn. */
    const enqueueMany = (): boolean => {
      let atOnce = true;
      for (let count = 0; count < 20; count++) {
        const result = harness.startEnqueue({});
        harness.engine.endTurn();
        atOnce = result.called === 1;
        harness.clock.stall(5);
        harness.files.finishSyncs();
        expect(result.called).toBe(1);
      }
      return atOnce;
    };
    expect(enqueueMany()).toBe(false);
    harness.files.syncTookMs = 0.2;
    expect(enqueueMany()).toBe(true);
  });

  it('has an unknown outcome and stops the engine if its sync fails', () => {
    const harness = fastHarness();
    const result = harness.startEnqueue({});
    harness.files.plan = { atStep: harness.files.steps + 1, fault: 'EIO' };
    harness.engine.endTurn();
    expect(result.error).toMatchObject({ code: 'STORE_FAILED', outcome: 'unknown' });
  });
});

describe('an asynchronous sync', () => {
  it('is picked up at the end of a turn, even if the engine never returns to its event loop', () => {
    const harness = new EngineHarness();
    const result = harness.startEnqueue({});
    harness.engine.endTurn();
    expect(result.called).toBe(0);
    harness.files.syncsArePrompt = true;
    harness.engine.metrics();
    expect(result.called).toBe(0);
    harness.engine.endTurn();
    expect(result.called).toBe(1);
  });
});
