import { type ContextRunner, runInCurrentContext } from './context-runner.js';

/**
 * A typed event emitter. An error in a listener becomes a process warning and affects neither the emitter nor other
 * listeners.
 */
export class Emitter<Events extends object> {
  readonly #listeners = new Map<keyof Events, Set<(event: never) => void>>();
  readonly #defaults = new Map<keyof Events, (event: never) => void>();
  readonly #runInContext: ContextRunner;

  constructor(runInContext = runInCurrentContext) {
    this.#runInContext = runInContext;
  }

  /** Returns a function that removes the listener. */
  on<Name extends keyof Events>(name: Name, listener: (event: Events[Name]) => void): () => void {
    const listeners = this.#listeners.get(name) ?? new Set();
    // Wrapped, so that adding the same function twice creates two listeners.
    const own = (event: Events[Name]) => listener(event);
    this.#listeners.set(name, listeners.add(own));
    return () => void listeners.delete(own);
  }

  /** Sets the function that receives an event while that has no listeners. */
  setDefault<Name extends keyof Events>(name: Name, receive: (event: Events[Name]) => void): void {
    this.#defaults.set(name, receive);
  }

  hasListeners(name: keyof Events): boolean {
    return Boolean(this.#listeners.get(name)?.size);
  }

  /**
   * Returns whether there were any listeners.
   * @param pending receives a promise for each asynchronous listener, which resolves when that has settled
   */
  emit<Name extends keyof Events>(name: Name, event: Events[Name], pending?: Promise<unknown>[]): boolean {
    const listeners = this.#listeners.get(name);
    if (listeners === undefined || listeners.size === 0) {
      this.#emitDefault(name, event);
      return false;
    }
    // Iterates over a copy, or a listener that re-adds itself would be called forever.
    for (const listener of [...listeners] as ((event: Events[Name]) => unknown)[]) {
      try {
        const returned = this.#runInContext(() => listener(event));
        if (!(returned instanceof Promise)) continue;
        const settled = returned.catch(warn);
        pending?.push(settled);
      } catch (error) {
        warn(error);
      }
    }
    return true;
  }

  #emitDefault<Name extends keyof Events>(name: Name, event: Events[Name]): void {
    try {
      this.#defaults.get(name)?.(event as never);
    } catch (error) {
      warn(error);
    }
  }
}

/** Emits a process warning, for errors that have no other recipient. Never throws. */
export function warn(error: unknown): void {
  try {
    process.emitWarning(error instanceof Error ? error : String(error));
  } catch {
    process.emitWarning('An error was thrown that cannot be converted to a string.');
  }
}
