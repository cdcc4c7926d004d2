import { acquireWithTimeout } from './timeouts.js';

/** What a driver has recorded about its pool. */
export interface PoolUse {
  /** The most connections that the pool opens. */
  readonly size: number;
  /** Excludes connections that are still being opened, which fill a pool while its server is unreachable. */
  readonly inUse: number;
  readonly waiting: number;
}

export interface PoolAccess {
  readonly waitMs: number;
  /** The option that sets the size of an application's pool. Absent for the store's own pool. */
  readonly sizeOption?: string;
  /** Returns `undefined` if the pool has ended, or is a wrapper that hides its state. */
  use(): PoolUse | undefined;
}

/** A call got no connection because all of the pool's connections were in use. Its message is complete. */
export class PoolExhaustedError extends Error {
  constructor({ size, waiting }: PoolUse, sizeOption: string | undefined, cause: unknown) {
    const state = `is exhausted (${size} of ${size} connections in use, waiting requests: ${waiting})`;
    super(
      sizeOption === undefined
        ? `The store's connection pool ${state}. Check the database for slow or blocked queries, or raise connectionsMax.`
        : `The connection pool that the store shares with the application ${state}. Check for long transactions and ` +
            `unreleased connections, raise the pool's ${sizeOption}, or give the store a connectionString instead.`,
      { cause },
    );
  }
}

/**
 * Like `acquireWithTimeout`. The drivers report a full pool and an unreachable server alike, so its state decides.
 * @throws PoolExhaustedError, or the driver's error
 */
export async function acquireFromPool<Connection extends { release(): void }>(
  taking: Promise<Connection>,
  { waitMs, sizeOption, use }: PoolAccess,
): Promise<Connection> {
  try {
    return await acquireWithTimeout(waitMs, taking);
  } catch (error) {
    const state = use();
    throw state !== undefined && state.inUse >= state.size ? new PoolExhaustedError(state, sizeOption, error) : error;
  }
}
