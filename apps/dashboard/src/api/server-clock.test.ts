import { expect, it, vi } from 'vitest';
import { ServerClock } from './server-clock.js';

function clockAt(localMs: number): ServerClock {
  return new ServerClock(() => localMs);
}

it('follows the server time when the browser clock is wrong', () => {
  const clock = clockAt(1_000_000);
  clock.observe(400_050, 999_900, 1_000_000);
  expect(clock.now()).toBe(400_100);
  expect(clock.fromLocal(999_000)).toBe(399_100);
});

it('keeps the offset measured with the shortest round trip', () => {
  const clock = clockAt(0);
  clock.observe(10_005, 0, 10);
  clock.observe(10_900, 0, 2_000);
  expect(clock.now()).toBe(10_000);
});

it('replaces the offset when a response shows that a clock was changed', () => {
  const clock = clockAt(0);
  clock.observe(10_005, 0, 10);
  clock.observe(90_000, 0, 2_000);
  expect(clock.now()).toBe(89_000);
});

it('notifies listeners of a new offset and ignores responses without a time', () => {
  const clock = clockAt(0);
  const listener = vi.fn();
  clock.onAdjust(listener);
  clock.observe(Number.NaN, 0, 10);
  expect(listener).not.toHaveBeenCalled();
  clock.observe(5, 0, 10);
  expect(listener).toHaveBeenCalledOnce();
});
