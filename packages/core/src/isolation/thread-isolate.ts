import { Worker } from 'node:worker_threads';
import type { Isolate, IsolateEnd, StartIsolate } from './isolate.js';
import { type IsolateStart, isFromIsolate, type ToIsolate } from './isolate-messages.js';
import { toThrown } from './thrown-errors.js';

/** Starts isolates as worker threads. */
export function threadIsolates(entry: string, module: string): StartIsolate {
  return (receive) => {
    const workerData: IsolateStart = { module };
    const worker = new Worker(entry, { workerData, name: 'holdfast-handlers' });
    worker.on('message', (message: unknown) => {
      if (isFromIsolate(message)) receive(message);
    });
    worker.on('messageerror', (error) => receive({ kind: 'unreadable', run: 0, why: error.message }));
    // Must come after the listeners, because adding a `message` listener references the thread again.
    worker.unref();
    const isolate: Isolate = {
      gone: goneOf(worker),
      post: (message: ToIsolate) => worker.postMessage(message),
      kill: () => void worker.terminate(),
    };
    return isolate;
  };
}

function goneOf(worker: Worker): Promise<IsolateEnd> {
  return new Promise((resolve) => {
    let uncaught: IsolateEnd = {};
    worker.once('error', (error) => {
      uncaught = { uncaught: toThrown(error) };
    });
    worker.once('exit', (exitCode) => resolve({ exitCode, ...uncaught }));
  });
}
