import { exerciseBackgroundFailures } from '@holdfast/store-tests/suites';
import { databaseTests } from './harness/test-database.js';

exerciseBackgroundFailures(databaseTests(), {
  port: 5432,
  async blockDeletes(harness, table) {
    const { schema } = harness;
    await harness.query(`
      create function ${schema}.block() returns trigger language plpgsql as $$ begin raise 'no deletes'; end $$;
      create trigger block before delete on ${schema}.${table} for each row execute function ${schema}.block()`);
    return () => harness.query(`drop function if exists ${schema}.block cascade`);
  },
});
