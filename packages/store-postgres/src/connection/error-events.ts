import type { PostgresPool } from './pool.js';

const listening = new WeakSet<PostgresPool>();
const ignore = () => {};

/**
 * An `error` event without a listener crashes the process. Ignoring it is safe: the pool drops the connection, and its
 * calls fail. Clients need a listener from `acquire` on, because the pool removes its own at checkout, and the server's
 * last message can be read before the awaiting code resumes.
 */
export function ignoreErrorEvents(pool: PostgresPool): void {
  if (listening.has(pool)) return;
  listening.add(pool);
  pool.on('error', ignore);
  pool.on('acquire', (client) => {
    client.off('error', ignore);
    client.on('error', ignore);
  });
}
