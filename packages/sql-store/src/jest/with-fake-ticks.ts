/**
 * Jest's fake timers replace `process.nextTick`, without which pg hands out no connection and mysql2 returns no result.
 * Under Jest, this keeps the ticks running until the pool has ended. Other processes never load the code that does so.
 */
export function withFakeTicksRunning<Pool>(opened: { readonly pool: Pool; end(): Promise<void> }): typeof opened {
  if (process.env.JEST_WORKER_ID === undefined) return opened;
  const running = import('./run-fake-ticks.js').then(({ runFakeTicks }) => runFakeTicks());
  return { pool: opened.pool, end: () => opened.end().finally(() => running.then((stop) => stop())) };
}
