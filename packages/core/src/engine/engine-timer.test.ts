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

it('calls at once for a time long past, and takes the time before it was set for no stall', () => {
  const { timer, call, stallMs } = idleTimer();
  timer.setFor(0);
  timer.catchUp();
  expect(call).toHaveBeenCalledOnce();
  expect(stallMs()).toBe(0);
});

it.each([0, 1])('counts a stall from when it was due, though it is set again (%i ms sooner)', (soonerMs) => {
  const { clock, timer, stallMs } = idleTimer();
  timer.setFor(1);
  clock.stall(30);
  timer.setFor(1 - soonerMs);
  timer.catchUp();
  expect(stallMs()).toBe(30);
});

it('counts each stall from the time that it was set for', () => {
  const { clock, timer, stallMs } = idleTimer();
  for (const lateMs of [20, 30]) {
    timer.setFor(clock.monotonicMs() + 100);
    clock.stall(100 + lateMs);
    timer.catchUp();
    expect(stallMs()).toBe(lateMs);
  }
});
