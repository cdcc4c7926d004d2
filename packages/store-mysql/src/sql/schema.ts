import { createHash } from 'node:crypto';
import mysql from 'mysql2/promise';

/** The prefix of the store's tables in a database that it shares with the application. */
export const TABLE_PREFIX = 'holdfast_';
/** A placeholder for the condition that selects the store's rows of `information_schema.tables`. */
export const OWN_TABLES = '%own_tables';

const PLACEHOLDER = new RegExp(`\\bhf\\.|${OWN_TABLES}`, 'g');

/** Where the store's tables are: in a dedicated database, or with a prefix in the application's. */
export class Schema {
  readonly database: string;
  readonly prefix: '' | typeof TABLE_PREFIX;
  /** For messages. */
  readonly name: string;
  readonly quotedDatabase: string;
  readonly #lockPrefix: string;

  static dedicated(database: string): Schema {
    return new Schema(database, '');
  }

  static shared(database: string): Schema {
    return new Schema(database, TABLE_PREFIX);
  }

  private constructor(database: string, prefix: Schema['prefix']) {
    this.database = database;
    this.prefix = prefix;
    this.name = prefix === '' ? database : `${database}.${prefix}*`;
    this.quotedDatabase = mysql.escapeId(database, true);
    // A lock name has at most 64 characters, and the name of an application's database can be that long itself.
    const key = prefix === '' ? database : `#${createHash('sha256').update(database).digest('hex').slice(0, 32)}`;
    this.#lockPrefix = `hf:${key}:`;
  }

  /** Replaces the `hf.` in table names such as `hf.job`. User values are always bound, never inlined. */
  qualify(text: string): string {
    return text.replace(PLACEHOLDER, (found) =>
      found === OWN_TABLES ? this.#ownTables() : `${this.quotedDatabase}.${this.prefix}`,
    );
  }

  /** A name for `GET_LOCK`, whose locks are server-wide. */
  lock(purpose: string): string {
    return this.#lockPrefix + purpose;
  }

  #ownTables(): string {
    return `table_schema = ${mysql.escape(this.database)} and left(table_name, ${this.prefix.length}) = '${this.prefix}'`;
  }
}
