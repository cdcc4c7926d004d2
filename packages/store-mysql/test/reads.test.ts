import { exerciseReads } from '@holdfast/store-tests/suites';
import { expect } from 'vitest';
import { databaseTests } from './harness/test-database.js';

const databaseTest = databaseTests();

exerciseReads(databaseTest, 3306);

databaseTest('a read succeeds although a migration adds a column after its snapshot', async (harness) => {
  const store = await harness.open();
  const [{ id }] = await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
  const table = `${harness.schema}.note`;
  const waiting = `select 1 from information_schema.processlist where state like '%metadata lock' and info like ?`;
  let read: Promise<unknown> | undefined;
  await harness.connected(async (runSql) => {
    await runSql(`lock tables ${table} write`);
    read = store.job(id);
    await expect.poll(() => harness.query(waiting, [`%${harness.schema}%.note%`])).not.toEqual([]);
    await runSql(`alter table ${table} add column later int`);
    await runSql('unlock tables');
    await read.finally(() => runSql(`alter table ${table} drop column later`));
  });
  expect(await read).toMatchObject({ id });
});
