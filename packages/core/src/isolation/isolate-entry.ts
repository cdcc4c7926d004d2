import { isMainThread, type MessagePort, Worker, workerData } from 'node:worker_threads';
import { systemClock } from '../runtime/system-clock.js';
import { type HandlerServer, serveHandlers } from './handler-server.js';
import type { FromIsolate, IsolateStart, ToIsolate } from './isolate-messages.js';
import { fromPortable, type Portable, unpack } from './portable-values.js';
import { killGroup } from './process-group.js';
import { toThrown } from './thrown-errors.js';

/** Entry point of a thread or child process that runs handlers for a worker. */
if (isMainThread) startInProcess();
else startInThread();

function startInThread(): void {
  const { module, port }: IsolateStart & { port: MessagePort } = workerData;
  const server = serveHandlers(module, systemClock, (message) => port.postMessage(message));
  process.on('exit', server.flush);
  port.on('message', (message: Portable<ToIsolate>) => deliver(server, fromPortable(message)));
  // The worker is waiting for a reply to the unreadable message. Crashing the thread makes the attempt fail instead of
  // hang.
  port.on('messageerror', (error) => {
    throw error;
  });
}

function startInProcess(): void {
  const [, , module = '', parent] = process.argv;
  // systemd sends these signals to all processes of a service by default. The worker decides how long a job may
  // continue.
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => {});
  const server = serveHandlers(module, systemClock, (message) => {
    listen();
    return process.send?.(message);
  });
  process.on('exit', server.flush);
  // Handlers must not start, and possibly block this thread, before the watchdog thread runs.
  const watched = watchParent(Number(parent));
  // Only the worker writes to this channel.
  const receive = (packed: unknown) => {
    const message = unpack<ToIsolate>(packed as Uint8Array);
    void watched.then(() => deliver(server, message));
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

function deliver(server: HandlerServer, message: ToIsolate): void {
  if (message.kind === 'end') void server.end().then(() => process.exit());
  else server.receive(message);
}

function end(): void {
  // Added last, so that the handlers' own listeners run first.
  process.on('exit', () => killGroup(process.pid));
  process.exit();
}

function sendUncaught(error: unknown): void {
  process.send?.({ kind: 'uncaught', run: 0, thrown: toThrown(error) } satisfies FromIsolate);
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
