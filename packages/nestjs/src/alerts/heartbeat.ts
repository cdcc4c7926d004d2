import { type EntryStore, type JobStore } from '@holdfast/contract';
import { storeTime } from '@holdfast/contract/internal';
import { PassLoop, periodicPass, systemClock } from '@holdfast/core/internal';
import { callSecretUrl } from './webhook.js';

const INTERVAL_MS = 15_000;
const TIMEOUT_MS = 10_000;

/** Calls an outside monitor for as long as the store is open and responds. */
export function startHeartbeat(store: JobStore & EntryStore, url: string): PassLoop {
  const pass = periodicPass('alert heartbeat', INTERVAL_MS, async () => {
    await storeTime(store);
    if (store.health().status === 'open')
      await callSecretUrl('alerts.heartbeatUrl', url, { signal: AbortSignal.timeout(TIMEOUT_MS) });
  });
  const loop = new PassLoop(pass, { store, clock: systemClock });
  void loop.start();
  return loop;
}
