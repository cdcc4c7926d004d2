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
