import { describe, expect, it } from 'vitest';
import { EngineHarness, SHAPE } from '../../../test/model/engine-harness.js';

/** An engine that considers its disk fast, because the virtual clock does not advance during syncs. */
function fastRig(): EngineHarness {
  const rig = new EngineHarness();
  for (let sync = 0; sync < 20; sync++) rig.enqueue({ shape: { ...SHAPE, queue: 'other' } });
  return rig;
}

describe('a lone enqueue on a fast disk', () => {
  it('is durable at the end of its turn, and reaches a waiting claim in the same turn', () => {
    const rig = fastRig();
    const { answer: claim } = rig.startClaim({ waitMs: 1000 });
    rig.engine.endTurn();
    const answer = rig.startEnqueue({});
    rig.engine.endTurn();
    expect(answer.called).toBe(1);
    expect(claim.value).toHaveLength(1);
    rig.reopen('crashed');
    expect(['ready', 'scheduled']).toContain(rig.state(answer.value!.firstId));
  });

  it('is synced asynchronously while a job is leased, so that the ack is not delayed', () => {
    const rig = fastRig();
    rig.enqueue({});
    const [job] = rig.claim({ limit: 1 });
    const answer = rig.startEnqueue({});
    rig.engine.endTurn();
    expect(answer.called).toBe(0);
    expect(rig.ack(job!)).toEqual(['ok']);
  });

  it('is synced asynchronously if it is large', () => {
    const rig = fastRig();
    const answer = rig.startEnqueue({ payload: 'x'.repeat(300_000) });
    rig.engine.endTurn();
    expect(answer.called).toBe(0);
    rig.files.finishSyncs();
    expect(answer.called).toBe(1);
  });

  it("is synced inline based on the disk's own latency, not the round trip to the sync thread", () => {
    const rig = new EngineHarness();
    /** Returns whether the last enqueue was durable at the end of its turn. */
    const enqueueMany = (): boolean => {
      let atOnce = true;
      for (let count = 0; count < 20; count++) {
        const answer = rig.startEnqueue({});
        rig.engine.endTurn();
        atOnce = answer.called === 1;
        rig.clock.stall(5);
        rig.files.finishSyncs();
        expect(answer.called).toBe(1);
      }
      return atOnce;
    };
    expect(enqueueMany()).toBe(false);
    rig.files.syncTookMs = 0.2;
    expect(enqueueMany()).toBe(true);
  });

  it('has an unknown outcome and stops the engine if its sync fails', () => {
    const rig = fastRig();
    const answer = rig.startEnqueue({});
    rig.files.plan = { atStep: rig.files.steps + 1, fault: 'EIO' };
    rig.engine.endTurn();
    expect(answer.error).toMatchObject({ code: 'STORE_FAILED', outcome: 'unknown' });
  });
});

describe('an asynchronous sync', () => {
  it('is picked up at the end of a turn, even if the engine never returns to its event loop', () => {
    const rig = new EngineHarness();
    const answer = rig.startEnqueue({});
    rig.engine.endTurn();
    expect(answer.called).toBe(0);
    rig.files.syncsArePrompt = true;
    rig.engine.metrics();
    expect(answer.called).toBe(0);
    rig.engine.endTurn();
    expect(answer.called).toBe(1);
  });
});
