import type { JobEnd } from '@holdfast/contract';
import type { EngineEndWait } from '../engine/engine-calls.js';
import type { StoreCalls } from '../protocol/store-messages.js';
import { listenForAbort } from './abort-listener.js';
import type { PortClient } from './port-client.js';

/** Asks the engine how a job ends. An abort rejects at once, without waiting for the engine. */
export function waitForEnd(calls: PortClient<StoreCalls>, wait: EngineEndWait, signal?: AbortSignal): Promise<JobEnd> {
  return new Promise((resolve, reject) => {
    // A quick handler acks in the very turn in which its job's `enqueue` resolves and the wait begins.
    const call = calls.sendFirst('waitForEnd', wait, {
      outcomeWhenLost: 'rejected',
      settled(error, end: JobEnd) {
        stopListening();
        if (error === undefined) resolve(end);
        else reject(error);
      },
    });
    const stopListening = listenForAbort(signal, () => {
      calls.cancel(call);
      reject(signal?.reason);
    });
  });
}
