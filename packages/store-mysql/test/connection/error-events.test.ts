import type { Socket } from 'node:net';
import { expect, it } from 'vitest';
import { checkedConnection } from '../../src/options.js';
import { findTestDatabase, NO_DATABASE } from '../harness/test-database.js';

const database = await findTestDatabase();

/** An error packet: length, sequence id, error marker, code 1927, SQL state and message. */
const KILLED = Buffer.from('\x0f\0\0\0\xff\x87\x07#70100killed', 'latin1');
const BROKEN = Object.assign(new Error('write EPIPE'), { code: 'EPIPE' });

it.for(['taken', 'idle', 'being closed'])(
  'handles every error event of a connection that is %s',
  async (state, context) => {
    if (database === undefined) return context.skip(NO_DATABASE);
    const { pool, end } = checkedConnection({ connectionString: database.url }).pool(1);
    context.onTestFinished(end);
    const taken = await pool.getConnection();
    await taken.query({ sql: 'select 1' });
    const { stream } = taken.connection as { readonly stream: Socket };
    if (state === 'idle') taken.release();
    if (state === 'being closed') taken.destroy();
    expect(() => stream.emit('data', KILLED)).not.toThrow();
    expect(() => stream.emit('error', BROKEN)).not.toThrow();
  },
);
