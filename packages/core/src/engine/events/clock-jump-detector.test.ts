import { VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { ClockJumpDetector } from './clock-jump-detector.js';

it('does not report stalls or small corrections as jumps', () => {
  const clock = new VirtualClock();
  const watch = new ClockJumpDetector(clock);
  const looks = [watch.look()];
  clock.stall(3_600_000);
  looks.push(watch.look());
  for (let correction = 0; correction < 3; correction++) {
    clock.setWall(900);
    looks.push(watch.look());
  }
  expect(looks).toEqual([0, 0, 0, 0, 0]);
});

it('does not report a jump when the thread is suspended during a check', () => {
  const clock = new StoppedClock();
  const watch = new ClockJumpDetector(clock);
  watch.look();
  clock.stopMs = 5000;
  const during = watch.look();
  clock.stopMs = 0;
  expect([during, watch.look()]).toEqual([0, 0]);
});

class StoppedClock extends VirtualClock {
  stopMs = 0;

  override now(): number {
    this.stall(this.stopMs);
    return super.now();
  }
}
