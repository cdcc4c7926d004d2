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
