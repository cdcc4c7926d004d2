// Entry point of the sync thread. It is plain JavaScript so that Node can run it from both src (in tests) and dist.
import { fdatasyncSync } from 'node:fs';
import { workerData } from 'node:worker_threads';

/**
 * request[0] is the file descriptor to sync, or -1 (descriptors are shared by all threads). request[1] counts
 * successful syncs, and request[2] is the duration of the last one in microseconds.
 */
const request = new Int32Array(workerData.memory);
/** @type {import('node:worker_threads').MessagePort} */
const port = workerData.port;

port.postMessage('ready');
for (;;) {
  Atomics.wait(request, 0, -1);
  const descriptor = Atomics.exchange(request, 0, -1);
  if (descriptor === -1) continue;
  try {
    const startedMs = performance.now();
    fdatasyncSync(descriptor);
    Atomics.store(request, 2, Math.round((performance.now() - startedMs) * 1000));
    Atomics.add(request, 1, 1);
    port.postMessage('done');
  } catch (error) {
    // Structured cloning drops an Error's `code`, so send a plain object.
    port.postMessage(error instanceof Error ? { message: error.message, code: Reflect.get(error, 'code') } : {});
  }
}
