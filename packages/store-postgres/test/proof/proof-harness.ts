import type { ProofHarness } from '@holdfast/store-tests';
import type { PostgresHarness } from '../harness/test-database.js';

/** The workers run the built package. Their connections are identified by `application_name`. */
export function proofHarness(harness: PostgresHarness): ProofHarness {
  const { schema, url } = harness;
  const connection = { connectionString: url, application_name: schema };
  return {
    schema,
    open: () => harness.open({ sweepMs: 100 }),
    query: (text) => harness.query(text) as Promise<never[]>,
    worker: {
      module: new URL('../../dist/index.js', import.meta.url).href,
      open: 'openPostgresStore',
      options: { connection, schema, connectionsMax: 2, sweepMs: 100, migrate: false },
    },
    async terminate() {
      await harness.query(
        `select pg_terminate_backend(pid) from (
          select pid from pg_stat_activity where application_name = $1 order by random() limit 2) x`,
        [schema],
      );
    },
  };
}
