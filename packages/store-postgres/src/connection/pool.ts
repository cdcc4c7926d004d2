import type { PoolUse } from '@holdfast/sql-store/internal';

/** The part of `pg.Pool` that the store uses. */
export interface PostgresPool {
  readonly options?: { readonly max?: number };
  /** Whether `end` has been called. */
  readonly ending?: boolean;
  connect(): Promise<PostgresPoolClient>;
  on(event: 'error', listener: (error: Error) => void): unknown;
  on(event: 'acquire', listener: (client: PostgresPoolClient) => void): unknown;
}

export interface PostgresPoolClient {
  query(query: PostgresQuery): Promise<{ rows: unknown[] }>;
  /** A truthy argument closes the connection instead of returning it to the pool. */
  release(error?: Error | boolean): void;
  on(event: 'error', listener: (error: Error) => void): unknown;
  on(event: 'end', listener: () => void): unknown;
  on(
    event: 'notification',
    listener: (message: { readonly channel: string; readonly payload?: string | undefined }) => void,
  ): unknown;
  off(event: 'error', listener: (error: Error) => void): unknown;
}

export interface PostgresQuery {
  readonly text: string;
  readonly values?: unknown[];
  /** Milliseconds after which the query fails. */
  readonly query_timeout?: number;
  /** The name of the prepared statement. */
  readonly name?: string;
  readonly types?: { getTypeParser(oid: number, format?: 'text' | 'binary'): (value: string) => unknown };
}

/** The public `totalCount` includes clients that are still connecting, so the driver's own list is read instead. */
interface PoolState extends Pick<PostgresPool, 'options' | 'ending'> {
  readonly _clients?: readonly { readonly _connected?: boolean }[];
  readonly idleCount?: number;
  readonly waitingCount?: number;
}

export function poolUse({
  options,
  ending,
  _clients,
  idleCount = 0,
  waitingCount = 0,
}: PoolState): PoolUse | undefined {
  if (ending || _clients === undefined || options?.max === undefined) return undefined;
  const connected = _clients.filter((client) => client._connected).length;
  return { size: options.max, inUse: connected - idleCount, waiting: waitingCount };
}
