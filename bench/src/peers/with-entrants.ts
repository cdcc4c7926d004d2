import { database } from '../runner/databases.js';
import { progress, type SuiteContext } from '../runner/suite.js';
import { uniqueName } from '../runner/temporary-store.js';
import { type Availability, findAvailable, type ServerUrls } from './availability.js';
import type { ServerAddress } from './compared-queue.js';
import type { Entrant } from './entrant.js';
import { externalPostgres, type PostgresServer, startPostgres } from './servers/postgres-server.js';
import { startRedis } from './servers/redis-server.js';

export const POSTGRES_OPTION = {
  postgres: { default: '', help: 'the URL of an existing server to use; its CPU time is not counted' },
};

interface Request extends ServerUrls {
  readonly entrants: readonly Entrant[];
  readonly scale: number;
  /** The time limit of each request to a measured process. */
  readonly secondsMax: number;
}

/** The queues that can run on this machine, and the settings that their runs share. */
export interface Prepared {
  readonly entrants: readonly Entrant[];
  readonly missing: Availability['missing'];
  readonly shared: Pick<Request, 'scale' | 'secondsMax' | 'mysql'> & { readonly postgres: PostgresServer | undefined };
}

/** Finds the available queues, and runs a PostgreSQL server during `use` if any of them needs one. */
export async function withEntrants<Result>(
  { entrants, scale, secondsMax, ...urls }: Request,
  { temporaryDirectory }: SuiteContext,
  use: (prepared: Prepared) => Promise<Result>,
): Promise<Result> {
  const { present, missing } = findAvailable(entrants, urls);
  for (const { title, reason } of missing) progress(`Skipping ${title}: ${reason}`);
  let postgres: PostgresServer | undefined;
  if (present.some(({ server }) => server?.kind === 'postgres')) {
    postgres = urls.postgres ? externalPostgres(urls.postgres) : await startPostgres(temporaryDirectory());
  }
  try {
    const shared = { scale, secondsMax, postgres, mysql: urls.mysql };
    return await use({ entrants: present, missing, shared });
  } finally {
    await postgres?.end();
  }
}

interface OpenServer {
  readonly address: ServerAddress;
  end(): Promise<void>;
}

/** Gives a queue an empty database or a server of its own, if it needs one. */
export async function openServer(
  entrant: Entrant,
  { postgres, mysql }: Prepared['shared'],
  directory: string,
): Promise<OpenServer | undefined> {
  switch (entrant.server?.kind) {
    case undefined:
      return undefined;
    case 'postgres': {
      const { drop, ...address } = await postgres!.createDatabase();
      return { address, end: drop };
    }
    case 'mysql': {
      const schema = uniqueName();
      const address = { port: Number(new URL(mysql).port || 3306), url: mysql, schema };
      return { address, end: () => database('mysql', mysql).drop(schema) };
    }
    case 'redis': {
      const { end, ...address } = await startRedis(directory, entrant.server.appendFsync);
      return { address, end };
    }
  }
}
