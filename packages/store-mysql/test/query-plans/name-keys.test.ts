import { expect } from 'vitest';
import { REAL_ENVIRONMENT } from '../../src/open-mysql-store.js';
import { groupsWithNames, namesOfQueue } from '../../src/sql/name-indexes.js';
import { Schema } from '../../src/sql/schema.js';
import { boundValues } from '../../src/sql/values.js';
import { databaseTests } from '../harness/test-database.js';

/** JavaScript sorts the last two in the opposite order to the server. */
const SIMILAR_KEYS = ['a', 'A', 'a ', 'á', "a'", 'a\\', '\uFFFD', '😀'];

const databaseTest = databaseTests();

const numbered = (count) => Array.from({ length: count }, (_, index) => `key ${index}`);
const jobs = (count, fields) => Array(count).fill({ queue: 'mail', name: 'send', payload: '{}', ...fields });

/** Stores the jobs, and runs `test` with fresh statistics, on a connection that records its statements. */
async function withJobs(harness, all, test) {
  const store = await harness.open();
  await store.enqueue(all);
  await harness.control('analyze table hf.ready');
  const queueIds = (await harness.control('select id from hf.queue order by name')).map(({ id }) => id);
  await harness.connected((runSql) => {
    const statements = [];
    const rows = (query) => {
      statements.push(query.text);
      return runSql(Schema.dedicated(harness.schema).qualify(query.text), boundValues(query));
    };
    return test({ ...REAL_ENVIRONMENT, hasNameIndexes: true, rows }, queueIds, statements);
  });
}

databaseTest('finds every group of the names, if most groups are small and some fill a page', (harness) => {
  const small = numbered(450);
  const all = [
    ...SIMILAR_KEYS.flatMap((group) => jobs(210, { group })),
    ...small.flatMap((group) => jobs(1, { name: 'bounce', group })),
    ...jobs(210, { queue: 'sms', name: 'bounce', group: '0' }),
    ...jobs(210, { queue: 'sms' }),
    ...numbered(3000).flatMap((group) => jobs(1, { name: 'other', group: `other ${group}` })),
  ];
  return withJobs(harness, all, async (db, queueIds, statements) => {
    const expected = [...SIMILAR_KEYS, ...small, '0'].sort();
    const found = await groupsWithNames(db, queueIds, ['send', 'bounce'], expected.length + 1);
    expect(found.sort()).toEqual(expected);
    expect(statements.length).toBeGreaterThan(2);
    expect(await groupsWithNames(db, queueIds, ['send', 'bounce'], expected.length)).toBeUndefined();
  });
});

databaseTest('finds every name of a queue, if most names are rare and some fill a page', (harness) => {
  const rare = numbered(900);
  const all = [
    ...['Send', 'send', 'zip'].flatMap((name) => jobs(210, { name })),
    ...rare.flatMap((name) => jobs(1, { name })),
    ...jobs(1, { queue: 'sms', name: 'other' }),
  ];
  return withJobs(harness, all, async (db, [mail]) => {
    const names = (await namesOfQueue(db, mail, 1000)).map(({ name }) => name);
    expect(names).toEqual(['Send', 'send', 'zip', ...rare].sort());
    expect(await namesOfQueue(db, mail, 300)).toHaveLength(300);
  });
});

databaseTest('needs no round trip for each group, if all groups are large', (harness) => {
  const groups = numbered(20);
  const all = groups.flatMap((group) => jobs(200, { group }));
  return withJobs(harness, all, async (db, queueIds, statements) => {
    expect((await groupsWithNames(db, queueIds, ['send'], 250)).sort()).toEqual(groups.sort());
    expect(statements).toHaveLength(2);
  });
});
