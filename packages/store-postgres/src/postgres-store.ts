import type { SqlStore } from '@holdfast/sql-store';
import type { PostgresTransaction } from './transactions/adapters.js';

/** A job store in a PostgreSQL database. */
export type PostgresStore = SqlStore<PostgresTransaction>;
