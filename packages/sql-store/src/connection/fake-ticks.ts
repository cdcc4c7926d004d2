import { realTime } from '@holdfast/contract/internal';

interface FakeClock {
  runMicrotasks(): void;
}

/**
 * Jest's fake timers replace `process.nextTick`, without which pg hands out no connection and mysql2 returns no result.
 * Under Jest, this runs the pending ticks every millisecond, like `jest.runAllTicks()`, until the pool has ended.
 */
export function withFakeTicksRunning<Pool>(opened: { readonly pool: Pool; end(): Promise<void> }): typeof opened {
  if (process.env.JEST_WORKER_ID === undefined) return opened;
  let clock: FakeClock | undefined;
  const timer = realTime.setInterval(() => {
    // A clock that was uninstalled since the last run may still hold ticks.
    clock?.runMicrotasks();
    // biome-ignore lint/plugin: this looks for the fake.
    clock = (process.nextTick as { clock?: FakeClock }).clock;
  }, 1);
  timer.unref();
  return { pool: opened.pool, end: () => opened.end().finally(() => realTime.clearInterval(timer)) };
}
