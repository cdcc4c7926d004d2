import { progress, type SuiteContext } from '../../runner/suite.js';
import { type Availability, findAvailable, type ServerUrls } from './availability.js';
import type { Entrant } from './entrant.js';
import type { RunPlan } from './run-once.js';
import { externalPostgres, type PostgresServer, startPostgres } from './servers/postgres-server.js';

export const POSTGRES_OPTION = {
  postgres: { default: '', help: 'the URL of an existing server to use; its CPU time is not counted' },
};

interface Request extends ServerUrls {
  readonly entrants: readonly Entrant[];
  readonly node: string;
  readonly scale: number;
  readonly secondsMax: number;
}

/** The queues that can run on this machine, and the settings that their runs share. */
export interface Prepared {
  readonly entrants: readonly Entrant[];
  readonly missing: Availability['missing'];
  readonly shared: Omit<RunPlan, 'entrant' | 'workload'>;
}

/** Finds the available queues, and runs a PostgreSQL server during `use` if any of them needs one. */
export async function withEntrants<Result>(
  { entrants, node, scale, secondsMax, ...urls }: Request,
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
    const shared = { node, scale, secondsMax, postgres, mysql: urls.mysql };
    return await use({ entrants: present, missing, shared });
  } finally {
    await postgres?.end();
  }
}
