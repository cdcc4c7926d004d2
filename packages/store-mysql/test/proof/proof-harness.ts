import type { ProofHarness } from '@holdfast/store-tests';
import type { MysqlHarness } from '../harness/test-database.js';

/** The workers run the built package. Their connections are identified by their default database. */
export function proofHarness(harness: MysqlHarness): ProofHarness {
  const { schema } = harness;
  const url = new URL(harness.url);
  url.pathname = `/${schema}`;
  return {
    schema,
    open: () => harness.open({ sweepMs: 100 }),
    query: (text) => harness.query(text),
    worker: {
      module: new URL('../../dist/index.js', import.meta.url).href,
      open: 'openMysqlStore',
      options: { connectionString: url.href, schema, connectionsMax: 2, sweepMs: 100, migrate: false },
    },
    async terminate() {
      const connections = await harness.query<{ id: number }>(
        `select id from information_schema.processlist where db = '${schema}' order by rand() limit 2`,
      );
      // The connection may have ended in the meantime.
      for (const { id } of connections) await harness.query(`kill ${id}`).catch(() => {});
    },
  };
}
