import { exerciseMoving } from '@holdfast/store-tests/suites';
import { it } from 'vitest';
import { movablePostgresStore } from '../src/moving.js';
import { findTestDatabase, NO_DATABASE, PostgresHarness } from './harness/test-database.js';

const database = await findTestDatabase();

function moveTest(name: string, test: (source: PostgresHarness, target: PostgresHarness) => Promise<void>): void {
  it(name, async (context) => {
    if (database === undefined) return context.skip(NO_DATABASE);
    const harnesses = [new PostgresHarness(database.url), new PostgresHarness(database.url)] as const;
    try {
      await test(...harnesses);
    } finally {
      for (const harness of harnesses) await harness.close();
    }
  });
}

exerciseMoving(moveTest, {
  port: 5432,
  movable: ({ url, schema }: PostgresHarness, other = url) => movablePostgresStore({ connectionString: other, schema }),
  change: (harness) =>
    harness.query(`set lock_timeout = '100ms'; update ${harness.schema}.ready set priority = priority`),
  // Table locks do not protect sequences.
  disturb: (harness) => harness.query(`select nextval('${harness.schema}.end_number')`),
  disturbed: 'MOVE_REFUSED',
});
