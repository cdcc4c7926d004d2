import { exerciseSqlStore } from '@holdfast/store-tests/conformance';
import { it } from 'vitest';
import { REAL_ENVIRONMENT } from '../src/open-mysql-store.js';
import { findTestDatabase, MysqlHarness, NO_DATABASE, untestedKind } from './harness/test-database.js';
import { useVirtualTime, VIRTUAL_NOW } from './harness/virtual-time.js';

const database = await findTestDatabase();

if (database === undefined) it('runs the conformance suite', (context) => context.skip(NO_DATABASE));
else {
  exerciseSqlStore(`the MySQL store on ${database.kind} ${database.version}`, async () => {
    // SQL that works with prefixed tables also works with plain ones.
    const harness = new MysqlHarness(database.url, {}, 'shared');
    const environment = { ...REAL_ENVIRONMENT, now: VIRTUAL_NOW };
    return {
      harness,
      open: (options) => harness.open(options, environment),
      setTime: await useVirtualTime(harness, 0),
    };
  });
  it('runs on the other kind of server too', (context) => context.skip(untestedKind(database)));
}
