import { describe, expect, it } from 'vitest';
import { EngineHarness } from '../../../../test/log-store/model/engine-harness.js';

describe('a job that is not started in time', () => {
  it('is cancelled by a timer, with its cause and without an actor', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({ expiresInMs: 5000 });
    expect(harness.job(id!)).toMatchObject({ expiresAtMs: harness.clock.now() + 5000 });
    harness.advance(4999);
    expect(harness.state(id!)).toBe('ready');
    harness.advance(1);
    const check = () => {
      const job = harness.job(id!)!;
      expect(job).toMatchObject({ state: 'cancelled', cancelCause: 'expired', acts: [], attemptLog: [] });
      expect(job).not.toHaveProperty('expiresAtMs');
      expect(harness.claim()).toEqual([]);
    };
    check();
    harness.advance(100);
    harness.reopen('crashed');
    check();
  });

  it('cannot be claimed even if the timer is late', () => {
    const harness = new EngineHarness();
    const [old, young] = harness.enqueue({ expiresInMs: 5000 }, {});
    harness.clock.stall(5000);
    expect(harness.claim().map(({ id }) => id)).toEqual([young]);
    expect(harness.state(old!)).toBe('cancelled');
  });

  it('cannot be claimed after a restart past its expiry', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({ expiresInMs: 5000 });
    harness.clock.stall(5000);
    harness.reopen('crashed');
    expect(harness.claim()).toEqual([]);
    expect(harness.job(id!)).toMatchObject({ state: 'cancelled', cancelCause: 'expired' });
  });

  it('is cancelled while it is scheduled or its queue is paused', () => {
    const harness = new EngineHarness();
    const [scheduled] = harness.enqueue({ runAtMs: harness.clock.now() + 10_000, expiresInMs: 5000 });
    const [paused] = harness.enqueue({ expiresInMs: 5000 });
    harness.pause('mail');
    harness.advance(5000);
    expect([harness.state(scheduled!), harness.state(paused!)]).toEqual(['cancelled', 'cancelled']);
    expect(harness.engine.queues()[0]!.counts).toMatchObject({ scheduled: 0, ready: 0, cancelled: 2 });
  });

  it('follows changes of the wall clock', () => {
    const harness = new EngineHarness();
    const [first, second] = harness.enqueue({ expiresInMs: 3_600_000 }, { expiresInMs: 7_200_000 });
    harness.clock.setWall(3_600_000);
    harness.advance(60_001);
    expect([harness.state(first!), harness.state(second!)]).toEqual(['cancelled', 'ready']);
    harness.clock.setWall(-3_600_000);
    harness.advance(3_600_000);
    expect(harness.state(second!)).toBe('ready');
  });
});

describe('a job that was started in time', () => {
  it('does not expire while it runs, retries, is released or is redriven', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({ expiresInMs: 1000 });
    const [job] = harness.claim();
    expect(harness.job(id!)).not.toHaveProperty('expiresAtMs');
    harness.advance(2000);
    expect(harness.fail(job!, { retryInMs: 10 })).toEqual(['ok']);
    harness.reopen('crashed');
    harness.advance(10);
    harness.release(...harness.claim());
    harness.advance(10);
    harness.fail(harness.claim(), 'dead');
    harness.act('redrive', harness.ids(id!));
    harness.advance(2000);
    expect(harness.ack(...harness.claim())).toEqual(['ok']);
  });
});

it('lets a claim reach a job behind very many that expired at once', () => {
  const harness = new EngineHarness({ completedKept: 10 });
  const many = Array.from({ length: 10_000 }, () => ({ expiresInMs: 1000 }));
  for (let batch = 0; batch < 3; batch++) harness.enqueue(...many);
  const [young] = harness.enqueue({});
  harness.clock.stall(1000);
  const { result } = harness.startClaim({ waitMs: 60_000 });
  harness.settle();
  for (let turn = 0; turn < 5 && result.called === 0; turn++) harness.advance(0);
  expect(result.value).toMatchObject([{ id: young }]);
  expect(harness.engine.queues()[0]!.counts).toMatchObject({ ready: 0, leased: 1, cancelled: 10 });
});
