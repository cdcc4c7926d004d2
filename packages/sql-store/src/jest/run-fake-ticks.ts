import { realTime } from '@holdfast/contract/internal';

interface FakeClock {
  runMicrotasks(): void;
}

/**
 * Runs the callbacks of Jest's fake `process.nextTick` every millisecond, like `jest.runAllTicks()`.
 * @returns a function that stops doing so
 */
export function runFakeTicks(): () => void {
  // biome-ignore lint/plugin: this looks for the fake.
  const installed = () => (process.nextTick as { clock?: FakeClock }).clock;
  let clock = installed();
  const timer = realTime.setInterval(() => {
    // A clock that was uninstalled since the last run may still hold ticks.
    clock?.runMicrotasks();
    clock = installed();
  }, 1);
  timer.unref();
  return () => realTime.clearInterval(timer);
}
