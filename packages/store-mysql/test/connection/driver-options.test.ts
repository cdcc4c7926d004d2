import mysql from 'mysql2/promise';
import { expect, onTestFinished } from 'vitest';
import { mysqlTransaction } from '../../src/index.js';
import { databaseTests } from '../harness/test-database.js';

const JOB = { queue: 'mail', name: 'send', payload: '"🙂"' };
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: 60_000, worker: 'one' };

const databaseTest = databaseTests();

for (const options of ['supportBigNumbers=true&bigNumberStrings=true', 'charsetNumber=8']) {
  databaseTest(`is not affected by ${options} in a URL shared with the application`, async (harness) => {
    const url = new URL(harness.url);
    url.search += `&${options}`;
    const store = await harness.open({ connectionString: url.href });
    await store.enqueue([JOB]);
    expect(await store.claim(CLAIM)).toMatchObject([{ payload: JOB.payload, attempt: 1 }]);
    expect((await store.queues())[0]?.counts).toMatchObject({ ready: 0, leased: 1 });
  });
}

const SETTINGS = { rowsAsArray: true, nestTables: '_', namedPlaceholders: true, typeCast: () => 'cast' };

databaseTest('is not affected by the result settings of a provided pool or of shared options', async (harness) => {
  const pool = mysql.createPool({ uri: harness.url, ...SETTINGS });
  onTestFinished(() => pool.end());
  const connection = { uri: harness.url, ...SETTINGS, queryFormat: (text: string) => text };
  for (const options of [{ pool }, { connection, connectionString: undefined }]) {
    const store = await harness.open(options);
    await store.enqueue([JOB]);
    expect(await store.claim(CLAIM)).toMatchObject([{ payload: JOB.payload, attempt: 1 }]);
  }
});

databaseTest('rejects a transaction whose rows lack a column', async (harness) => {
  const store = await harness.open();
  const connection = await mysql.createConnection({ uri: harness.url, nestTables: '.of.' });
  try {
    await connection.beginTransaction();
    const enqueued = store.enqueue([JOB], { transaction: mysqlTransaction(connection) });
    await expect(enqueued).rejects.toThrow('without the column id');
  } finally {
    await connection.end();
  }
});

for (const charset of ['utf8', 'latin1']) {
  databaseTest(`rejects a pool and a transaction that use the charset ${charset}`, async (harness) => {
    const pool = mysql.createPool({ uri: harness.url, charset });
    try {
      const store = await harness.open();
      const connection = await pool.getConnection();
      await connection.beginTransaction();
      const enqueued = store.enqueue([JOB], { transaction: mysqlTransaction(connection) });
      await expect(enqueued).rejects.toThrow(/utf8mb4/);
      await connection.commit();
      expect(await store.claim(CLAIM)).toEqual([]);
      await expect(harness.open({ pool })).rejects.toThrow(/utf8mb4/);
    } finally {
      await pool.end();
    }
  });
}
