import type { JobStore } from '@holdfast/contract';
import { STEPS_NAMESPACE, WAKES_NAMESPACE } from '@holdfast/contract/internal';
import type { Pass } from '../../runtime/pass-loop.js';
import { runCleanupPass } from './cleanup-pass.js';
import { spawnPass } from './spawn-pass.js';
import { runWakePass } from './wake-pass.js';

/** Every 5 seconds by default. Tests that advance by weeks poll less often. */
const POLLS_PER_MAINTENANCE = 12;

export function pollPauseMs(maintenanceMs: number): number {
  return Math.ceil(maintenanceMs / POLLS_PER_MAINTENANCE);
}

/** What a coordinator does for steps. */
export function stepPasses(store: JobStore, maintenanceMs: number): Pass[] {
  const pauseMs = pollPauseMs(maintenanceMs);

  return [
    { task: 'step wake-ups', critical: true, namespaces: [WAKES_NAMESPACE], run: () => runWakePass(store, pauseMs) },
    spawnPass(store, pauseMs),
    {
      task: 'step retention',
      critical: false,
      namespaces: [STEPS_NAMESPACE],
      pauseMs,
      run: () => runCleanupPass(store),
    },
  ];
}
