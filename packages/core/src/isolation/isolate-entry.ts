import { serialize } from 'node:v8';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { systemClock } from '../runtime/system-clock.js';
import { serveHandlers } from './handler-server.js';
import type { FromIsolate, IsolateStart, ToIsolate } from './isolate-messages.js';
import { killGroup } from './process-group.js';
import { toThrown } from './thrown-errors.js';

/** Entry point of a thread or child process that runs handlers for a worker. */
if (isMainThread) startInProcess();
else startInThread();

function startInThread(): void {
  const port = parentPort!;
  const { module }: IsolateStart = workerData;
  const server = serveHandlers(module, systemClock, (message) => {
    listen();
    port.postMessage(message);
  });
  process.on('exit', server.flush);
  const receive = (message: ToIsolate) => {
    if (message.kind === 'end') void server.end().then(() => process.exit());
    else server.receive(message);
  };
  // The worker is waiting for a reply to the unreadable message. Crashing the thread makes the attempt fail instead of
  // hang.
  const crash = (error: Error) => {
    throw error;
  };
  // Called before every outgoing message, because a handler may have removed all listeners. A port ignores a listener
  // that it already has.
  const listen = () => {
    port.on('message', receive);
    port.on('messageerror', crash);
  };
  listen();
}

function startInProcess(): void {
  const [, , module = '', parent] = process.argv;
  // systemd sends these signals to all processes of a service by default. The worker decides how long a job may
  // continue.
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => {});
  const server = serveHandlers(module, systemClock, (message) => {
    listen();
    send(message);
  });
  process.on('exit', server.flush);
  // Handlers must not start, and possibly block this thread, before the watchdog thread runs.
  const watched = watchParent(Number(parent));
  const receive = (message: unknown) => {
    const received = message as ToIsolate; // Only the worker writes to this channel.
    void watched.then(() => {
      if (received.kind === 'end') void server.end().then(() => process.exit());
      else server.receive(received);
    });
  };
  // Called before every outgoing message, because a handler may have removed all listeners, including Node's own that
  // keep the process alive.
  const listen = () => {
    if (process.listeners('message').includes(receive)) return;
    process.on('message', receive);
    // Exit with the worker's process: its jobs may already be running elsewhere.
    process.on('disconnect', end);
    process.on('uncaughtExceptionMonitor', sendUncaught);
    process.channel?.ref();
  };
  listen();
}

function end(): void {
  // Added last, so that the handlers' own listeners run first.
  process.on('exit', () => killGroup(process.pid));
  process.exit();
}

function sendUncaught(error: unknown): void {
  send({ kind: 'uncaught', run: 0, thrown: toThrown(error) });
}

/**
 * Serializes results itself: if the IPC channel failed to deserialize one, it would throw in the parent where nothing
 * can catch it.
 */
function send(message: FromIsolate): void {
  process.send?.(message.kind === 'returned' ? { ...message, value: serialize(message.value) } : message);
}

/**
 * Starts a watchdog thread that notices the parent's exit even while a handler blocks this thread. Resolves once it
 * runs.
 */
function watchParent(workerData: number): Promise<void> {
  const watcher = new Worker(new URL('./parent-watch.js', import.meta.url), { workerData, execArgv: [] });
  watcher.unref();
  return new Promise((resolve) => watcher.once('online', resolve));
}
