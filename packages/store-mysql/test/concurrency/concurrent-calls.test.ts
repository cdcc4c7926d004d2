import { exerciseConcurrentCalls } from '@holdfast/store-tests/suites';
import type { MysqlTransaction } from '../../src/index.js';
import { databaseTests } from '../harness/test-database.js';

exerciseConcurrentCalls<MysqlTransaction>({
  databaseTest: databaseTests(),
  endConnections: async (harness) => {
    const { schema } = harness;
    const connections = await harness.query<{ id: number }>(
      `select id from information_schema.processlist where id <> connection_id() and info like '%${schema}\`.%' order by rand() limit 2`,
    );
    for (const { id } of connections) await harness.query(`kill ${id}`).catch(() => {});
  },
});
