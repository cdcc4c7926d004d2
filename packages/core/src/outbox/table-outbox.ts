import { InvalidArgumentError } from '@holdfast/contract';
import {
  bytesAsText,
  checkOptions,
  cutText,
  optionsFor,
  readSqlRows,
  WARN_OF_OTHERS,
} from '@holdfast/contract/internal';
import { defaultCodec } from '../codecs/default-codec.js';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import type { JobMap, JobName, JobOptions } from '../job-options/job-options.js';
import { newRow } from './new-row.js';
import type { LockedRow, Outbox, OutboxRow, StoreRows } from './outbox.js';

export interface TableOutboxOptions {
  /**
   * The table's name, optionally with its schema, as in `sales.outbox`.
   *
   * Each part can contain ASCII letters, digits and underscores, and cannot begin with a digit.
   * @range At most 63 characters per part
   */
  readonly table: string;
  /**
   * Encodes the payloads in the table, and must return strings. It is independent of the queue's codec.
   * @defaultValue `defaultCodec`
   */
  readonly codec?: PayloadCodec;
}

export type ColumnValue = string | number | null;

/** An SQL statement with placeholders, and their values. */
export interface OutboxStatement {
  readonly text: string;
  readonly values: ColumnValue[];
}

/** What differs between PostgreSQL and MySQL. */
export interface OutboxDatabase<Client> {
  /** The quoted table name. */
  readonly table: string;
  /** The table with a hint to use the primary key. A table scan could lock other rows or wait for their locks. */
  readonly byId: string;
  /** Deletes rows by id without scanning any others. `ids` is never empty. */
  removal(ids: readonly string[]): OutboxStatement;
  /** The statements that start a transaction, which the server ends after `LOCK_SILENCE_MS` of silence. */
  readonly begin: readonly string[];
  /** Restores the settings that `begin` has changed, if they outlast the transaction. */
  readonly reset?: string;
  /** Returns the placeholder for a parameter. The first one is number 1. */
  placeholder(number: number): string;
  connect(): Promise<OutboxSession>;
  run(client: Client, statement: OutboxStatement): Promise<unknown>;
  /** Whether the caller passed the pool, which would run the statement outside the transaction. */
  isPool(client: Client): boolean;
}

/** A connection borrowed from the pool. */
export interface OutboxSession {
  rows(text: string, values: ColumnValue[]): Promise<readonly unknown[]>;
  /** @param broken Destroys the connection instead of returning it to the pool. */
  release(broken: boolean): void;
}

interface TableRow {
  readonly id_text: string;
  readonly request_id: string;
  readonly name: string;
  readonly payload: string;
  readonly options: string | null;
}

/** Selects the id as text. A JavaScript number would round ids above 2^53, and the wrong row would be deleted. */
const ID = 'concat(id) AS id_text';
const COLUMNS: readonly (keyof TableRow)[] = ['id_text', 'request_id', 'name', 'payload', 'options'];
const REFUSED_BYTES_MAX = 2000;
/** Maximum number of rows that are unmarked in one transaction. */
const UNMARKED_MAX = 1000;

/** An outbox in a table of the application's database. It holds no connection and no state. */
export class TableOutbox<Client, Jobs extends object = JobMap> implements Outbox {
  readonly codec: PayloadCodec;
  readonly #database: OutboxDatabase<Client>;

  constructor(database: OutboxDatabase<Client>, options: TableOutboxOptions) {
    checkOptions(optionsFor('Outbox'), options, ['table', 'codec'], WARN_OF_OTHERS);
    const { codec = defaultCodec } = options;
    this.codec = codec;
    this.#database = database;
  }

  /**
   * Inserts a job within the transaction that is open on `client`, so the job exists only if that transaction commits.
   * Call the relay's `wake` after the commit. `delayMs` counts from when the relay enqueues the job, so use `runAt` for
   * a fixed time.
   * @throws InvalidJobError, PayloadNotJsonError before any statement is run
   */
  async add<Name extends JobName<Jobs>>(
    client: Client,
    name: Name,
    payload: Jobs[Name],
    options?: JobOptions,
  ): Promise<void> {
    if (this.#database.isPool(client)) {
      throw new InvalidArgumentError('client', 'client is a pool. Pass the client that runs your transaction.');
    }
    await this.#database.run(client, this.insert(name, payload, options));
  }

  /**
   * Returns the statement that `add` runs, for use with an ORM or query builder. It throws the same errors as `add`.
   */
  insert<Name extends JobName<Jobs>>(name: Name, payload: Jobs[Name], options?: JobOptions): OutboxStatement {
    const { table } = this.#database;
    const text = `INSERT INTO ${table} (name, payload, options) VALUES (${this.#placeholders(3)})`;
    return { text, values: [...newRow(this.codec, name, payload, options)] };
  }

