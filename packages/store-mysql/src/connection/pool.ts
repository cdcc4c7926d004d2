import type { PoolUse } from '@holdfast/sql-store/internal';

/** The part of a `mysql2/promise` pool that the store uses. */
export interface MysqlPool {
  readonly pool?: { readonly config?: { readonly connectionLimit?: number } };
  getConnection(): Promise<MysqlPoolConnection>;
}

export interface MysqlPoolConnection {
  /** The underlying connection, which stays the same although `mysql2/promise` wraps it again on each checkout. */
  readonly connection?: object;
  /** The first element holds the rows of a query, or the result header of a write. */
  query(query: MysqlQuery): Promise<readonly [unknown, ...unknown[]]>;
  release(): void;
  /** Closes the connection instead of returning it to the pool. */
  destroy(): void;
  on(event: 'error', listener: (error: Error) => void): unknown;
  on(event: 'end', listener: () => void): unknown;
  off(event: 'error', listener: (error: Error) => void): unknown;
}

/** A result field before the driver converts it. */
export interface MysqlField {
  readonly type: string;
  string(encoding?: string): string | null;
}

export interface MysqlQuery {
  readonly sql: string;
  readonly values?: (string | number | boolean | Buffer | null)[];
  readonly typeCast?: boolean | ((field: MysqlField, next: () => unknown) => unknown);
  readonly rowsAsArray?: boolean;
  readonly nestTables?: boolean;
}

/** A flag in the `serverStatus` of a result header. */
export const IN_TRANSACTION = 1;

/** The driver has no public counters. */
interface PoolState {
  readonly config?: { readonly connectionLimit?: number };
  readonly _closed?: boolean;
  readonly _allConnections?: { toArray?(): readonly { readonly authorized?: boolean }[] };
  readonly _freeConnections?: { readonly length: number };
  readonly _connectionQueue?: { readonly length: number };
}

export function poolUse({ pool = {} }: { readonly pool?: PoolState }): PoolUse | undefined {
  const [size, all] = [pool.config?.connectionLimit, pool._allConnections?.toArray?.()];
  // A limit of 0 means none.
  if (pool._closed || all === undefined || !size) return undefined;
  const connected = all.filter(({ authorized }) => authorized).length;
  return { size, inUse: connected - (pool._freeConnections?.length ?? 0), waiting: pool._connectionQueue?.length ?? 0 };
}
