import { exerciseBackgroundFailures } from '@holdfast/store-tests/suites';
import { databaseTests } from './harness/test-database.js';

exerciseBackgroundFailures(databaseTests(), {
  port: 3306,
  async blockDeletes(harness, table) {
    const { schema } = harness;
    await harness.query(`
      create trigger ${schema}.no_deletes before delete on ${schema}.${table} for each row
      signal sqlstate '45000' set message_text = 'no deletes'`);
    return () => harness.query(`drop trigger if exists ${schema}.no_deletes`);
  },
});
