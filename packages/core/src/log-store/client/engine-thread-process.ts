import type { Worker } from 'node:worker_threads';
import { threadEntry } from '../../runtime/thread-entry.js';
import { startThread } from '../../runtime/threads.js';
import type { EngineThreadData } from '../engine-thread.js';
import { ThreadPort } from '../protocol/thread-port.js';
import type { ViewThreadData } from '../view-thread.js';
import type { EngineProcess } from './supervisor/engine-process.js';

/** Starts an engine on its own thread. */
export function startEngineThread(options: Omit<EngineThreadData, 'port'>): EngineProcess {
  return startOnThread('log-store/engine-thread.js', options, 'holdfast-engine');
}

/** Starts a read-only view of a log on its own thread. */
export function startViewThread(options: Omit<ViewThreadData, 'port'>): EngineProcess {
  return startOnThread('log-store/view-thread.js', options, 'holdfast-view');
}

function startOnThread(path: string, options: object, name: string): EngineProcess {
  // Do not inherit the application's preloads (tracers, transpilers). They would slow the engine or interfere with it.
  const { worker, port } = startThread(threadEntry(path), options, { name, execArgv: [] });
  return {
    // The port is unreferenced: while calls are pending, the worker itself keeps the process alive.
    port: new ThreadPort(port, false),
    gone: goneOf(worker),
    kill: () => void worker.terminate(),
    hold: (alive) => (alive ? worker.ref() : worker.unref()),
  };
}

function goneOf(worker: Worker): Promise<string> {
  return new Promise((resolve) => {
    let how: string | undefined;
    worker.once('error', (error) => {
      const message = error instanceof Error ? error.message : String(error);
      how = `The engine thread failed: ${message.replace(/\.$/, '')}.`;
    });
    // After `exit` the thread's files are closed and its lock is free.
    worker.once('exit', (code) => resolve(how ?? `The engine thread exited unexpectedly (code ${code}).`));
  });
}
