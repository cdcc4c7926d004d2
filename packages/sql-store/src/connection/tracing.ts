/**
 * Keeps the store's background queries out of the application's OpenTelemetry traces. Every 1.x version of the API
 * shares its state under these symbols, so the store does not need to depend on it.
 */

const API = Symbol.for('opentelemetry.js.api.1');
const SPAN = Symbol.for('OpenTelemetry Context Key SPAN');
const SUPPRESSED = Symbol.for('OpenTelemetry SDK Context Key SUPPRESS_TRACING');

interface Context {
  getValue(key: symbol): unknown;
  setValue(key: symbol, value: unknown): Context;
  deleteValue(key: symbol): Context;
}

interface ContextManager {
  active(): Context;
  with<Result>(context: Context, work: () => Result): Result;
}

function inContext<Result>(change: (active: Context) => Context, work: () => Result): Result {
  const manager = (globalThis as { [API]?: { readonly context?: ContextManager } })[API]?.context;
  return manager === undefined ? work() : manager.with(change(manager.active()), work);
}

/** Wraps calls of the driver. Its instrumentation may add spans to one that is still open, but cannot start a trace. */
export function withoutNewTraces<Result>(work: () => Result): Result {
  return inContext((active) => {
    const span = active.getValue(SPAN) as { isRecording(): boolean } | undefined;
    return span?.isRecording() ? active : active.setValue(SUPPRESSED, true);
  }, work);
}

/** Wraps background work, which does not belong to the trace of the call that happened to start it. */
export function outsideTrace<Result>(work: () => Result): Result {
  return inContext((active) => active.deleteValue(SPAN).deleteValue(SUPPRESSED), work);
}
