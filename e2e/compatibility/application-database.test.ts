import { expect, it, onTestFinished } from 'vitest';
import { Database } from '../../packages/store-mysql/src/connection/database.js';
import { checkServer } from '../../packages/store-mysql/src/connection/server-checks.js';
import { REAL_ENVIRONMENT } from '../../packages/store-mysql/src/open-mysql-store.js';
import { checkedConnection } from '../../packages/store-mysql/src/options.js';
import { checkApplicationDatabase } from '../../packages/store-mysql/src/schema/application-database.js';
import { Schema } from '../../packages/store-mysql/src/sql/schema.js';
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

    // Any database other than the recorded one will do as the application's.
    const connectionString = Object.assign(new URL(copy.url), { pathname: copy.schema }).href;
    const connection = checkedConnection({ connectionString });
    const { pool, end } = connection.pool(1);
    onTestFinished(end);
    const database = new Database({ ...connection, pool, environment: REAL_ENVIRONMENT, reached: () => {} });
    // Only a store with the default name reads the row. A server has one such store, so the copy just poses as it.
    const schema = Object.assign(Schema.dedicated(copy.schema), { name: 'holdfast' });
    const server = await checkServer(database, true, connection.logger);
    const warning = await checkApplicationDatabase(
      { database: database.withSchema(schema), server, schema },
      undefined,
    );
    expect(warning).toContain('an application with the database test used first');
  },
);
