import { StoreFailedError } from '@holdfast/contract';
import type { Queries } from './database.js';
import { isUnsupported, postgresErrors } from './database-errors.js';

/**
 * Runs queries that the store can work without. Managed services revoke or disable some of the server's functions, and
 * PostgreSQL rejects a whole statement that names one, so each value needs a query of its own, outside any transaction.
 */
export class Diagnostics {
  readonly #queries: Queries;
  /** Rejected queries. They are not retried, because each attempt would add an error to the server's log. */
  readonly #unsupported = new Set<string>();

  constructor(queries: Queries) {
    this.#queries = queries;
  }

  /**
   * @returns the column `value` of the first row, or `null` if the server rejects the query
   * @throws StoreFailedError if the server cannot be reached
   */
  async read<Value>(query: { readonly text: string }): Promise<Value | null> {
    if (this.#unsupported.has(query.text)) return null;
    try {
      const [row] = await this.#queries.run<{ value: Value | null }>(query);
      return row?.value ?? null;
    } catch (error) {
      if (!(error instanceof StoreFailedError && postgresErrors.isRefusal(error.cause))) throw error;
      if (isUnsupported(error.cause)) this.#unsupported.add(query.text);
      return null;
    }
  }

  /** The identifier that `initdb` gave the server. */
  systemId(): Promise<string | null> {
    return this.read({ text: `select ${SYSTEM_ID} as value` });
  }
}

/** Exactly as the first migration spells it. */
export const SYSTEM_ID = '(select system_identifier::text from pg_control_system())';
