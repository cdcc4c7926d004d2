import { generatorError, isGenerator } from '../../errors/handler-errors.js';
import type { AbortOfResult } from './aborted-results.js';
import type { AroundStep } from './step-backend.js';

/**
 * Lets the steps of an attempt end it while the handler is pending, and keeps it open while they are running.
 * Every attempt has one, so it does as little as possible until a step is used.
 */
export class HandlerCall {
  /** Decides the attempt, even if the handler, an interceptor or a filter catches it. */
  interruption: { readonly error: unknown } | undefined;
  /** Set by the first step. Resolves when no step is running. */
  awaitSteps: ((hasThrown: boolean, value: unknown, isOutermost: boolean) => Promise<void>) | undefined;
  aroundStep: AroundStep | undefined;
  /** Set if the worker has `discardAbortedResults`. */
  abortOfResult: AbortOfResult | undefined;
  hasReturned = false;
  #fail: ((error: unknown) => void) | undefined;

  get isOver(): boolean {
    return this.#fail === undefined;
  }

  /** Calls can nest. An interruption rejects the innermost one, so the wrappers around that see it as an error. */
  run(handler: () => unknown): Promise<unknown> {
    return new Promise((resolve, reject) => this.start(handler, resolve, reject));
  }

  /** Like `run`, but with one promise fewer. One of the callbacks is called, never synchronously. It must not throw. */
  start(handler: () => unknown, onReturn: (value: unknown) => void, onThrow: (error: unknown) => void): void {
    const outer = this.#fail;
    let hasEnded = false;
    const settle = (hasThrown: boolean, value: unknown): void => {
      if (this.#fail === fail || outer === undefined) this.#fail = outer;
      this.hasReturned = !hasThrown && this.interruption === undefined;
      if (this.hasReturned) onReturn(value);
      else onThrow(this.interruption === undefined ? value : this.interruption.error);
    };
    const end = (hasThrown: boolean, value: unknown): void => {
      if (hasEnded) return;
      hasEnded = true;
      if (this.awaitSteps === undefined) settle(hasThrown, value);
      else void this.awaitSteps(hasThrown, value, outer === undefined).then(() => settle(hasThrown, value));
    };
    const fail = (error: unknown): void => end(true, error);
    const succeed = (value: unknown): void => {
      if (isGenerator(value)) this.interruption ??= { error: generatorError() };
      const aborted = this.abortOfResult?.(false);
      end(aborted !== undefined, aborted ?? value);
    };
    this.#fail = fail;
    try {
      Promise.resolve(handler()).then(succeed, fail);
    } catch (error) {
      Promise.reject(error).catch(fail);
    }
  }

  /** Stops waiting for the handler, once `interruption` is set. */
  abandon(): void {
    this.#fail?.(this.interruption?.error);
  }
}
