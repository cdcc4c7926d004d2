import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { StoreOpenError } from '@holdfast/contract';
import pg from 'pg';
import { expect, it, onTestFinished } from 'vitest';
import { migratePostgresStore, openPostgresStore } from '../../src/index.js';
import { checkedConnection } from '../../src/options.js';

function message(type: string, body: string): Buffer {
  const bytes = Buffer.from(`${type}....${body}`);
  bytes.writeInt32BE(bytes.length - 1, 1);
  return bytes;
}

const WELCOME = [message('R', '\0\0\0\0'), message('Z', 'I')];
const TERMINATED = message('E', 'SFATAL\0C57P01\0Mterminating connection due to administrator command\0\0');

/** Starts a fake server and returns its URL. All messages go in one packet, so the driver reads them in one tick. */
async function fakeServer(messages: readonly Buffer[]): Promise<string> {
  const server = createServer((socket) => {
    socket.on('error', () => {}).once('data', () => socket.write(Buffer.concat(messages)));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `postgres://app@127.0.0.1:${(server.address() as AddressInfo).port}/app`;
}

// An `error` event without a listener is an uncaught exception, which fails the run.
it.each([
  ['open', (connectionString: string) => openPostgresStore({ connectionString })],
  ['open without a session', (connectionString: string) => openPostgresStore({ connectionString, session: false })],
  ['a provided pool', (connectionString: string) => openPostgresStore({ pool: new pg.Pool({ connectionString }) })],
  ['migrate', (connectionString: string) => migratePostgresStore({ connectionString })],
])('survives a connection that is terminated immediately: %s', async (_, use) => {
  await expect(use(await fakeServer([...WELCOME, TERMINATED]))).rejects.toThrow(StoreOpenError);
});

it.each(['taken', 'idle', 'being closed'])('handles every error event of a connection that is %s', async (state) => {
  const { pool, end } = checkedConnection({ connectionString: await fakeServer(WELCOME) }).pool(1, false);
  const client = (await pool.connect()) as pg.PoolClient;
  if (state !== 'taken') client.release(state === 'being closed');
  for (const text of ['terminated', 'reset']) expect(() => client.emit('error', new Error(text))).not.toThrow();
  if (state === 'taken') client.release(true);
  await end();
});

it('adds only one listener to a provided pool and to each of its connections', async () => {
  const pool = new pg.Pool({ connectionString: await fakeServer(WELCOME) });
  for (let use = 0; use < 3; use++) {
    checkedConnection({ pool }).pool(1, false);
    const client = await pool.connect();
    expect([pool.listenerCount('error'), client.listenerCount('error')]).toEqual([1, 1]);
    client.release();
  }
  await pool.end();
});
