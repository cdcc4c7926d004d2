import type { Entrant, ServerNeed } from './entrant.js';
import { postgresCommand } from './servers/postgres-server.js';
import { redisCommand } from './servers/redis-server.js';

export interface Availability {
  readonly present: readonly Entrant[];
  readonly missing: readonly { readonly title: string; readonly reason: string }[];
}

export interface ServerUrls {
  /** Empty to start a temporary server. */
  readonly postgres: string;
  /** `none` to skip MySQL. */
  readonly mysql: string;
}

/** Splits the queues into those that can run on this machine and those that cannot, with a reason for each. */
export function findAvailable(entrants: readonly Entrant[], urls: ServerUrls): Availability {
  const reasons = entrants.map((entrant) => ({
    entrant,
    reason: entrant.server && serverReason(entrant.server, urls),
  }));
  return {
    present: reasons.filter(({ reason }) => reason === undefined).map(({ entrant }) => entrant),
    missing: reasons.flatMap(({ entrant: { title }, reason }) => (reason === undefined ? [] : [{ title, reason }])),
  };
}

function serverReason({ kind }: ServerNeed, urls: ServerUrls): string | undefined {
  switch (kind) {
    case 'redis':
      if (redisCommand() !== undefined) return undefined;
      return 'redis-server was not found. Install it, or set REDIS_SERVER to its path.';
    case 'mysql':
      return urls.mysql === 'none' ? 'No server was given. Pass --mysql <url>.' : undefined;
    case 'postgres':
      if (urls.postgres !== '' || postgresCommand() !== undefined) return undefined;
      return 'PostgreSQL was not found. Install it, set POSTGRES_INITDB to the path of initdb, or pass --postgres <url>.';
  }
}
