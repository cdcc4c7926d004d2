import type { SettleResult } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import { captureIn, EngineHarness, newCapture, SHAPE } from '../../../../test/log-store/model/engine-harness.js';

describe('settling', () => {
  it('accepts a repeated ack and rejects every other token', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({});
    const [job] = harness.claim();
    expect(harness.ack({ ...job!, result: '"sent"' }, { ...job! })).toEqual(['ok', 'ok']);
    expect(harness.ack(job!)).toEqual(['ok']);
    expect(harness.ack({ id: id!, token: job!.token + 1 })).toEqual(['stale']);
    expect(harness.fail(job!)).toEqual(['stale']);
    expect(harness.extend({ ...job!, leaseMs: 1000 })).toEqual(['stale']);
    expect(harness.release(job!)).toEqual(['stale']);
    expect(harness.ack({ id: 4711, token: job!.token })).toEqual(['missing']);
    expect(harness.job(id!)).toMatchObject({
      state: 'completed',
      result: '"sent"',
      attemptLog: [{ outcome: 'completed' }],
    });
    harness.reopen();
    expect(harness.ack(job!)).toEqual(['ok']);
  });

  it('rejects the token of a superseded lease', () => {
    const harness = new EngineHarness();
    harness.enqueue({});
    const [old] = harness.claim();
    harness.release(old!);
    const [live] = harness.claim();
    expect(live!.token).toBeGreaterThan(old!.token);
    expect([harness.ack(old!), harness.fail(old!), harness.release(old!)]).toEqual([['stale'], ['stale'], ['stale']]);
    expect(harness.ack(live!)).toEqual(['ok']);
  });

  it('reruns a job whose ack was lost in a crash, and rejects the late ack', () => {
    const harness = new EngineHarness({ seed: 5 });
    const [id] = harness.enqueue({});
    harness.advance(200);
    const [job] = harness.claim();
    harness.advance(200);
    expect(harness.ack(job!)).toEqual(['ok']);
    let lost = false;
    for (let tries = 0; tries < 20 && !lost; tries++) {
      const copy = new EngineHarness({ seed: tries });
      const [own] = copy.enqueue({});
      copy.advance(200);
      const [leased] = copy.claim();
      copy.advance(200);
      copy.engine.ack([leased!], () => {});
      copy.engine.endTurn();
      copy.reopen('crashed');
      lost = copy.state(own!) === 'scheduled';
      expect(copy.ack(leased!)).toEqual([lost ? 'stale' : 'ok']);
    }
    expect(lost).toBe(true);
    expect(harness.state(id!)).toBe('completed');
  });

  it('completes an ack when it is written, with an unknown outcome if the write fails', () => {
    const harness = new EngineHarness();
    harness.enqueue({}, {});
    const [first, second] = harness.claim();
    const written = newCapture<readonly SettleResult[]>();
    harness.engine.ack([first!], captureIn(written));
    expect(written.called).toBe(0);
    harness.engine.endTurn();
    expect(written).toMatchObject({ called: 1, value: ['ok'] });
    const lost = newCapture<readonly SettleResult[]>();
    harness.files.plan = { atStep: harness.files.steps, fault: 'EIO' };
    harness.engine.ack([second!], captureIn(lost));
    harness.engine.endTurn();
    expect(lost).toMatchObject({ called: 1, error: { code: 'STORE_FAILED', outcome: 'unknown' }, value: undefined });
  });

  it('makes an ack durable within 50 ms even though no call waits for it', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({});
    const [job] = harness.claim();
    harness.ack(job!);
    harness.advance(50);
    harness.reopen('crashed');
    expect(harness.state(id!)).toBe('completed');
  });

  it('retries with backoff and marks the job dead after the last attempt', () => {
    const harness = new EngineHarness();
    const shape = {
      ...SHAPE,
      maxAttempts: 3,
      backoff: { kind: 'exponential' as const, baseMs: 1000, maxMs: 1500, jitter: 'none' as const },
    };
    const [id] = harness.enqueue({ shape });
    for (const delayMs of [1000, 1500]) {
      harness.fail(harness.claim()[0]!);
      expect(harness.job(id!)).toMatchObject({ state: 'scheduled', runAtMs: harness.clock.now() + delayMs });
      harness.advance(delayMs - 1);
      expect(harness.claim()).toEqual([]);
      harness.advance(1);
    }
    harness.fail(harness.claim()[0]!);
    expect(harness.job(id!)).toMatchObject({
      state: 'dead',
      attempts: 3,
      lastError: { class: 'TypeError', message: 'no such thing' },
      attemptLog: [{ attempt: 1 }, { attempt: 2 }, { attempt: 3, outcome: 'failed' }],
    });
    expect(harness.claim()).toEqual([]);
  });

  it('draws full jitter evenly from 0 to the delay', () => {
    const harness = new EngineHarness();
    const backoff = { kind: 'fixed' as const, baseMs: 1000, maxMs: 1000, jitter: 'full' as const };
    harness.enqueue(...Array.from({ length: 100 }, () => ({ shape: { ...SHAPE, backoff } })));
    harness.fail(harness.claim());
    const { rows } = harness.engine.browse({}, { limit: 100 });
    const delays = rows.map(({ runAtMs }) => runAtMs - harness.clock.now()).sort((one, other) => one - other);
    expect(delays[0]).toBeGreaterThanOrEqual(0);
    expect(delays[99]).toBeLessThanOrEqual(1000);
    expect(delays[50]).toBeGreaterThan(350);
    expect(delays[50]).toBeLessThan(650);
  });

  it('marks a job dead on request, and truncates long error texts at a character boundary', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({});
    const error = { class: 'é'.repeat(200), message: `${'é'.repeat(5000)}`, stack: 's'.repeat(9000) };
    harness.fail(harness.claim()[0]!, 'dead', error);
    expect(harness.job(id!)).toMatchObject({ state: 'dead', attempts: 1 });
    const [attempt] = harness.job(id!)!.attemptLog;
    expect(attempt?.error?.class).toBe('é'.repeat(127));
    expect(attempt?.error?.message).toBe('é'.repeat(4096));
    expect(attempt?.error?.stack).toBe('s'.repeat(8192));
  });

  it('does not count a released attempt, and applies the release delay', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({});
    harness.release({ ...harness.claim()[0]!, delayMs: 700 });
    expect(harness.job(id!)).toMatchObject({ state: 'scheduled', attempts: 0, attemptLog: [{ outcome: 'released' }] });
    expect(harness.engine.queues()[0]).toMatchObject({ retrying: 0 });
    harness.advance(700);
    expect(harness.claim()[0]).toMatchObject({ attempt: 1 });
  });

  it('spreads acks with large results over several records', () => {
    const harness = new EngineHarness({ segmentBytes: 256 * 1024 * 1024 });
    const ids = harness.enqueue(...Array.from({ length: 100 }, () => ({})));
    const result = 'r'.repeat(256 * 1024);
    expect(new Set(harness.ack(...harness.claim().map((job) => ({ ...job, result }))))).toEqual(new Set(['ok']));
    harness.reopen();
    expect(harness.job(ids[99]!)).toMatchObject({ state: 'completed', result });
  });
});
