import { exerciseConcurrentCalls } from '@holdfast/store-tests/suites';
import type { PostgresTransaction } from '../../src/index.js';
import { databaseTests } from '../harness/test-database.js';

exerciseConcurrentCalls<PostgresTransaction>({
  databaseTest: databaseTests(),
  endConnections: async (harness) => {
    const { schema } = harness;
    await harness.query(`select pg_terminate_backend(pid) from pg_stat_activity
      where pid <> pg_backend_pid() and query like '%${schema}".%' order by random() limit 2`);
  },
});
