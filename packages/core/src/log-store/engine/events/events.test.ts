import type { EventsPage } from '@holdfast/contract/internal';
import { describe, expect, it } from 'vitest';
import { captureIn, EngineHarness, newCapture, resultOf } from '../../../../test/log-store/model/engine-harness.js';
import type { EngineEvents } from '../engine-calls.js';

function pull(harness: EngineHarness, request: Partial<EngineEvents> = {}) {
  const result = newCapture<EventsPage>();
  const pending = harness.engine.events({ waitMs: 10_000, ...request }, captureIn(result));
  harness.settle();
  return { result, pending };
}

/** Returns the current cursor. */
function cursor(harness: EngineHarness): string {
  return resultOf(pull(harness, { waitMs: 0 }).result).cursor;
}

describe('engine events', () => {
  it('are delivered in batches', () => {
    const harness = new EngineHarness();
    const after = cursor(harness);
    harness.enqueue({}, {}, {});
    harness.ack(...harness.claim());
    harness.advance(100);
    const { result } = pull(harness, { after });
    expect(resultOf(result).events.map(({ kind }) => kind)).toEqual([
      'enqueued',
      'completed',
      'completed',
      'completed',
    ]);
  });

  it('are awaited until the first arrives or the poll times out', () => {
    const harness = new EngineHarness();
    const { result } = pull(harness);
    harness.advance(1000);
    expect(result.called).toBe(0);
    harness.pause('mail');
    harness.advance(20);
    expect(resultOf(result).events).toMatchObject([{ kind: 'paused', queue: 'mail', actor: 'olga' }]);
    const later = pull(harness, { after: resultOf(result).cursor, waitMs: 500 });
    harness.advance(499);
    expect(later.result.called).toBe(0);
    harness.advance(1);
    expect(resultOf(later.result).events).toEqual([]);
  });

  it.each([3_600_000, -3_600_000, 10 * 365 * 86_400_000])('report once that the wall clock jumped by %i ms', (byMs) => {
    const harness = new EngineHarness();
    const { result } = pull(harness);
    harness.clock.setWall(byMs);
    harness.advance(10_000);
    const { events, cursor: after } = resultOf(result);
    expect(events).toMatchObject([{ kind: 'clockJumped', byMs }]);
    const later = pull(harness, { after });
    harness.advance(10_000);
    expect(resultOf(later.result).events).toEqual([]);
  });

  it.each(['worked', 'rested'])('do not report an earlier clock jump to a new listener, in a store that %s', (did) => {
    const harness = new EngineHarness();
    cursor(harness);
    harness.advance(61_000);
    if (did === 'worked') harness.pause('mail');
    harness.clock.setWall(3_600_000);
    const { result } = pull(harness);
    harness.advance(10_000);
    expect(resultOf(result).events).toEqual([]);
  });

  it('report a clock jump to a returning listener', () => {
    const harness = new EngineHarness();
    const after = cursor(harness);
    harness.advance(1000);
    harness.clock.setWall(3_600_000);
    expect(resultOf(pull(harness, { after }).result).events).toMatchObject([{ kind: 'clockJumped', byMs: 3_600_000 }]);
  });

  it('are kept for a minute for a returning listener', () => {
    const harness = new EngineHarness();
    const after = cursor(harness);
    harness.advance(59_000);
    harness.pause('mail');
    const soon = resultOf(pull(harness, { after }).result);
    expect(soon.events.map(({ kind }) => kind)).toEqual(['paused']);
    harness.advance(61_000);
    harness.resume('mail');
    harness.pause('mail');
    const late = resultOf(pull(harness, { after: soon.cursor }).result);
    expect(late.events.map(({ kind }) => kind)).toEqual(['gap']);
  });

  it('report a gap for a cursor from before a reopen', () => {
    const harness = new EngineHarness();
    const after = cursor(harness);
    harness.reopen('killed');
    const { result } = pull(harness, { after });
    expect(resultOf(result).events.map(({ kind }) => kind)).toEqual(['gap']);
    expect(resultOf(result).cursor > after).toBe(true);
  });

  it('do not keep a store from closing', () => {
    const harness = new EngineHarness();
    const { result } = pull(harness);
    harness.close();
    expect(resultOf(result).events).toEqual([]);
  });

  it('are empty for a cancelled poll, which completes immediately', () => {
    const harness = new EngineHarness();
    const { result, pending } = pull(harness);
    pending.cancel();
    harness.engine.endTurn();
    expect(resultOf(result).events).toEqual([]);
  });
});
