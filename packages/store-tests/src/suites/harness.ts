import type { RetentionOptions } from '@holdfast/contract';
import type { SqlStore } from '@holdfast/sql-store';

/** An open application transaction. Its connection closes when it ends. */
export interface OpenTransaction<Transaction> {
  readonly transaction: Transaction;
  commit(): Promise<void>;
  rollback(): Promise<void>;
}

export interface HarnessOpenOptions {
  /** An alternative URL of the server, such as a proxy. */
  readonly connectionString?: string;
  readonly connectionsMax?: number;
  readonly connectTimeoutMs?: number;
  readonly callTimeoutMs?: number;
  readonly waitForDatabaseMs?: number;
  readonly session?: boolean;
  readonly pollMs?: number;
  readonly sweepMs?: number;
  readonly retention?: RetentionOptions;
  readonly logger?: Pick<Console, 'log' | 'warn'>;
}

/** A private schema on a test server, in which a store can be opened any number of times. */
export interface SqlStoreHarness<Transaction> {
  /** The server's URL. */
  readonly url: string;
  /** Opens the store again, which simulates another process. */
  open(options?: HarnessOpenOptions): Promise<SqlStore<Transaction>>;
  begin(): Promise<OpenTransaction<Transaction>>;
  /** Returns the number of leader processes: 0 or 1. */
  leaders(): Promise<number>;
  /** Returns the store as a Nest module option, optionally through another URL. */
  source(url?: string): { readonly location: string; open(): Promise<SqlStore<Transaction>> };
}

/** Registers a test that receives an empty harness. The test is skipped if no server is available. */
export type DatabaseTest<Transaction> = (
  name: string,
  test: (harness: SqlStoreHarness<Transaction>) => Promise<void>,
) => void;
