import { withTimeout } from '@holdfast/sql-store';
import type pg from 'pg';
import { types } from '../sql/bound-values.js';
import type { PostgresPoolClient, PostgresQuery } from './pool.js';
import { driverTimeoutMs } from './send-query.js';

/** The driver records the prepared statements of each connection by name. */
type Connection = pg.Connection & { readonly parsedStatements: Record<string, string> };

/** The response to one statement, with its values still as text. */
interface RawResult {
  fields: readonly pg.FieldDef[];
  readonly rows: (string | null)[][];
}

/** A provided pool may wrap its clients, or use the driver's pipeline mode, which rejects custom queries. */
export function canBatch(client: PostgresPoolClient): boolean {
  const { connection, pipeline } = client as { connection?: Partial<Connection>; pipeline?: boolean };
  return connection?.parsedStatements !== undefined && !pipeline;
}

/**
 * Sends two or more statements with a single Sync message. Each takes its own snapshot, and the server skips the rest
 * after an error.
 * @param beforeLast receives the rows of the other statements without waiting for the last one
 * @returns the rows of each statement
 */
export async function sendBatch(
  client: PostgresPoolClient,
  queries: readonly PostgresQuery[],
  timeoutMs: number,
  beforeLast?: (rows: unknown[][]) => void,
): Promise<unknown[][]> {
  const results = new Promise<readonly RawResult[]>((resolve, reject) => {
    const batch = submittable(
      queries,
      (error, received = []) => (error ? reject(error) : resolve(received)),
      beforeLast,
    );
    Promise.resolve(client.query({ ...batch, query_timeout: driverTimeoutMs(timeoutMs) })).catch(reject);
  });
  return (await withTimeout(timeoutMs, results)).map(parseRows);
}

/**
 * Implements the driver's interface for custom queries. Tracing tools pass on a shallow copy of a query, so this is a
 * plain object with its state in the closure. They and the driver also replace `callback`, so it is read from `this`.
 */
function submittable(
  queries: readonly PostgresQuery[],
  callback: (error: Error | null, results?: readonly RawResult[]) => void,
  beforeLast: ((rows: unknown[][]) => void) | undefined,
) {
  const results: RawResult[] = [];
  let current: RawResult = { fields: [], rows: [] };
  let stopListening = () => {};
  const endStatement = () => {
    results.push(current);
    current = { fields: [], rows: [] };
    if (results.length === queries.length - 1) beforeLast?.(results.map(parseRows));
  };
  return {
    // The text is only for tracing tools.
    text: queries.map(({ text }) => text).join(';\n'),
    callback,
    submit(connection: Connection) {
      stopListening = write(connection, queries, beforeLast !== undefined);
    },
    handleRowDescription({ fields }: Pick<RawResult, 'fields'>) {
      current.fields = fields;
    },
    handleDataRow({ fields }: { readonly fields: (string | null)[] }) {
      current.rows.push(fields);
    },
    handleCommandComplete: endStatement,
    handleEmptyQuery: endStatement,
    handleError(error: Error) {
      stopListening();
      this.callback(error);
    },
    handleReadyForQuery() {
      stopListening();
      this.callback(null, results);
    },
  };
}

function parseRows({ fields, rows }: RawResult): unknown[] {
  const columns = fields.map(({ name, dataTypeID }, index) => ({
    name,
    index,
    parse: types.getTypeParser(dataTypeID),
  }));
  return rows.map((values) => {
    const row: Record<string, unknown> = {};
    for (const { name, index, parse } of columns) {
      const value = values[index];
      row[name] = typeof value === 'string' ? parse(value) : null;
    }
    return row;
  });
}

/** @returns a function to call when the batch has ended */
function write(connection: Connection, queries: readonly PostgresQuery[], flushesBeforeLast: boolean): () => void {
  const parsing: { readonly name: string; readonly text: string }[] = [];
  connection.stream.cork?.();
  for (const [index, { name = '', text, values = [] }] of queries.entries()) {
    if (flushesBeforeLast && index === queries.length - 1) connection.flush();
    if (name === '' || !(name in connection.parsedStatements || parsing.some((other) => other.name === name))) {
      parsing.push({ name, text });
      connection.parse({ name, text, types: [] }, false);
    }
    connection.bind({ statement: name, values: values.map(parameterOf) }, false);
    connection.describe({ type: 'P' }, false);
    connection.execute({}, false);
  }
  connection.sync();
  connection.stream.uncork?.();
  // A statement stays prepared even if the batch fails afterwards.
  const parsed = () => {
    const statement = parsing.shift();
    if (statement?.name) connection.parsedStatements[statement.name] = statement.text;
  };
  connection.on('parseComplete', parsed);
  return () => connection.off('parseComplete', parsed);
}

function parameterOf(value: unknown): Buffer | string | null {
  if (value instanceof Uint8Array) return Buffer.from(value.buffer, value.byteOffset, value.byteLength);
  return value === null || value === undefined ? null : String(value);
}
