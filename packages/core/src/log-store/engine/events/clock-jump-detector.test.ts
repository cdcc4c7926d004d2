import { VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { ClockJumpDetector } from './clock-jump-detector.js';

it('does not report stalls or small corrections as jumps', () => {
  const clock = new VirtualClock();
  const watch = new ClockJumpDetector(clock);
  const jumps = [watch.check()];
  clock.stall(3_600_000);
  jumps.push(watch.check());
  for (let correction = 0; correction < 3; correction++) {
    clock.setWall(900);
    jumps.push(watch.check());
  }
  expect(jumps).toEqual([0, 0, 0, 0, 0]);
});

it('does not report a jump when the thread is suspended during a check', () => {
  const clock = new StoppedClock();
  const watch = new ClockJumpDetector(clock);
  watch.check();
  clock.stopMs = 5000;
  const during = watch.check();
  clock.stopMs = 0;
  expect([during, watch.check()]).toEqual([0, 0]);
});

class StoppedClock extends VirtualClock {
  stopMs = 0;

  override now(): number {
    this.stall(this.stopMs);
    return super.now();
  }
}
