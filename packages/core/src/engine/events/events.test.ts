import type { EventsPage } from '@holdfast/contract/rules';
import { describe, expect, it } from 'vitest';
import { captureIn, EngineHarness, newCapture, resultOf } from '../../../test/model/engine-harness.js';
import type { EngineEvents } from '../engine-calls.js';

function pull(rig: EngineHarness, request: Partial<EngineEvents> = {}) {
  const answer = newCapture<EventsPage>();
  const pending = rig.engine.events({ waitMs: 10_000, ...request }, captureIn(answer));
  rig.settle();
  return { answer, pending };
}

/** Returns the current cursor. */
function cursor(rig: EngineHarness): string {
  return resultOf(pull(rig, { waitMs: 0 }).answer).cursor;
}

describe('engine events', () => {
  it('are delivered in batches', () => {
    const rig = new EngineHarness();
    const after = cursor(rig);
    rig.enqueue({}, {}, {});
    rig.ack(...rig.claim());
    rig.advance(100);
    const { answer } = pull(rig, { after });
    expect(resultOf(answer).events.map(({ kind }) => kind)).toEqual([
      'enqueued',
      'completed',
      'completed',
      'completed',
    ]);
  });

  it('are awaited until the first arrives or the poll times out', () => {
    const rig = new EngineHarness();
    const { answer } = pull(rig);
    rig.advance(1000);
    expect(answer.called).toBe(0);
    rig.pause('mail');
    rig.advance(20);
    expect(resultOf(answer).events).toMatchObject([{ kind: 'paused', queue: 'mail', actor: 'olga' }]);
    const later = pull(rig, { after: resultOf(answer).cursor, waitMs: 500 });
    rig.advance(499);
    expect(later.answer.called).toBe(0);
    rig.advance(1);
    expect(resultOf(later.answer).events).toEqual([]);
  });

  it.each([3_600_000, -3_600_000, 10 * 365 * 86_400_000])('report once that the wall clock jumped by %i ms', (byMs) => {
    const rig = new EngineHarness();
    const { answer } = pull(rig);
    rig.clock.setWall(byMs);
    rig.advance(10_000);
    const { events, cursor: after } = resultOf(answer);
    expect(events).toMatchObject([{ kind: 'clockJumped', byMs }]);
    const later = pull(rig, { after });
    rig.advance(10_000);
    expect(resultOf(later.answer).events).toEqual([]);
  });

  it.each(['worked', 'rested'])('do not report an earlier clock jump to a new listener, in a store that %s', (did) => {
    const rig = new EngineHarness();
    cursor(rig);
    rig.advance(61_000);
    if (did === 'worked') rig.pause('mail');
    rig.clock.setWall(3_600_000);
    const { answer } = pull(rig);
    rig.advance(10_000);
    expect(resultOf(answer).events).toEqual([]);
  });

  it('report a clock jump to a returning listener', () => {
    const rig = new EngineHarness();
    const after = cursor(rig);
    rig.advance(1000);
    rig.clock.setWall(3_600_000);
    expect(resultOf(pull(rig, { after }).answer).events).toMatchObject([{ kind: 'clockJumped', byMs: 3_600_000 }]);
  });

  it('are kept for a minute for a returning listener', () => {
    const rig = new EngineHarness();
    const after = cursor(rig);
    rig.advance(59_000);
    rig.pause('mail');
    const soon = resultOf(pull(rig, { after }).answer);
    expect(soon.events.map(({ kind }) => kind)).toEqual(['paused']);
    rig.advance(61_000);
    rig.resume('mail');
    rig.pause('mail');
    const late = resultOf(pull(rig, { after: soon.cursor }).answer);
    expect(late.events.map(({ kind }) => kind)).toEqual(['gap']);
  });

  it('report a gap for a cursor from before a reopen', () => {
    const rig = new EngineHarness();
    const after = cursor(rig);
    rig.reopen('killed');
    const { answer } = pull(rig, { after });
    expect(resultOf(answer).events.map(({ kind }) => kind)).toEqual(['gap']);
    expect(resultOf(answer).cursor > after).toBe(true);
  });

  it('do not keep a store from closing', () => {
    const rig = new EngineHarness();
    const { answer } = pull(rig);
    rig.close();
    expect(resultOf(answer).events).toEqual([]);
  });

  it('are empty for a cancelled poll, which completes immediately', () => {
    const rig = new EngineHarness();
    const { answer, pending } = pull(rig);
    pending.cancel();
    rig.engine.endTurn();
    expect(resultOf(answer).events).toEqual([]);
  });
});
