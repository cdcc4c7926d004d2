import { describe, expect, it } from 'vitest';
import { EngineHarness, SHAPE } from '../../../../test/log-store/model/engine-harness.js';

describe('claim', () => {
  it('returns payload, shape and token after writing the attempt', () => {
    const harness = new EngineHarness();
    const shape = { ...SHAPE, priority: 7, maxAttempts: null };
    const bytes = new Uint8Array([1, 2, 3]);
    const [text, binary] = harness.enqueue({ shape, payload: '{"to":"é"}' }, { shape, payload: bytes });
    const jobs = harness.claim({ worker: 'w', leaseMs: 9000 });
    expect(jobs).toMatchObject([
      { id: text, shape, payload: '{"to":"é"}', attempt: 1 },
      { id: binary, shape, payload: bytes, attempt: 1 },
    ]);
    expect(harness.job(text!)).toMatchObject({
      state: 'leased',
      attempts: 1,
      lease: { worker: 'w', leaseMs: 9000, remainingMs: 9000 },
      attemptLog: [{ attempt: 1, worker: 'w', outcome: 'running' }],
    });
    harness.reopen();
    expect(harness.job(text!)).toMatchObject({ state: 'scheduled', attempts: 1, lastError: { class: 'ProcessEnded' } });
  });

  it('orders jobs across lanes by priority, then earliest start time, then enqueue order', () => {
    const harness = new EngineHarness();
    const low = { ...SHAPE, priority: 9 };
    const other = { ...SHAPE, name: 'other' };
    const [a, b, c, d] = harness.enqueue(
      { shape: low },
      { shape: SHAPE, delayMs: 50 },
      { shape: other },
      { shape: SHAPE },
    );
    harness.advance(50);
    const [e] = harness.enqueue({ shape: other });
    expect(harness.claim().map(({ id }) => id)).toEqual([c, d, b, e, a]);
  });

  it('takes only the requested names and queues', () => {
    const harness = new EngineHarness();
    const [, b, c] = harness.enqueue(
      { shape: SHAPE },
      { shape: { ...SHAPE, name: 'b' } },
      { shape: { ...SHAPE, queue: 'web', name: 'b' } },
    );
    expect(harness.claim({ names: ['b', 'b', 'nobody'] }).map(({ id }) => id)).toEqual([b]);
    expect(harness.claim({ queues: ['web', 'web', 'none'] }).map(({ id }) => id)).toEqual([c]);
  });

  it('keeps the rank of a failed and of a released job', () => {
    const harness = new EngineHarness();
    const ids = harness.enqueue({}, {}, {});
    const [first, second] = harness.claim({ limit: 2 });
    harness.fail(first!, { retryInMs: 0 });
    harness.release(second!);
    expect(harness.claim().map(({ id }) => id)).toEqual(ids);
  });

  it('keeps the enqueue order when the wall clock is set back', () => {
    const harness = new EngineHarness();
    const [first] = harness.enqueue({});
    harness.clock.setWall(-3_600_000);
    const [second] = harness.enqueue({});
    expect(harness.claim().map(({ id }) => id)).toEqual([first, second]);
  });

  it('limits the payload bytes per claim', () => {
    const harness = new EngineHarness({ segmentBytes: 256 * 1024 * 1024 });
    const jobs = Array.from({ length: 12 }, () => ({ payload: 'x'.repeat(1024 * 1024) }));
    harness.enqueue(...jobs);
    harness.enqueue(...jobs);
    expect(harness.claim()).toHaveLength(16);
    expect(harness.claim()).toHaveLength(8);
  });
});

describe('a waiting claim', () => {
  it('is woken by a durable enqueue', () => {
    const harness = new EngineHarness();
    const { result } = harness.startClaim({ waitMs: 1000 });
    harness.settle();
    expect(result.called).toBe(0);
    const [id] = harness.enqueue({});
    expect(result.value).toMatchObject([{ id }]);
    expect(result.called).toBe(1);
  });

  it('returns no jobs when it times out', () => {
    const harness = new EngineHarness();
    const { result } = harness.startClaim({ waitMs: 1000 });
    harness.settle();
    harness.advance(999);
    expect(result.called).toBe(0);
    harness.advance(1);
    expect(result).toMatchObject({ called: 1, value: [] });
  });

  it('times out on time when the timer was set for something later', () => {
    const harness = new EngineHarness();
    harness.enqueue({ delayMs: 3_600_000 });
    harness.advance(200);
    harness.advance(200);
    const { result } = harness.startClaim({ waitMs: 1000 });
    harness.settle();
    harness.advance(1000);
    expect(result).toMatchObject({ called: 1, value: [] });
  });

  it('is woken by a due job, a release, an immediate retry, an expired lease and a redrive', () => {
    const harness = new EngineHarness();
    const woken = (cause: () => void) => {
      const { result } = harness.startClaim({ waitMs: 60_000, leaseMs: 1000 });
      harness.settle();
      expect(result.called).toBe(0);
      cause();
      expect(result.value).toHaveLength(1);
      return result.value![0]!;
    };
    const due = woken(() => {
      harness.enqueue({ delayMs: 500 });
      harness.advance(500);
    });
    const released = woken(() => harness.release(due));
    const retried = woken(() => harness.fail(released, { retryInMs: 0 }));
    const expired = woken(() => harness.advance(2000));
    expect(expired).toMatchObject({ id: retried.id, attempt: 3 });
    harness.fail(expired, 'dead');
    woken(() => harness.act('redrive', { ids: [harness.text(expired.id)] }));
  });

  it('is served in call order', () => {
    const harness = new EngineHarness();
    const results = [1, 2, 3].map(() => harness.startClaim({ waitMs: 1000, limit: 1 }).result);
    harness.settle();
    const ids = harness.enqueue({}, {});
    expect(results.map(({ value }) => value?.[0]?.id)).toEqual([...ids, undefined]);
  });

  it('takes a released job before a new claim does', () => {
    const harness = new EngineHarness();
    harness.enqueue({});
    const [job] = harness.claim();
    const waiting = harness.startClaim({ waitMs: 1000 });
    harness.settle();
    harness.engine.release([job!], () => {});
    const late = harness.startClaim();
    harness.settle();
    expect(waiting.result.value).toHaveLength(1);
    expect(late.result.value).toEqual([]);
  });

  it('leases nothing after it is cancelled, and releases what it had leased', () => {
    const harness = new EngineHarness();
    const { result, pending } = harness.startClaim({ waitMs: 1000 });
    harness.settle();
    pending.cancel();
    const [id] = harness.enqueue({});
    expect(result).toMatchObject({ called: 1, value: [] });
    const second = harness.startClaim({ waitMs: 1000 });
    second.pending.cancel();
    harness.settle();
    expect(second.result).toMatchObject({ called: 1, value: [] });
    expect(harness.job(id!)).toMatchObject({ state: 'ready', attempts: 0 });
    second.pending.cancel();
    expect(harness.claim()).toHaveLength(1);
  });

  it('ignores jobs with other names', () => {
    const harness = new EngineHarness();
    const picky = harness.startClaim({ waitMs: 1000, names: ['b'] });
    const any = harness.startClaim({ waitMs: 1000 });
    harness.settle();
    const [id] = harness.enqueue({});
    expect(picky.result.called).toBe(0);
    expect(any.result.value).toMatchObject([{ id }]);
  });
});
