import type { Clock, StorageReport } from '@holdfast/contract';
import { PassLoop, periodicPass } from '../../runtime/pass-loop.js';
import type { LogStore } from './log-store.js';

const CHECK_MS = 10_000;

/**
 * Reports stopped compaction as a failing task, until the store is closed. It polls the storage report, which works
 * with an owner in another process and of any version.
 */
export function watchCompaction(store: Pick<LogStore, 'health' | 'onHealthChange' | 'storage'>, clock: Clock): void {
  let stop: NonNullable<StorageReport['compaction']>['stoppedBy'];
  const check = async (): Promise<void> => {
    if (store.health().status === 'open') stop = (await store.storage()).compaction?.stoppedBy;
    if (stop !== undefined) throw new Error(`The log keeps growing, because of ${stop.file}: ${stop.problem}`);
  };
  const loop = new PassLoop(periodicPass('compaction', CHECK_MS, check), { store, clock });
  void loop.start(CHECK_MS);
  store.onHealthChange(({ status }) => {
    if (status === 'closed') loop.stop();
  });
}
