import { VirtualClock } from '@holdfast/testing';
import { expect, it, vi } from 'vitest';
import { EngineTimer } from './engine-timer.js';
import { Metrics } from './metrics/metrics.js';

function idleTimer() {
  const [clock, metrics, call] = [new VirtualClock(), new Metrics(), vi.fn()];
  clock.advanceNow(7000);
  const stallMs = () => metrics.read(clock.now()).engineStallMsMax;
  return { clock, call, stallMs, timer: new EngineTimer(clock, metrics, call) };
}

it('fires immediately for a time in the past without counting a stall', () => {
  const { timer, call, stallMs } = idleTimer();
  timer.setFor(0);
  timer.catchUp();
  expect(call).toHaveBeenCalledOnce();
  expect(stallMs()).toBe(0);
});

it.each([0, 1])('measures a stall from the original due time when it is set again (%i ms sooner)', (soonerMs) => {
  const { clock, timer, stallMs } = idleTimer();
  timer.setFor(1);
  clock.stall(30);
  timer.setFor(1 - soonerMs);
  timer.catchUp();
  expect(stallMs()).toBe(30);
});

it('measures each stall from its own due time', () => {
  const { clock, timer, stallMs } = idleTimer();
  for (const lateMs of [20, 30]) {
    timer.setFor(clock.monotonicMs() + 100);
    clock.stall(100 + lateMs);
    timer.catchUp();
    expect(stallMs()).toBe(lateMs);
  }
});
