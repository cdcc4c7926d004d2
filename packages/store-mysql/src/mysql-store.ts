import type { SqlStore } from '@holdfast/sql-store';
import type { MysqlTransaction } from './transactions/adapters.js';

/** A job store in a MySQL or MariaDB database. */
export type MysqlStore = SqlStore<MysqlTransaction>;
