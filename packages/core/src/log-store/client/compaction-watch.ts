import type { Clock } from '@holdfast/contract';
import { backgroundTasksOf } from '@holdfast/contract/internal';
import type { LogStore } from './log-store.js';

const CHECK_MS = 10_000;

/**
 * Reports stopped compaction as a failing task, until the store is closed. It polls the storage report, which works
 * with an owner in another process and of any version.
 */
export function watchCompaction(store: Pick<LogStore, 'health' | 'onHealthChange' | 'storage'>, clock: Clock): void {
  const task = backgroundTasksOf(store).create('compaction');
  const check = async (): Promise<void> => {
    const stop = (await store.storage()).compaction?.stoppedBy;
    if (stop !== undefined) throw new Error(`The log keeps growing, because of ${stop.file}: ${stop.problem}`);
  };
  const tick = async (): Promise<void> => {
    if (store.health().status === 'open') await task.watch(check());
    if (store.health().status !== 'closed') timer = clock.setTimer(CHECK_MS, tick, true);
  };
  let timer = clock.setTimer(CHECK_MS, tick, true);
  store.onHealthChange(({ status }) => {
    if (status === 'closed') clock.clearTimer(timer);
  });
}
