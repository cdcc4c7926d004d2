import pg from 'pg';
import { expect, onTestFinished } from 'vitest';
import { openPostgresStore } from '../../src/index.js';
import { databaseTests } from '../harness/test-database.js';

const JOB = { queue: 'mail', name: 'send', payload: Uint8Array.of(0, 92, 120, 255), dedupe: { key: 'once' } };
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: 60_000, worker: 'one' };

const databaseTest = databaseTests();

databaseTest('is not affected by global type parsers or the settings of a provided pool', async ({ url, schema }) => {
  const pool = new pg.Pool({ connectionString: url, options: '-c bytea_output=escape', query_timeout: 1 });
  const parsers = Object.values(pg.types.builtins).map((oid) => [oid, pg.types.getTypeParser(oid)] as const);
  for (const [oid] of parsers) pg.types.setTypeParser(oid, (text) => ({ text }));
  try {
    const store = await openPostgresStore({ pool, schema });
    try {
      for (const outcome of ['created', 'duplicate']) expect(await store.enqueue([JOB])).toMatchObject([{ outcome }]);
      expect(await store.claim(CLAIM)).toMatchObject([{ payload: JOB.payload, attempt: 1 }]);
      expect(await store.queues()).toMatchObject([{ counts: { ready: 0, leased: 1 } }]);
    } finally {
      await store.close();
    }
  } finally {
    for (const [oid, parser] of parsers) pg.types.setTypeParser(oid, parser);
    await pool.end();
  }
});

databaseTest('rejects a pool that renames columns or returns binary results', async ({ url, schema }) => {
  const renaming = new pg.Pool({ connectionString: url }).on('connect', (client) => {
    client.connection.prependListener('rowDescription', ({ fields }: pg.QueryResult) => {
      for (const field of fields) field.name = field.name.replaceAll('_', '');
    });
  });
  for (const pool of [renaming, new pg.Pool({ connectionString: url, binary: true })]) {
    onTestFinished(() => pool.end());
    await expect(openPostgresStore({ pool, schema })).rejects.toThrow('changes the results of queries');
  }
});
