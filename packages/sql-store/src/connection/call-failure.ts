import { HoldfastError, StoreFailedError, StoreFullError, StoreSealedError } from '@holdfast/contract';
import { isSealViolation } from '../moving/move-seal.js';
import { PoolExhaustedError } from './pool-exhaustion.js';

/**
 * How far a call had got when it failed. `unsent`: no connection yet. `sent`: an autocommit statement was sent. `open`:
 * inside a transaction, before the commit. `committing`: the commit was sent.
 */
export type Phase = 'unsent' | 'sent' | 'open' | 'committing';

/** Classifies the errors of a database driver. */
export interface DriverErrors {
  /** The database rolled the call back and it can be retried: a deadlock or a serialization failure. */
  isRepeatable(error: unknown): boolean;
  /** The server rejected the statement, and the connection is still usable. */
  isRefusal(error: unknown): boolean;
  isDiskFull(error: unknown): boolean;
  /** Describes the error for a message. */
  detailOf(error: unknown, location: string): string;
}

/** The server closed the connection while this process was stuck, and rolled back what was not committed. */
export class IdleTimeoutError extends Error {
  constructor(cause: unknown) {
    super('the connection timed out while this process was blocked or frozen', { cause });
  }
}

/** A transaction was rolled back, because it waited longer than `Queries.limitLockWaits` allows. */
export class LockTimeoutError extends StoreFailedError {
  constructor(cause: unknown) {
    const problem = 'Another transaction kept an entry, job or queue of this call locked for too long.';
    super('rejected', `${problem} Retry after that transaction has ended.`, { cause });
  }
}

const SERVER_FULL_CODES: readonly unknown[] = ['53300', 'ER_CON_COUNT_ERROR'];
/** The limits of a MySQL user, of PgBouncer and of Supabase's pooler have no specific code. */
const SERVER_FULL_MESSAGE =
  /'max_user_connections'|^no more connections allowed|^client connections exceeded|max client(s| connections) reached/i;

/** Whether a driver failed to connect because of a limit on connections. */
export function isServerFull(error: unknown): boolean {
  return SERVER_FULL_CODES.includes(Object(error).code) || SERVER_FULL_MESSAGE.test(reasonOf(error));
}

/** Whether the database rejected a statement and stored nothing. */
export function isStatementError(error: unknown, errors: Pick<DriverErrors, 'isRefusal'>): boolean {
  return error instanceof StoreFailedError && error.outcome === 'rejected' && errors.isRefusal(error.cause);
}

/** Whether `withRetries` repeats a call after this error. */
export function isRetried(error: unknown, errors: DriverErrors): boolean {
  return error instanceof IdleTimeoutError || errors.isRepeatable(error);
}

/** Converts a driver error to a `HoldfastError` whose outcome says whether the call may have taken effect. */
export function callFailure(error: unknown, phase: Phase, location: string, errors: DriverErrors): HoldfastError {
  if (error instanceof HoldfastError) return error;
  if (errors.isDiskFull(error)) return new StoreFullError(location, undefined);
  if (isSealViolation(error)) return new StoreSealedError(location);
  const isUndone = phase === 'unsent' || phase === 'open' || (phase === 'sent' && errors.isRefusal(error));
  return new StoreFailedError(isUndone ? 'rejected' : 'unknown', errors.detailOf(error, location), { cause: error });
}

/** Rethrows the error of a preparatory statement. Whatever became of that statement, the call itself stored nothing. */
export function failBeforeWrite(error: unknown): never {
  if (!(error instanceof StoreFailedError)) throw error;
  throw new StoreFailedError('rejected', error.detail, { cause: error.cause });
}

/** Returns an error's message. A failed connection to several addresses is an `AggregateError` without one. */
export function reasonOf(error: unknown): string {
  if (error instanceof AggregateError && error.message === '') return error.errors.map(reasonOf).join(', ');
  return error instanceof Error ? error.message : String(error);
}

const UNTRUSTED_HINT =
  " Pass the server's CA as sslrootcert in the URL, or as the option ssl: { ca }. If your provider publishes no CA, " +
  'use sslmode=no-verify, which encrypts without verifying the server.';

/** Describes an error that came from the connection and not from the server. */
export function connectionFailure(error: unknown, location: string): string {
  if (error instanceof PoolExhaustedError) return error.message;
  const reason = reasonOf(error).replace(/\.$/, '');
  const isUntrusted = /self.signed certificate|unable to (verify|get local issuer)/.test(reason);
  return `The database ${location} cannot be reached: ${reason}.${isUntrusted ? UNTRUSTED_HINT : ''}`;
}

/** More rollbacks than this in a row are not a coincidence. */
const REPEATS_MAX = 10;

/** Retries a call immediately after a deadlock, a serialization failure or an idle timeout. */
export async function withRetries<Result>(
  call: () => Promise<Result>,
  location: string,
  errors: DriverErrors,
): Promise<Result> {
  for (let repeats = 0; ; repeats++) {
    try {
      return await call();
    } catch (error) {
      if (!isRetried(error, errors)) throw error;
      if (repeats >= REPEATS_MAX) throw callFailure(error, 'open', location, errors);
    }
  }
}