  carry(rowsMax: number, store: StoreRows): Promise<number | LockedRow> {
    return this.#inTransaction(async (session) => {
      const found = await this.#lockOldest(session, rowsMax);
      if ('lockedId' in found) return found;
      if (found.length === 0) return 0;
      const ids = new Map(found.map((row) => [toOutboxRow(row), row.id_text]));
      const rejections = await store([...ids.keys()], async () => void (await session.rows('SELECT 1', [])));
      // After a crash at this point the rows are relayed again, and their request ids prevent duplicates.
      const stored = [...ids].filter(([row]) => !rejections.has(row)).map(([, id]) => id);
      if (stored.length > 0) {
        const { text, values } = this.#database.removal(stored);
        await session.rows(text, values);
      }
      for (const [row, { because }] of rejections) await this.#mark(session, ids.get(row)!, because);
      return found.length;
    });
  }

  /**
   * Each batch continues after the previous one's last id, because another relay may already have rejected those rows
   * again.
   */
  async retryRefused(): Promise<void> {
    let ids: readonly string[] = [];
    do {
      const afterId = ids.at(-1) ?? '0';
      ids = await this.#inTransaction((session) => this.#unmark(session, afterId));
    } while (ids.length === UNMARKED_MAX);
  }

  /**
   * Locks all of the oldest rows or none, so that one relay carries the table at a time. Skipping locked rows would
   * reorder them, and on MySQL, `NOWAIT` would also fail on rows that the application has not committed yet. So the ids
   * are read without a lock.
   */
  async #lockOldest(session: OutboxSession, rowsMax: number): Promise<readonly TableRow[] | LockedRow> {
    const { byId } = this.#database;
    const oldest = `SELECT ${ID} FROM ${byId} WHERE refused IS NULL ORDER BY id LIMIT ${this.#placeholders(1)}`;
    const ids = idsOf(await session.rows(oldest, [rowsMax]));
    // The request id is selected as text too, because the application may have its own parser for UUIDs.
    const select = `SELECT ${ID}, concat(request_id) AS request_id, name, payload, options FROM ${byId}`;
    const rows: TableRow[] = [];
    // Relays compete for the first row alone. Otherwise each could lock a part of the batch, and all would give up.
    for (const part of [ids.slice(0, 1), ids.slice(1)].filter(({ length }) => length > 0)) {
      const where = `id IN (${this.#placeholders(part.length)}) AND refused IS NULL`;
      const result = await session.rows(`${select} WHERE ${where} ORDER BY id FOR UPDATE SKIP LOCKED`, part);
      const locked = readSqlRows<TableRow>(result, COLUMNS, bytesAsText);
      const lockedId = part.find((id, index) => locked[index]?.id_text !== id);
      if (lockedId !== undefined) return { lockedId };
      rows.push(...locked);
    }
    return rows;
  }

  async #mark(session: OutboxSession, id: string, because: string): Promise<void> {
    const { table, placeholder } = this.#database;
    // A NUL or a lone surrogate would fail the UPDATE, and with it the whole batch.
    const kept = cutText(because.replaceAll('\0', '\uFFFD').toWellFormed(), REFUSED_BYTES_MAX);
    await session.rows(`UPDATE ${table} SET refused = ${placeholder(1)} WHERE id = ${placeholder(2)}`, [kept, id]);
  }

  /**
   * Unmarks one batch and returns its ids. It updates by id, because a searching UPDATE would wait for the rows that
   * other relays have locked.
   */
  async #unmark(session: OutboxSession, afterId: string): Promise<string[]> {
    const { table, byId, placeholder } = this.#database;
    const marked = `SELECT ${ID} FROM ${table} WHERE refused IS NOT NULL AND id > ${placeholder(1)} ORDER BY id LIMIT ${placeholder(2)}`;
    const ids = idsOf(await session.rows(marked, [afterId, UNMARKED_MAX]));
    if (ids.length === 0) return [];
    await session.rows(`UPDATE ${byId} SET refused = NULL WHERE id IN (${this.#placeholders(ids.length)})`, ids);
    return ids;
  }

  async #inTransaction<Result>(work: (session: OutboxSession) => Promise<Result>): Promise<Result> {
    const session = await this.#database.connect();
    const { begin, reset } = this.#database;
    let broken = false;
    const discard = (): void => {
      broken = true;
    };
    try {
      for (const text of begin) await session.rows(text, []);
      const result = await work(session);
      await session.rows('COMMIT', []);
      return result;
    } catch (error) {
      // If the rollback fails too, report the original error.
      await session.rows('ROLLBACK', []).catch(discard);
      throw error;
    } finally {
      if (reset !== undefined && !broken) await session.rows(reset, []).catch(discard);
      session.release(broken);
    }
  }

  #placeholders(count: number): string {
    return Array.from({ length: count }, (_, index) => this.#database.placeholder(index + 1)).join(', ');
  }
}

function idsOf(result: readonly unknown[]): string[] {
  return readSqlRows<Pick<TableRow, 'id_text'>>(result, ['id_text'], bytesAsText).map(({ id_text }) => id_text);
}

function toOutboxRow({ request_id, name, payload, options }: TableRow): OutboxRow {
  return { requestId: request_id, name, payload, options: options ?? undefined };
}
