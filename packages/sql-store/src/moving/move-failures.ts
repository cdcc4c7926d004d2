import { HoldfastError, StoreFailedError, StoreFullError, StoreOpenError } from '@holdfast/contract';
import { MoveInterruptedError } from '@holdfast/contract/moving';
import type { DriverErrors } from '../connection/call-failure.js';

/**
 * Attributes the errors of a move to the right database. One store is queried inside a transaction of the other, so
 * each error is classified where it occurs and then passes through the other store unchanged.
 */
export class MoveFailures {
  readonly #location: string;
  readonly #server: string;
  readonly #errors: DriverErrors;
  /** After one response the address is known to be right, so a connection error means an interruption. */
  #hasResponded = false;

  /**
   * @param location the store, including its schema
   * @param server the database server
   */
  constructor(location: string, server: string, errors: DriverErrors) {
    this.#location = location;
    this.#server = server;
    this.#errors = errors;
  }

  /** Runs a call that involves only this store, and classifies its error. */
  async told<Result>(call: () => Promise<Result>): Promise<Result> {
    try {
      const result = await call();
      this.#hasResponded = true;
      return result;
    } catch (error) {
      throw this.#failureOf(error);
    }
  }

  /** Runs `work` in a transaction. Errors of `work` may come from the other store, so they are rethrown unchanged. */
  async across<Held, Result>(
    transaction: (work: (held: Held) => Promise<Result>) => Promise<Result>,
    work: (held: Held) => Promise<Result>,
  ): Promise<Result> {
    let thrown: { readonly error: unknown } | undefined;
    try {
      return await transaction(async (held) => {
        thrown = undefined;
        try {
          return await work(held);
        } catch (error) {
          thrown = { error };
          throw error;
        }
      });
    } catch (error) {
      throw thrown === undefined ? this.#failureOf(error) : thrown.error;
    }
  }

  #failureOf(error: unknown): unknown {
    const isKnown = error instanceof HoldfastError;
    if (isKnown && (error.cause === undefined || !['STORE_FAILED', 'STORE_OPEN_FAILED'].includes(error.code)))
      return error;
    const cause = isKnown ? error.cause : error;
    if (this.#errors.isDiskFull(cause)) return new StoreFullError(this.#server, undefined);
    const detail = this.#errors.detailOf(cause, this.#server);
    if (this.#errors.isRefusal(cause)) return new StoreOpenError(this.#server, detail, { cause });
    if (this.#hasResponded) return new MoveInterruptedError(this.#location, detail, { cause });
    return isKnown ? error : new StoreFailedError('rejected', detail, { cause });
  }
}
