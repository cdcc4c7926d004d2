import { constants } from 'node:os';

const SIGNALS = ['SIGTERM', 'SIGINT'] as const;
type StopSignal = (typeof SIGNALS)[number];

/** Lets the running jobs of one application finish, and closes its stores. */
export type Shutdown = (signal: StopSignal) => Promise<void>;

/*
 * Without a listener, these signals end the process at once, and interrupt its jobs. So Holdfast listens, but acts only
 * in place of that default: any other listener, such as that of `enableShutdownHooks()`, stays in charge. The state is
 * the process's, because listeners of two applications would each leave the signal to the other.
 */
const shutdowns = new Set<Shutdown>();
const listeners = { SIGTERM: () => onSignal('SIGTERM'), SIGINT: () => onSignal('SIGINT') };
let isShuttingDown = false;

/** Runs `shutdown` before a signal that nothing else handles ends the process. Idempotent. */
export function addSignalShutdown(shutdown: Shutdown): void {
  if (shutdowns.size === 0) {
    // First, so that it can count a listener from `process.once` before that is removed.
    for (const signal of SIGNALS) process.prependListener(signal, listeners[signal]);
  }
  shutdowns.add(shutdown);
}

export function removeSignalShutdown(shutdown: Shutdown): void {
  if (shutdowns.delete(shutdown) && shutdowns.size === 0) stopListening();
}

function onSignal(signal: StopSignal): void {
  if (isShuttingDown) return;
  if (process.listenerCount(signal) === 1 + signalExitListeners()) {
    void shutDown(signal);
    return;
  }
  // Some exit hooks act only if they are alone. They then remove themselves and raise the signal again.
  process.off('removeListener', listenIfAlone);
  process.off(signal, listeners[signal]);
  process.on('removeListener', listenIfAlone);
}

/**
 * Versions 3 and 4 of signal-exit publish the number of their listeners, which wait to be alone. Their hooks must run
 * after the jobs, because libraries such as execa use them to kill the programs that a handler has started.
 */
function signalExitListeners(): number {
  const version3: { count?: number } | undefined = Reflect.get(process, '__signal_exit_emitter__');
  const version4: { count?: number } | undefined = Reflect.get(globalThis, Symbol.for('signal-exit emitter'));
  return (version3?.count ?? 0) + (version4?.count ?? 0);
}

function listenIfAlone(event: string | symbol): void {
  const signal = SIGNALS.find((name) => name === event);
  if (signal !== undefined && process.listenerCount(signal) === 0) process.on(signal, listeners[signal]);
}

function stopListening(): void {
  process.off('removeListener', listenIfAlone);
  for (const signal of SIGNALS) process.off(signal, listeners[signal]);
}

async function shutDown(signal: StopSignal): Promise<void> {
  isShuttingDown = true;
  await Promise.allSettled([...shutdowns].map((shutdown) => shutdown(signal)));
  shutdowns.clear();
  stopListening();
  isShuttingDown = false;
  // The kernel discards a signal for which process 1, the first of a container, has no listener.
  if (process.pid === 1) process.exit(128 + constants.signals[signal]);
  process.kill(process.pid, signal);
}
