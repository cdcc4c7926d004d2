import type { PostgresPool } from './pool.js';

const heard = new WeakSet<PostgresPool>();
const ignore = () => {};

/**
 * An error event without a listener ends the process. Nothing is lost by ignoring it: the pool drops the connection, and calls on it fail.
 * The pool stops listening to a connection when it hands it out, and the server's last message may be read before whoever awaits the connection gets to run.
 */
export function ignoreErrorEvents(pool: PostgresPool): void {
  if (heard.has(pool)) return;
  heard.add(pool);
  pool.on('error', ignore);
  pool.on('acquire', (client) => {
    client.off('error', ignore);
    client.on('error', ignore);
  });
}
