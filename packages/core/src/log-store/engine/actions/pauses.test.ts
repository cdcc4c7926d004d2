import { describe, expect, it } from 'vitest';
import { captureIn, EngineHarness, newCapture, SHAPE } from '../../../../test/log-store/model/engine-harness.js';

const BY = { actor: 'olga', reason: 'the mail server is down' };

function pausedOf(harness: EngineHarness, queue: string) {
  return harness.engine.queues().find(({ name }) => name === queue)?.paused;
}

describe('pause', () => {
  it('blocks all claims on one queue and leaves the others running', () => {
    const harness = new EngineHarness();
    const [mail] = harness.enqueue({});
    const [web] = harness.enqueue({ shape: { ...SHAPE, queue: 'web' } });
    const pause = harness.pause('mail', undefined, BY);
    expect(pause).toEqual({ sinceMs: harness.clock.now(), ...BY });
    expect(harness.claim({ names: ['send'] })).toEqual([]);
    expect(harness.claim({ queues: ['mail', 'web'] }).map(({ id }) => id)).toEqual([web]);
    expect(pausedOf(harness, 'mail')).toEqual(pause);
    expect(pausedOf(harness, 'web')).toBeUndefined();
    expect(harness.resume('mail')).toBe(true);
    expect(harness.claim().map(({ id }) => id)).toEqual([mail]);
    expect(harness.resume('mail')).toBe(false);
  });

  it('lets leased jobs finish, but holds their retries', () => {
    const harness = new EngineHarness();
    harness.enqueue({}, {});
    const [first, second] = harness.claim();
    harness.pause('mail');
    expect(harness.ack(first!)).toEqual(['ok']);
    expect(harness.fail(second!, { retryInMs: 10 })).toEqual(['ok']);
    harness.advance(20);
    expect(harness.claim()).toEqual([]);
  });

  it('blocks waiting claims until the queue is resumed', () => {
    const harness = new EngineHarness();
    harness.pause('mail');
    const { result } = harness.startClaim({ waitMs: 60_000 });
    const [id] = harness.enqueue({});
    harness.advance(1000);
    expect(result.called).toBe(0);
    harness.resume('mail');
    expect(result.value).toMatchObject([{ id }]);
  });

  it('completes when durable and survives a restart, even for an empty queue', () => {
    const harness = new EngineHarness();
    const result = newCapture();
    harness.engine.pause({ queue: 'empty', by: BY }, captureIn(result));
    harness.engine.endTurn();
    expect(result.called).toBe(0);
    harness.files.finishSyncs();
    expect(result.called).toBe(1);
    harness.reopen('crashed');
    expect(pausedOf(harness, 'empty')).toMatchObject(BY);
    harness.enqueue({ shape: { ...SHAPE, queue: 'empty' } });
    expect(harness.claim({ queues: ['empty'] })).toEqual([]);
    harness.resume('empty');
    harness.reopen('crashed');
    expect(pausedOf(harness, 'empty')).toBeUndefined();
    expect(harness.claim({ queues: ['empty'] })).toHaveLength(1);
  });

  it('ends automatically on time and serves waiting claims', () => {
    const harness = new EngineHarness();
    harness.enqueue({});
    expect(harness.pause('mail', 5000).untilMs).toBe(harness.clock.now() + 5000);
    const { result } = harness.startClaim({ waitMs: 60_000 });
    harness.settle();
    harness.advance(4999);
    expect(result.called).toBe(0);
    harness.advance(1);
    expect(result.value).toHaveLength(1);
    expect(pausedOf(harness, 'mail')).toBeUndefined();
  });

  it('survives a restart before its end, and ends while the store is closed', () => {
    const harness = new EngineHarness();
    harness.enqueue({});
    harness.pause('mail', 5000);
    harness.reopen('crashed');
    expect(harness.claim()).toEqual([]);
    harness.clock.stall(5000);
    harness.reopen('crashed');
    expect(harness.claim()).toHaveLength(1);
  });

  it('ends within a minute when the wall clock is set past its end', () => {
    const harness = new EngineHarness();
    harness.enqueue({});
    harness.pause('mail', 3_600_000);
    const { result } = harness.startClaim({ waitMs: 600_000 });
    harness.settle();
    harness.clock.setWall(3_600_000);
    harness.advance(60_001);
    expect(result.value).toHaveLength(1);
  });

  it('takes the new end and reason when repeated, but keeps its start time', () => {
    const harness = new EngineHarness();
    const { sinceMs } = harness.pause('mail', 1000);
    harness.advance(500);
    expect(harness.pause('mail', undefined, BY)).toEqual({ sinceMs, ...BY });
    harness.advance(1000);
    harness.reopen('crashed');
    expect(pausedOf(harness, 'mail')).toEqual({ sinceMs, ...BY });
  });
});
