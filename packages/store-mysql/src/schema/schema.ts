import { createHash } from 'node:crypto';
import mysql from 'mysql2/promise';

/** Begins the name of each of the store's tables in a database that also has the application's. */
export const TABLE_PREFIX = 'holdfast_';
/** Stands in a statement for the condition that selects the store's rows of `information_schema.tables`. */
export const OWN_TABLES = '%own_tables';

const PLACEHOLDER = new RegExp(`\\bhf\\.|${OWN_TABLES}`, 'g');

/** Where the store's tables are: in a database of their own, or with a prefix in the application's. */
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
    // A lock's name has at most 64 characters, and the name of an application's database may have that many itself.
    const key = prefix === '' ? database : `#${createHash('sha256').update(database).digest('hex').slice(0, 32)}`;
    this.#lockPrefix = `hf:${key}:`;
  }

  /** Statements name their tables as `hf.job`. Nothing else is put into their text: all values are bound. */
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
