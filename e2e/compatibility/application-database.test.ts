import { expect, it, onTestFinished } from 'vitest';
import { Database } from '../../packages/store-mysql/src/connection/database.js';
import { REAL_ENVIRONMENT } from '../../packages/store-mysql/src/open-mysql-store.js';
import { checkedConnection } from '../../packages/store-mysql/src/options.js';
import { recordedDatabase } from '../../packages/store-mysql/src/schema/application-database.js';
import { SqlText } from '../../packages/store-mysql/src/sql/sql-text.js';
import { RELEASES } from './release.js';
import { MARIADB, restoreDatabase, skipReason } from './restore-database.js';

it.for(RELEASES.filter((release) => release.has('facts')))(
  "an upgrade keeps the application's database that $name recorded in row 0 of MySQL's migrations",
  async (release, { skip }) => {
    const unavailable = await skipReason(MARIADB);
    skip(unavailable !== undefined, unavailable);
    const copy = await restoreDatabase(MARIADB, release);
    onTestFinished(copy.remove);
    await (await copy.open()).close();

    const connection = checkedConnection({ connectionString: copy.url });
    const { pool, end } = connection.pool(1);
    onTestFinished(end);
    const database = new Database({ ...connection, pool, environment: REAL_ENVIRONMENT, reached: () => {} });
    // Only a store with the default name reads the row. A server has one such store, so the copy just poses as it.
    const inCopy = <Row>({ text, values }: SqlText) =>
      database.runSql<Row>(new SqlText(text.replace('`holdfast`', copy.schema), values));
    expect(await recordedDatabase(inCopy)).toBe('test');
  },
);
