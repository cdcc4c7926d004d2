import pg from 'pg';
import { types } from '../encoding/bound-values.js';
import type { PostgresPoolClient, PostgresQuery } from './pool.js';

/** The driver records the prepared statements of each connection by name. */
type Connection = pg.Connection & { readonly parsedStatements: Record<string, string> };

/** A provided pool may wrap its clients, or use the driver's pipeline mode, which rejects custom queries. */
export function canBatch(client: PostgresPoolClient): boolean {
  const { connection, pipeline } = client as { connection?: Partial<Connection>; pipeline?: boolean };
  return connection?.parsedStatements !== undefined && !pipeline;
}

/**
 * Sends two or more statements with a single Sync message. Each takes its own snapshot, and the server skips the rest
 * after an error.
 * @returns the rows of each statement
 */
export function sendBatch(
  client: PostgresPoolClient,
  queries: readonly PostgresQuery[],
  timeoutMs: number,
): Promise<unknown[][]> {
  return new Promise((resolve, reject) => {
    let stopListening = () => {};
    // The text is only for tracing tools.
    const config = { text: queries.map(({ text }) => text).join(';\n'), types, query_timeout: timeoutMs };
    const batch = Object.assign(new pg.Query(config), config, {
      submit(connection: Connection) {
        stopListening = write(connection, queries);
      },
      callback(error: Error | null, results: readonly pg.QueryResult[]) {
        stopListening();
        if (error) reject(error);
        else resolve(results.map(({ rows }) => rows));
      },
    });
    Promise.resolve(client.query(batch)).catch(reject);
  });
}

/** @returns a function to call when the batch has ended */
function write(connection: Connection, queries: readonly PostgresQuery[]): () => void {
  const parsing: { readonly name: string; readonly text: string }[] = [];
  connection.stream.cork?.();
  for (const { name = '', text, values = [] } of queries) {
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
