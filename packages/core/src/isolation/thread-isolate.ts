import type { Worker } from 'node:worker_threads';
import { listenToThread, startThread } from '../runtime/threads.js';
import type { Isolate, IsolateEnd, StartIsolate } from './isolate.js';
import type { IsolateStart, ToIsolate } from './isolate-messages.js';
import { toPortable } from './portable-values.js';
import { toThrown } from './thrown-errors.js';

/** Starts isolates as worker threads. */
export function threadIsolates(entry: string, module: string): StartIsolate {
  return (receive) => {
    const thread = startThread(entry, { module } satisfies IsolateStart, { name: 'holdfast-handlers' });
    const { worker, port } = thread;
    listenToThread(thread, receive);
    worker.unref();
    const isolate: Isolate = {
      gone: goneOf(worker),
      post: (message: ToIsolate) => port.postMessage(toPortable(message)),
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
